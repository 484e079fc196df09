package io.clusterapi.controlplane.planning.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.bootstrap.PoolToken;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.PoolSettings;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolConfigTest {
  private final TestCluster cluster = new TestCluster(new ControlPlaneService(), "default", "c1");
  private final PoolInstancesDesired.Builder request =
      PoolInstancesDesired.newBuilder()
          .setMeta(meta("MachinePool", "mp"))
          .setVersion("v1.35.3")
          .setInfrastructureRef(
              Reference.newBuilder()
                  .setApiGroup("infrastructure.cluster.x-k8s.io")
                  .setKind("AWSMachinePool")
                  .setName("mp")
                  .build())
          .setBootstrapRef(
              Reference.newBuilder()
                  .setApiGroup("bootstrap.cluster.x-k8s.io")
                  .setKind("KubeadmConfig")
                  .setName("mp")
                  .build());
  private final Credentials authority =
      FakeCluster.CERTIFICATES.get(CertificatePurpose.CLUSTER_CA).orElseThrow();

  /** The token that the last operation created, as the operation derives it. */
  private String token;

  @BeforeEach
  void declare() {
    cluster.publish(ClusterDesired.newBuilder().setMeta(meta("Cluster", "c1")).build());
    cluster.publish(
        ClusterObserved.newBuilder()
            .setMeta(meta("Cluster", "c1"))
            .setInfrastructureProvisioned(true)
            .setControlPlaneInitialized(true)
            .setControlPlaneEndpoint(Endpoint.newBuilder().setHost("h").setPort(6443).build())
            .build());
    cluster.put(
        ClusterSecrets.certificate(
            new ClusterSecrets.Scope(
                "default",
                "c1",
                Metadata.controllerReference(
                    "cluster.x-k8s.io/v1beta2", "Cluster", "c1", "uid-c1")),
            CertificatePurpose.CLUSTER_CA,
            authority));
    KubeadmConfig config = new KubeadmConfig();
    config.setMetadata(new ObjectMetaBuilder().withName("mp").build());
    config.setSpec(new KubeadmConfigSpec());
    cluster.put(config);
    cluster.publish(request.build());
    settle();
  }

  private void settle() {
    for (String operation : cluster.reconcile().begun()) {
      token =
          JoinToken.of(
                  authority.key(),
                  Metadata.uid(config()),
                  operation.substring(operation.lastIndexOf('/') + 1))
              .value();
      cluster.succeed(operation, "{}");
    }
    cluster.reconcile();
    assertThat(cluster.reconcile().isIdle()).isTrue();
    assertThat(cluster.faults()).isEmpty();
  }

  private KubeadmConfig config() {
    return cluster.get(KubeadmConfig.class, "mp");
  }

  private String revision() {
    return Metadata.annotations(config()).get(PoolBootstrap.REVISION);
  }

  private String digest() {
    return Metadata.annotations(config()).get(PoolBootstrap.DIGEST);
  }

  private String data() {
    return ClusterSecrets.readValue(cluster.get(Secret.class, config().getStatus().dataSecretName));
  }

  @Test
  void aNewTokenGivesANewSecretOfTheSameRevision() {
    String first = token;
    String revision = revision();
    String secret = config().getStatus().dataSecretName;
    assertThat(data()).contains("kubeadm join", first);

    cluster.advance(PoolConfig.RENEWAL);
    settle();

    assertThat(data()).contains(token).doesNotContain(first);
    assertThat(revision()).isEqualTo(revision);
    assertThat(cluster.named(Secret.class, secret)).isEmpty();
  }

  @Test
  void theConfigurationReportsWhenTheTokenOfItsDataExpires() {
    Instant expiry = cluster.now().plus(PoolConfig.RENEWAL.multipliedBy(2));
    assertThat(findToken()).map(PoolToken::expiresAt).contains(expiry);

    cluster.advance(PoolConfig.RENEWAL.multipliedBy(5));
    List<String> begun = List.copyOf(cluster.reconcile().begun());
    assertThat(findToken()).map(PoolToken::expiresAt).contains(expiry);
    begun.forEach(operation -> cluster.succeed(operation, "{}"));
    settle();

    assertThat(findToken())
        .map(PoolToken::expiresAt)
        .contains(expiry.plus(PoolConfig.RENEWAL.multipliedBy(5)));
  }

  private Optional<PoolToken> findToken() {
    return PoolToken.find(Metadata.annotations(config()), config().getStatus().dataSecretName);
  }

  @Test
  void aChangedSecretReachesTheDataAtOnceAndReplacesNoInstance() {
    putSecret("old-password");
    KubeadmConfig next = Mapper.copy(config(), KubeadmConfig.class);
    next.setSpec(
        Mapper.value(
            Manifests.value(
                """
                files: [{path: /auth, contentFrom: {secret: {name: registry, key: auth}}}]
                users: [{name: ops, passwdFrom: {secret: {name: registry, key: hash}}}]
                """,
                Limits.DEFAULT),
            KubeadmConfigSpec.class));
    cluster.put(next);
    settle();
    String revision = revision();
    String digest = digest();
    String secret = config().getStatus().dataSecretName;

    putSecret("rotated-password");
    settle();

    assertThat(data())
        .contains("rotated-password", "rotated-password-hash")
        .doesNotContain("old-password");
    assertThat(cluster.named(Secret.class, secret)).isEmpty();
    assertThat(List.of(revision(), digest())).containsExactly(revision, digest);
  }

  @Test
  void aCaWithoutItsKeyGetsARandomKeyForTokens() {
    Secret ca = cluster.get(Secret.class, "c1-ca");
    ca.getData().remove("tls.key");
    cluster.put(ca);

    List<String> begun = List.copyOf(cluster.reconcile().begun());
    assertThat(begun).singleElement().asString().contains(TokenKey.GENERATE);

    Secret own =
        ClusterSecrets.ofValue(
            new ClusterSecrets.Scope("default", "c1", Metadata.controllerReference(config())),
            ChildNames.child("mp-token-key", 10, Metadata.uid(config()), TokenKey.SECRET),
            "random");
    cluster.put(own);
    cluster.succeed(begun.getFirst(), "{}");
    String creation = List.copyOf(cluster.reconcile().begun()).getFirst();
    cluster.succeed(
        creation, "{\"authority\":\"" + new TokenKey(authority, Optional.of(own)).id() + "\"}");
    cluster.reconcile();

    assertThat(cluster.reconcile().isIdle()).isTrue();
    assertThat(data()).contains(JoinToken.of("random", Metadata.uid(config()), "1").value());
    assertThat(cluster.named(Secret.class, Metadata.name(own))).isPresent();
  }

  private void putSecret(String password) {
    Base64.Encoder encoder = Base64.getEncoder();
    cluster.put(
        cluster
            .named(Secret.class, "registry")
            .map(SecretBuilder::new)
            .orElseGet(
                () -> new SecretBuilder().withNewMetadata().withName("registry").endMetadata())
            .addToData("auth", encoder.encodeToString(password.getBytes(UTF_8)))
            .addToData("hash", encoder.encodeToString((password + "-hash").getBytes(UTF_8)))
            .build());
  }

  @Test
  void aRestoreGivesANewTokenAtOnce() {
    String first = token;
    String revision = revision();
    KubeadmControlPlane restored = new FakeCluster(1).controlPlane();
    restored
        .getMetadata()
        .setAnnotations(Map.of(EtcdRestore.COUNT, "1", "cluster.x-k8s.io/paused", ""));
    restored.getMetadata().setLabels(Map.of("cluster.x-k8s.io/cluster-name", "c1"));
    Metadata.setController(
        restored,
        Metadata.controllerReference("cluster.x-k8s.io/v1beta2", "Cluster", "c1", "uid-c1"));

    cluster.put(restored);
    settle();

    assertThat(new KubeadmConfigController().isAffectedBy(config(), restored)).isTrue();
    assertThat(data()).contains(token).doesNotContain(first);
    assertThat(revision()).isEqualTo(revision);
  }

  @Test
  void aChangedSpecOrVersionGivesANewRevision() {
    String first = revision();
    KubeadmConfig next = Mapper.copy(config(), KubeadmConfig.class);
    next.getSpec().preKubeadmCommands = List.of("echo changed");
    cluster.put(next);
    settle();
    String second = revision();
    assertThat(data()).contains("echo changed", token);

    cluster.publish(request.setVersion("v1.36.0").build());
    settle();

    assertThat(List.of(first, second, revision())).doesNotHaveDuplicates();
    assertThat(Metadata.annotations(config())).containsEntry(PoolBootstrap.VERSION, "v1.36.0");
  }

  @Test
  void theDigestOutlastsTheObjectAndFollowsSpecAndVersion() {
    String first = digest();
    String revision = revision();
    KubeadmConfig again = Mapper.copy(config(), KubeadmConfig.class);
    again.setMetadata(new ObjectMetaBuilder().withName("mp").withUid("uid-second").build());
    again.setStatus(null);
    cluster.delete(config());
    cluster.reconcile();
    cluster.put(again);
    settle();
    assertThat(revision()).isNotEqualTo(revision);
    assertThat(digest()).isNotNull().isEqualTo(first);

    KubeadmConfig next = Mapper.copy(config(), KubeadmConfig.class);
    next.getSpec().preKubeadmCommands = List.of("echo changed");
    cluster.put(next);
    settle();
    String second = digest();
    cluster.publish(request.setVersion("v1.36.0").build());
    settle();

    assertThat(List.of(first, second, digest())).doesNotHaveDuplicates();
  }

  @Test
  void anExpiredTokenIsReportedWhileNoNewOneCanBeMade() {
    cluster.advance(PoolConfig.RENEWAL);
    cluster.stumble(
        cluster.reconcile().begun().getFirst(), "Unreachable", "the API server does not answer");
    cluster.reconcile();
    assertThat(Conditions.isTrue(config().getStatus().conditions, "Ready")).isTrue();

    cluster.advance(PoolConfig.RENEWAL);
    cluster.reconcile();

    assertThat(Conditions.get(config().getStatus().conditions, "Ready").orElseThrow().getMessage())
        .contains("the API server does not answer");
  }

  @Test
  void aHeldPoolGetsNewTokensWithItsOldSpec() {
    release(Map.of(PoolSettings.RELEASED, ""));
    String revision = revision();
    String secret = config().getStatus().dataSecretName;
    KubeadmConfig next = Mapper.copy(config(), KubeadmConfig.class);
    next.getSpec().preKubeadmCommands = List.of("echo changed");
    cluster.put(next);
    cluster.advance(PoolConfig.RENEWAL);
    settle();
    assertThat(config().getStatus().dataSecretName).isNotEqualTo(secret);
    assertThat(
            ClusterSecrets.readValue(
                cluster.get(Secret.class, config().getStatus().dataSecretName)))
        .contains(token)
        .doesNotContain("echo changed");
    assertThat(revision()).isEqualTo(revision);
    assertThat(config().getSpec().preKubeadmCommands).containsExactly("echo changed");

    release(Map.of(PoolSettings.RELEASED, Metadata.annotations(config()).get(PoolBootstrap.SPEC)));
    release(Map.of(PoolSettings.RELEASED, ""));
    assertThat(revision()).isNotEqualTo(revision);
    release(Map.of());
    assertThat(cluster.all(Secret.class))
        .map(Secret::getType)
        .doesNotContain(PoolBootstrap.KEPT_SPEC);
  }

  @Test
  void aFormerConfigurationGetsNewTokensWhileItsSuccessorIsHeld() {
    String first = token;
    String revision = revision();
    request.setBootstrapRef(
        Reference.newBuilder(request.getBootstrapRef()).setName("next").build());
    release(Map.of(PoolSettings.RELEASED, "", PoolBootstrap.FORMER, "KubeadmConfig/mp"));

    cluster.advance(PoolConfig.RENEWAL);
    settle();

    assertThat(data()).contains(token).doesNotContain(first);
    assertThat(revision()).isEqualTo(revision);
  }

  private void release(Map<String, String> annotations) {
    cluster.publish(
        request
            .setMeta(Meta.newBuilder(request.getMeta()).setAnnotations(annotations).build())
            .build());
    settle();
  }

  @Test
  void theConfigurationAndItsDataGoWithThePool() {
    cluster.publish(request.setDiscarded(true).build());
    cluster.reconcile();

    assertThat(cluster.all(KubeadmConfig.class)).isEmpty();
    assertThat(cluster.all(Secret.class)).extracting(Metadata::name).containsExactly("c1-ca");
  }

  private static Meta meta(String kind, String name) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind(kind)
        .setNamespace("default")
        .setName(name)
        .setUid("uid-" + name)
        .setCluster("c1")
        .setResourceVersion(1)
        .setCreatedAt(Instant.EPOCH)
        .build();
  }
}
