package io.clusterapi.clusterctl.command.snapshot;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.CommandTest;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.Protection;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotCommandsTest extends CommandTest {
  private static final String PATH = "/apis/operations.clusterapi.io/v1alpha1/namespaces/team/";
  private static final String NEW_RESTORE = PATH + "etcdrestores/web-20260101-120000";

  private final ObjectNode cluster = object("cluster.x-k8s.io/v1beta2", "Cluster", "web");

  @BeforeEach
  void serveTheKinds() {
    server.served.put(
        OperationObjects.API_VERSION,
        Kinds.all().stream()
            .filter(kind -> OperationKinds.contains(kind.kind()))
            .map(kind -> kind.kind() + ":" + kind.plural() + ":true")
            .toList());
    cluster.withObject("/metadata").put("uid", "u1");
    server.put(cluster);
  }

  @Test
  void aSnapshotGoesToTheOnlyStoreAndIsAwaited() {
    server.put(ready(own("SnapshotStore", "main")));
    server.controller = created -> ready(created).withObject("/status").put("sizeBytes", 3 << 20);

    assertThat(run("snapshot", "take", "web")).as(err.toString()).isZero();

    assertThat(
            server
                .object(PATH + "etcdsnapshots/web-20260101-120000")
                .at("/spec/storeName")
                .asText())
        .isEqualTo("main");
    assertThat(out.toString()).contains("verified: 3.0 MiB");
    assertFails("already exists", "take", "web");
  }

  @Test
  void aSnapshotNeedsItsClusterAndOneStoreAndReportsItsFailure() {
    assertFails("no cluster shop", "take", "shop");
    assertFails("has no SnapshotStore.", "take", "web");
    server.put(own("SnapshotStore", "a"));
    server.put(own("SnapshotStore", "b"));
    assertFails("--store: a, b", "take", "web");
    assertFails("no SnapshotStore c", "take", "web", "--store=c");
    assertThat(server.requests).noneMatch(request -> request.startsWith("POST"));

    server.controller = created -> in(created, Progress.stalled("Failed", "the store is full"));
    assertFails("Failed: the store is full", "take", "web", "--store=b");
  }

  @Test
  void theListsShowEachObjectWithItsState() {
    putSnapshots();
    ObjectNode store = in(own("SnapshotStore", "main"), Progress.stalled("NoKeys", "none"));
    store.withObject("/status").put("location", "s3://etcd");
    server.put(store);
    ObjectNode schedule = ready(own("EtcdSnapshotSchedule", "hourly"));
    schedule.withObject("/spec").put("every", "1h").putObject("keep").put("daily", 7);
    schedule.withObject("/spec/clusterSelector/matchLabels").put("tier", "prod");
    server.put(schedule);

    run("snapshot", "list");
    assertThat(out.toString().lines())
        .containsExactly(
            "NAME    CLUSTER  STORE  VERSION  SIZE  AGE  STATE",
            "old     web                            4h   Ready",
            "new     web                            3h   Ready",
            "broken  web                            60m  Failed: cut");
    run("snapshot", "list", "shop");
    assertThat(err.toString()).contains("no EtcdSnapshot of shop");
    run("snapshot", "stores");
    assertThat(out.toString()).contains("main  s3://etcd  NoKeys: none");
    run("snapshot", "schedules");
    assertThat(out.toString()).containsSubsequence("hourly", "tier=prod", "1h", "7 daily", "Ready");
  }

  @Test
  void theOriginalsUidChoosesItsSnapshotAndGoesIntoTheOrder() {
    putSnapshots();
    ObjectNode earlier = ready(own("EtcdSnapshot", "lost"));
    earlier.withObject("/status").put("clusterUID", "u0").put("takenAt", "2026-01-01T07:00:00Z");
    server.put(earlier);

    assertThat(
            run(
                "snapshot",
                "restore",
                "web",
                "--yes",
                "--wait=false",
                "--original-uid=u0",
                "--original-endpoint=old:6443"))
        .isZero();

    assertThat(out.toString()).contains("Its workers are deleted");
    assertThat(server.object(NEW_RESTORE).path("spec").toString())
        .contains("\"lost\"", "\"originalClusterUID\":\"u0\"", "\"originalEndpoint\":\"old:6443\"");
  }

  @Test
  void theListsMarkSnapshotsBeforeAnUpgradeAndSpellOutAnEmptyKeep() {
    putSnapshots();
    ObjectNode marked = ready(own("EtcdSnapshot", "marked"));
    marked
        .withObject("/metadata/annotations")
        .put("operations.clusterapi.io/before-upgrade", "v1.34.3/7");
    server.put(marked);
    run("snapshot", "list");
    assertThat(out.toString()).contains("BEFORE UPGRADE TO");
    assertThat(out.toString().lines().filter(line -> line.contains("v1.34.3")))
        .singleElement()
        .asString()
        .matches("marked .* v1.34.3 +Ready");

    ObjectNode schedule = own("EtcdSnapshotSchedule", "charted");
    schedule.withObject("/spec/keep");
    server.put(schedule);
    run("snapshot", "schedules");
    assertThat(out.toString()).contains("24 hourly, 7 daily, 4 weekly");
  }

  @Test
  void aRestoreNeedsAVerifiedSnapshotAndTheClustersName() {
    ObjectNode earlier = ready(own("EtcdSnapshot", "of-an-earlier-cluster"));
    earlier.withObject("/status").put("clusterUID", "u0");
    server.put(earlier);
    assertFails("no verified snapshot.", "restore", "web", "--yes");
    putSnapshots();
    assertFails("no verified snapshot broken", "restore", "web", "--yes", "--snapshot=broken");
    assertFails("add --yes", "restore", "web");
    assertThat(out.toString()).contains("2026-01-01T09:00:00Z (3h ago) will be lost");
    assertThat(restoreAndType("y")).isEqualTo(1);
    assertThat(server.object(NEW_RESTORE)).isNull();

    assertThat(restoreAndType("web")).isZero();

    assertThat(server.object(NEW_RESTORE).path("spec"))
        .isEqualTo(
            cluster
                .objectNode()
                .put("clusterName", "web")
                .put("clusterUID", "u1")
                .put("snapshotName", "new")
                .put("destroyControlPlane", true));
  }

  @Test
  void aRunningRestoreIsFollowedToItsEndAndNoOtherBegins() {
    putSnapshots();
    ObjectNode restore = in(own("EtcdRestore", "first"), Progress.reconciling("Booting", "web-x"));
    restore.withObject("/spec").put("snapshotName", "old");
    server.put(restore.deepCopy());
    assertFails("from the snapshot old", "restore", "web", "--yes", "--snapshot=new");

    var command = Background.supply(() -> run("snapshot", "restore", "web", "--yes"));
    await().until(() -> out.toString().contains("  Booting: web-x"));
    in(restore, Progress.ready("Restored", "it runs"))
        .withObject("/status")
        .put("phase", "Completed")
        .put("finishedAt", "2026-01-01T12:00:00Z");
    server.put(restore);
    server.put(cluster);

    assertThat(command).succeedsWithin(PATIENCE).isEqualTo(0);
    assertThat(out.toString()).contains("Restored: it runs");
    assertThat(server.object(NEW_RESTORE)).isNull();
  }

  @Test
  void aStuckRestoreIsTakenOverButNotWithTheStateThatItSaved() {
    putSnapshots();
    ObjectNode saved = ready(own("EtcdSnapshot", "saved"));
    saved.withObject("/metadata/annotations").put(EtcdSnapshot.BEFORE_RESTORE, "first");
    server.put(saved);
    ObjectNode restore = in(own("EtcdRestore", "first"), Progress.reconciling("Booting", "web-x"));
    restore.withObject("/spec").put("snapshotName", "old");
    server.put(restore);
    assertFails("--take-over", "restore", "web", "--yes", "--waive=cloud");

    int exitCode =
        run("snapshot restore web --yes --wait=false --take-over --waive=cloud".split(" "));

    assertThat(exitCode).as(err.toString()).isZero();
    assertThat(out.toString()).contains("This restore replaces EtcdRestore team/first");
    assertThat(server.object(NEW_RESTORE).at("/spec/snapshotName").asText()).isEqualTo("new");
    assertThat(server.object(NEW_RESTORE).at("/spec/waive")).hasToString("[\"cloud\"]");
  }

  @Test
  void describeShowsOnlyTheSafeguardsThatAClusterHas() {
    run("describe", "cluster", "web");
    String tree = out.toString().split("\n\n", 2)[1];
    putSnapshots();
    cluster.withObject("/metadata/annotations").put(Protection.ANNOTATION, "true");
    server.put(cluster);
    server.put(in(own("EtcdRestore", "back"), Progress.reconciling("Booting", "")));
    for (String uid : List.of("u0", "u1")) {
      ObjectNode request = in(own("DeletionRequest", uid), Progress.reconciling("Waiting", "1h"));
      request.withObject("/spec").put("clusterUID", uid);
      server.put(request);
    }

    run("describe", "cluster", "web");

    assertThat(out.toString().split("\n\n", 2)[1].substring(tree.length()).lines())
        .containsExactly(
            "",
            "Protection: the cluster cannot be deleted",
            "Deletion:   u1, Waiting: 1h",
            "Snapshot:   new, 3h old",
            "Warning:    snapshot broken, Failed: cut",
            "Restore:    back, Booting");
    run("describe", "cluster", "web", "-o", "json");
    assertThat(out.toString()).contains("\"protected\" : true", "2026-01-01T09:00:00Z");
  }

  @Test
  void aNewAndARunningRestoreTakeTheDeclaredSpecOnRequest() {
    putSnapshots();
    String[] command = "snapshot restore web --yes --wait=false --declared-spec".split(" ");
    assertThat(run(command)).isZero();
    ObjectNode restore = server.object(NEW_RESTORE).deepCopy();
    assertThat(restore.withObject("/spec").remove("useDeclaredSpec").asBoolean()).isTrue();
    restore.withObject("/metadata/labels").put(Groups.CLUSTER_NAME_LABEL, "web");
    server.put(restore);

    assertThat(run(command)).as(err.toString()).isZero();

    assertThat(server.object(NEW_RESTORE).at("/spec/useDeclaredSpec").asBoolean()).isTrue();
  }

  private int restoreAndType(String answer) {
    Terminal plain = terminal(folder);
    InputStream typed = new ByteArrayInputStream(answer.getBytes(StandardCharsets.UTF_8));
    return Clusterctl.run(
        new Terminal(plain.out(), plain.err(), typed, true, environment, folder, plain.clock()),
        "snapshot",
        "restore",
        "web",
        "--wait=false");
  }

  private void assertFails(String message, String... arguments) {
    assertThat(
            run(Stream.concat(Stream.of("snapshot"), Stream.of(arguments)).toArray(String[]::new)))
        .isEqualTo(1);
    assertThat(err.toString()).contains(message);
  }

  private void putSnapshots() {
    Map.of("old", "08", "new", "09")
        .forEach((name, hour) -> {
          ObjectNode snapshot = ready(own("EtcdSnapshot", name));
          snapshot.withObject("/status").put("takenAt", "2026-01-01T" + hour + ":00:00Z");
          server.put(snapshot);
        });
    server.put(in(own("EtcdSnapshot", "broken"), Progress.stalled("Failed", "cut")));
  }

  private static ObjectNode own(String kind, String name) {
    ObjectNode object = object(OperationObjects.API_VERSION, kind, name);
    object.withObject("/metadata").put("creationTimestamp", "2026-01-01T11:00:00Z");
    if (!OperationKinds.isShared(kind)) {
      object.withObject("/metadata/labels").put(Groups.CLUSTER_NAME_LABEL, "web");
      object.putObject("spec").put("clusterName", "web");
    }
    return object;
  }

  private static ObjectNode ready(ObjectNode object) {
    return in(object, Progress.ready("Done", ""));
  }

  private static ObjectNode in(ObjectNode object, Progress progress) {
    object
        .withObject("/status")
        .putArray("conditions")
        .addObject()
        .put("type", progress.state())
        .put("status", "True")
        .put("reason", progress.reason())
        .put("message", progress.message());
    return object;
  }
}
