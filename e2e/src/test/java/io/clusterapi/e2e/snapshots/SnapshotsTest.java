package io.clusterapi.e2e.snapshots;

import static io.clusterapi.e2e.snapshots.Tenant.OPERATIONS;
import static io.clusterapi.e2e.snapshots.Tenant.SNAPSHOT;
import static io.clusterapi.e2e.stack.TestCluster.CONTROL_PLANE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.e2e.stack.Leaks;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two tenants take snapshots of a simulated etcd, to a real S3 server and to a folder. */
@Tag("long")
class SnapshotsTest {
  private static final String STORE = "SnapshotStore";
  private static final String SCHEDULE = "EtcdSnapshotSchedule";
  private static final int THREE_PARTS = 12 << 20;

  @TempDir static Path folder;
  private static S3Server s3;
  private static ServerSocket silent;
  private static Stack stack;
  private static TestCluster shop;
  private static Tenant ann;
  private static Tenant bob;

  @BeforeAll
  static void start() throws Exception {
    s3 = S3Server.start(folder.resolve("s3"), "127.0.0.1");
    silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Path roles =
        Files.writeString(
            folder.resolve("roles.yaml"),
            """
            grants:
            - {groups: [ann], namespaces: [ann], role: admin}
            - {groups: [bob], namespaces: [bob], role: admin}
            """);
    Map<String, String> settings =
        Map.of(
            "capi.gateway.roles-file",
            roles.toString(),
            "capi.snapshots.folder",
            folder.toString(),
            "capi.snapshots.endpoints",
            s3.endpoint() + "," + silentEndpoint());
    stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "snapshots-"),
            List.of("aws"),
            Map.of(),
            options -> options.withServiceSettings(settings));
    shop = new TestCluster(stack, "ann", "shop").apply(1, 0);
    ann = Tenant.register(stack.local(), "ann", folder);
    bob = Tenant.register(stack.local(), "bob", folder);
    restart(Component.GATEWAY);
    // The worst case: both have the same bucket, folder, access key and encryption key.
    for (Tenant tenant : List.of(ann, bob)) {
      tenant.apply(s3.storeManifest(tenant.namespace(), "main"));
      tenant.apply(STORE, "disk", "folder: {name: disk}, encryption: {secretName: main-keys}");
      tenant.awaitStatus(STORE, "main", "StoreUsable");
      tenant.awaitStatus(STORE, "disk", "StoreUsable");
    }
    shop.awaitReady(1, 0);
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable started : Arrays.asList(s3, silent, stack)) {
      if (started != null) {
        started.close();
      }
    }
  }

  @BeforeEach
  void repair() throws Exception {
    setEtcdFault("NONE");
    s3.setQuota(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "disk"})
  void aSnapshotWhoseObjectWasLostComesBackUntilItsFilesAreDeleted(String store) {
    String name = "lost-" + store;
    ObjectNode taken = (ObjectNode) ann.take(name, store);
    String id = taken.path("id").asText();
    assertThat(taken.path("sizeBytes").asLong()).isGreaterThan(THREE_PARTS);
    ann.delete(name);

    ObjectNode imported = (ObjectNode) ann.importStored(name, store, id, "SnapshotVerified");
    assertThat(imported.putNull("conditions")).isEqualTo(taken.putNull("conditions"));
    assertThat(
            ann.importStored("latest-" + store, store, "latest", "SnapshotVerified")
                .path("id")
                .asText())
        .isGreaterThanOrEqualTo(id);
    ann.delete("latest-" + store);

    ann.patch(OPERATIONS, SNAPSHOT, name, "spec: {deletionPolicy: Delete}");
    ann.delete(name);
    ann.importStored(name, store, id, "SnapshotNotFound");
    assertThat(s3.objects()).doesNotContain(id);
  }

  @Test
  void theManifestHoldsTheAuthoritiesAndNoKeyLeaks() throws Exception {
    String path = ann.take("keys", "disk").path("path").asText().replace(".db", ".manifest");
    String authority = shop.secret("shop-ca", "tls.key").orElseThrow();
    try (InputStream sealed = Files.newInputStream(folder.resolve("disk/" + path))) {
      JsonNode authorities =
          Mapper.json()
              .readTree(SealedFile.open(sealed, SealKeys.parse(s3.encryptionKey())))
              .at("/source/authorities");
      assertThat(authorities).hasSize(4);
      assertThat(authorities.at("/CLUSTER_CA/key").asText()).isEqualTo(authority);
    }
    Leaks leaks =
        new Leaks(
            Map.of(
                "authority",
                authority.lines().toList().get(10),
                "access key",
                s3.secretAccessKey(),
                "encryption key",
                s3.encryptionKey()));
    assertThat(leaks.inRecords(stack.events().records())).isEmpty();
    assertThat(leaks.inDatabase(stack.local())).isEmpty();
    assertThat(leaks.inFiles(stack.local().options().state().logs())).isEmpty();
    assertThat(leaks.inFiles(folder.resolve("disk"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"CUT", "FLIPPED_BYTE"})
  void aBrokenStreamOfEtcdGivesNoSnapshot(String fault) throws Exception {
    setEtcdFault(fault);
    assertTryFails("broken", "etcd");
  }

  @Test
  void aFullBucketGivesNoSnapshot() {
    s3.setQuota(1 << 20);
    assertTryFails("full", "QuotaExceeded");
  }

  @Test
  void aDamagedFileAndAWrongKeyAreNotImported() throws IOException {
    JsonNode taken = ann.take("spoiled", "disk");
    String id = taken.path("id").asText();
    ann.apply(s3.storeManifest("ann", "rekeyed").replace(s3.encryptionKey(), S3Server.randomKey()));
    ann.apply(
        STORE, "rekeyed-disk", "folder: {name: disk}, encryption: {secretName: rekeyed-keys}");
    assertThat(ann.importStored("wrong-key", "rekeyed-disk", id, "WrongKey").path("phase").asText())
        .isEqualTo("Failed");

    Path file = folder.resolve("disk/" + taken.path("path").asText());
    byte[] whole = Files.readAllBytes(file);
    byte[] flipped = whole.clone();
    flipped[flipped.length / 2] ^= 1;
    Files.write(file, flipped);
    assertThat(ann.importStored("flipped", "disk", id, "SnapshotDamaged").path("phase").asText())
        .isEqualTo("Failed");
    Files.write(file, whole);
  }

  @Test
  void aKillDuringTheUploadLeavesOneSnapshotAndNoParts() throws Exception {
    setEtcdFault("SILENCE");
    ann.begin("killed", "main");
    await().atMost(Settings.patience()).until(s3::hasUnfinishedUploads);
    setEtcdFault("NONE");
    restart(Component.CONTROL_PLANE);

    String id = ann.awaitStatus(SNAPSHOT, "killed", "SnapshotVerified").path("id").asText();
    assertThat(s3.objects()).contains(id + ".db", id + ".manifest");
    assertThat(s3.hasUnfinishedUploads()).isFalse();
  }

  @Test
  void aTenantCannotReadOrRestoreTheSnapshotOfAnother() throws InterruptedException {
    JsonNode taken = ann.take("private", "main");
    String id = taken.path("id").asText();
    String restore =
        "clusterName: shop, snapshotName: private, destroyControlPlane: true, clusterUID: "
            + taken.path("clusterUID");
    Tenant bobAtAnn = new Tenant(bob.api(), "ann");
    assertThatThrownBy(() -> bobAtAnn.status(SNAPSHOT, "private")).hasMessageContaining("bob");
    assertThatThrownBy(() -> bobAtAnn.begin("mine", "main")).hasMessageContaining("bob");
    assertThatThrownBy(() -> bob.api().create(restoreAtAnn(restore))).hasMessageContaining("bob");

    bob.importStored("same-bucket", "main", id, "SnapshotNotFound");
    bob.importStored(
        "same-folder", "disk", ann.take("on-disk", "disk").path("id").asText(), "SnapshotNotFound");
    assertThatThrownBy(() -> bob.importStored("path", "disk", "../../ann/shop/" + id, ""))
        .hasMessageContaining("spec.storedID");
    for (String file : List.of(id + ".db", id + ".manifest")) {
      s3.copy("ann/shop/" + file, "bob/shop/" + file);
    }
    assertThat(bob.importStored("private", "main", id, "another namespace").path("phase").asText())
        .isEqualTo("Failed");

    TestCluster blog = new TestCluster(stack, "bob", "blog").apply(1, 0).awaitReady(1, 0);
    bob.apply(
        "EtcdRestore",
        "foreign",
        "clusterName: blog, snapshotName: on-disk, destroyControlPlane: true, clusterUID: "
            + blog.cluster().orElseThrow().at("/metadata/uid"));
    assertThat(bob.awaitStatus("EtcdRestore", "foreign", "SnapshotNotFound").path("phase").asText())
        .isEqualTo("Refused");
  }

  @Test
  void aSilentStoreHoldsUpNoOther() {
    ann.apply(s3.storeManifest("ann", "silent").replace(s3.endpoint(), silentEndpoint()));
    for (int i = 0; i < 8; i++) {
      ann.importStored("silent-" + i, "silent", "latest", "Running");
    }

    ann.take("beside-silent", "main");
    assertThat(ann.status(SNAPSHOT, "silent-0").toString()).doesNotContain("failed");
  }

  @Test
  void aStoreNamesItsMistakeAndRecoversWithItsSecret() {
    String right = s3.storeManifest("bob", "typo").replace("pathStyle", "prefix: a/b, pathStyle");
    bob.apply(right.replace(s3.secretAccessKey(), "mistyped"));
    bob.awaitStatus(STORE, "typo", "403 SignatureDoesNotMatch");
    bob.apply(right);
    bob.awaitStatus(STORE, "typo", "StoreUsable");
    bob.apply(right.replace(s3.endpoint(), s3.endpoint() + "/unlisted"));
    bob.awaitStatus(STORE, "typo", "capi.snapshots.endpoints");
    assertThatThrownBy(() -> bob.apply(right.replace("prefix: a/b", "prefix: c")))
        .hasMessageContaining("spec.s3.prefix");
    assertThatThrownBy(() -> bob.apply(right.replace("pathStyle: true", "pathStyle: false")))
        .hasMessageContaining("spec.s3.pathStyle");
  }

  @Test
  void aScheduleTakesOneAtOnceAndOneBeforeTheUpgradeAndExpiresTheOlder() throws Exception {
    ann.apply(
        SCHEDULE,
        "rare",
        "clusterSelector: {}, storeName: main, every: 9000h, keep: {last: 1}, beforeUpgrade: true");
    ann.awaitStatus(SCHEDULE, "rare", "Scheduled");
    shop.await(
        "current snapshots",
        () ->
            ann.api()
                .get(CONTROL_PLANE, "KubeadmControlPlane", "ann", "shop-control-plane")
                .toString()
                .contains("SnapshotVerified"));
    JsonNode first = scheduled().getFirst().path("status");
    String labels = "{cluster_name=\"shop\",cluster_namespace=\"ann\"";
    try (InputStream metrics =
        stack.local().address(Component.CONTROL_PLANE).resolve("/q/metrics").toURL().openStream()) {
      assertThat(
              new String(metrics.readAllBytes(), UTF_8)
                  .lines()
                  .filter(line -> line.startsWith("capi_etcd_snapshot_")))
          .hasSize(3)
          .allMatch(line -> line.contains(labels));
    }

    // Times have whole seconds, and the second snapshot must be the newer.
    await()
        .atMost(Settings.patience())
        .until(() ->
            Instant.now().isAfter(Instant.parse(first.path("takenAt").asText()).plusSeconds(1)));
    ann.patch(
        CONTROL_PLANE, "KubeadmControlPlane", "shop-control-plane", "spec: {version: v1.35.4}");
    shop.await(
        "the upgrade",
        () ->
            shop.machines().stream()
                .allMatch(machine -> machine.at("/spec/version").asText().equals("v1.35.4")));
    shop.awaitReady(1, 0).await("one snapshot", () -> scheduled().size() == 1);
    JsonNode second = scheduled().getFirst().path("status");
    assertThat(second.path("kubernetesVersion")).isEqualTo(first.path("kubernetesVersion"));
    assertThat(s3.objects())
        .contains(second.path("id").asText())
        .doesNotContain(first.path("id").asText());
  }

  private static ObjectNode restoreAtAnn(String spec) {
    return (ObjectNode)
        Manifests.value(
            "apiVersion: %s\nkind: EtcdRestore\nmetadata: {namespace: ann, name: back}\nspec: {%s}"
                .formatted(OPERATIONS, spec),
            Limits.DEFAULT);
  }

  private static List<ObjectNode> scheduled() {
    return ann.api()
        .list(OPERATIONS, SNAPSHOT, "ann", "operations.clusterapi.io/schedule=rare")
        .items();
  }

  private static void assertTryFails(String name, String cause) {
    ann.begin(name, "main");
    JsonNode status = ann.awaitStatus(SNAPSHOT, name, "of 4 failed");
    assertThat(status.toString()).contains(cause).doesNotContain("sha256");
    assertThat(s3.objects()).doesNotContain(status.path("id").asText());
    ann.delete(name);
    assertThat(s3.hasUnfinishedUploads()).isFalse();
  }

  private static void setEtcdFault(String fault) throws Exception {
    new SimulatedClouds(stack).fillEtcd("shop", Map.of("live", THREE_PARTS, "snapshots", fault));
  }

  private static void restart(Component service) {
    stack.local().kill(service);
    stack.local().startService(service);
  }

  private static String silentEndpoint() {
    return "http://127.0.0.1:" + silent.getLocalPort();
  }
}
