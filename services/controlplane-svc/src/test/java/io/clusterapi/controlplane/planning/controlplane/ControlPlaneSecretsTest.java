package io.clusterapi.controlplane.planning.controlplane;

import static io.clusterapi.controlplane.planning.controlplane.Stages.asked;
import static io.clusterapi.controlplane.planning.controlplane.Stages.condition;
import static io.clusterapi.controlplane.planning.controlplane.Stages.grown;
import static io.clusterapi.controlplane.planning.controlplane.Stages.run;
import static io.clusterapi.controlplane.planning.controlplane.Stages.types;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who makes, owns and renews the certificates and the kubeconfig of a control plane. */
class ControlPlaneSecretsTest {

  @Test
  void aMissingCertificateOfAnInitializedClusterIsReportedAndNotMadeAgain() {
    FakeCluster cluster = grown(1);
    cluster.table.delete("Secret/c1-ca");
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(Certificates.GENERATE);
    assertThat(condition(cluster, "CertificatesAvailable"))
        .satisfies(found -> {
          assertThat(found.getStatus()).isEqualTo("False");
          assertThat(found.getMessage()).contains("c1-ca").contains("restore them");
        });
    cluster.change(spec -> spec.replicas = 3);
    cluster.table.settle();
    assertThat(cluster.machines).hasSize(1);
    assertThat(condition(cluster, "ScalingUp").getMessage())
        .contains("waiting for the cluster's certificates");
  }

  @Test
  void theUsersIncompleteSecretIsNamedAndLeftAlone() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.create(
        new SecretBuilder()
            .withNewMetadata()
            .withName("c1-ca")
            .withNamespace("default")
            .endMetadata()
            .withType("Opaque")
            .withData(Map.of("tls.crt", "eA=="))
            .build());
    cluster.table.settle();
    assertThat(types(cluster)).isEmpty();
    assertThat(condition(cluster, "CertificatesAvailable").getMessage())
        .isEqualTo(
            "Secret c1-ca must contain tls.crt and tls.key;"
                + " this Secret is user-supplied, so it is not generated");
  }

  @Test
  void theKubeconfigIsRenewedWhenHalfItsLifeIsOver() {
    FakeCluster cluster = grown(1);
    Secret before = (Secret) cluster.table.objects().get("Secret/c1-kubeconfig");
    Instant due = AdminKubeconfig.renewAt(ClusterSecrets.readValue(before)).orElseThrow();
    cluster.table.now = due.minusSeconds(60);
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
    cluster.table.now = due;
    cluster.table.settle();
    assertThat(types(cluster)).contains(KubeconfigUpkeep.ISSUE);
    run(cluster, KubeconfigUpkeep.ISSUE);
    cluster.table.settle();
    Secret after = (Secret) cluster.table.objects().get("Secret/c1-kubeconfig");
    assertThat(AdminKubeconfig.renewAt(ClusterSecrets.readValue(after)).orElseThrow())
        .isAfter(due.plus(Duration.ofDays(180)));
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
  }

  @Test
  void aKubeconfigThatLacksItsClusterIsIssuedAgain() {
    FakeCluster cluster = grown(1);
    Secret secret = (Secret) cluster.table.objects().get("Secret/c1-kubeconfig");
    String kubeconfig = ClusterSecrets.readValue(secret);
    ObjectNode broken = (ObjectNode) Manifests.value(kubeconfig, Limits.DEFAULT);
    broken.putArray("clusters");
    byte[] value = broken.toString().getBytes(StandardCharsets.UTF_8);
    cluster.table.update(
        new SecretBuilder(secret)
            .addToData("value", Base64.getEncoder().encodeToString(value))
            .build());
    cluster.table.now = AdminKubeconfig.renewAt(kubeconfig).orElseThrow();
    cluster.table.settle();

    run(cluster, KubeconfigUpkeep.ISSUE);

    Secret after = (Secret) cluster.table.objects().get("Secret/c1-kubeconfig");
    assertThat(AdminKubeconfig.readServer(ClusterSecrets.readValue(after)))
        .isEqualTo(AdminKubeconfig.readServer(kubeconfig));
  }

  @Test
  void theKubeconfigFollowsThePublishedEndpoint() {
    FakeCluster cluster = grown(1);
    assertThat(kubeconfig(cluster)).contains("https://h:6443").doesNotContain("tls-server-name");
    cluster.referToDevCluster();
    for (int port : List.of(21000, 25096)) {
      cluster.publishPort(port, null);
      cluster.table.settle();
      run(cluster, KubeconfigUpkeep.ISSUE);
      cluster.table.settle();
      assertThat(kubeconfig(cluster))
          .contains("https://127.0.0.1:" + port, "tls-server-name: \"kubernetes\"");
      assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
    }
    cluster.publishPort(22000, cluster.table.now);
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
  }

  @Test
  void aKubeconfigOfTheUserDoesNotFollowThePublishedEndpoint() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.create(users("c1-kubeconfig", Map.of("value", "e30=")));
    cluster.referToDevCluster();
    cluster.publishPort(21000, null);
    cluster.table.settle();
    run(cluster, Certificates.GENERATE);
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
  }

  private static String kubeconfig(FakeCluster cluster) {
    return ClusterSecrets.readValue((Secret) cluster.table.objects().get("Secret/c1-kubeconfig"));
  }

  /** The first Machine may be in the middle of kubeadm init with the authority that was deleted. */
  @Test
  void aCertificateMissingWhileTheFirstMachineInitializesIsNotMadeAgain() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    run(cluster, Certificates.GENERATE);
    cluster.table.settle();
    assertThat(asked(cluster)).isEqualTo(1);
    cluster.table.delete("Secret/c1-ca");
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(Certificates.GENERATE);
    assertThat(condition(cluster, "CertificatesAvailable").getMessage())
        .contains("c1-ca")
        .contains("restore them");
  }

  @Test
  void aKubeconfigItsUserTookOverIsNotRenewed() {
    FakeCluster cluster = grown(1);
    Secret ours = (Secret) cluster.table.objects().get("Secret/c1-kubeconfig");
    Instant due = AdminKubeconfig.renewAt(ClusterSecrets.readValue(ours)).orElseThrow();
    Secret users = Mapper.copy(ours, Secret.class);
    users.getMetadata().setOwnerReferences(List.of());
    users.getMetadata().setLabels(Map.of());
    cluster.table.update(users);
    cluster.table.settle();
    cluster.table.now = due;
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
  }

  @Test
  void certificatesAndKubeconfigGetTheirOwnerBack() {
    FakeCluster cluster = grown(1);
    List<String> names = List.of("c1-ca", "c1-etcd", "c1-proxy", "c1-sa", "c1-kubeconfig");
    names.forEach(name -> cluster.table.update(withoutOwner(cluster, name)));

    cluster.table.settle();

    for (String name : names) {
      HasMetadata secret = cluster.table.objects().get("Secret/" + name);
      assertThat(Metadata.isControlledBy(secret, cluster.controlPlane())).as(name).isTrue();
    }
  }

  @Test
  void aSecretThatItsUserReplacedOrPausedGetsNoOwner() {
    FakeCluster cluster = grown(1);
    Secret replaced = withoutOwner(cluster, "c1-kubeconfig");
    replaced.setData(Map.of("value", "bWluZQ=="));
    cluster.table.update(replaced);
    Secret paused = withoutOwner(cluster, "c1-ca");
    Metadata.setAnnotation(paused, Labels.PAUSED, "");
    cluster.table.update(paused);
    Secret supplied = withoutOwner(cluster, "c1-sa");
    cluster.table.delete("Secret/c1-sa");
    cluster.table.create(supplied);

    cluster.table.settle();

    for (String name : List.of("c1-kubeconfig", "c1-ca", "c1-sa")) {
      assertThat(Metadata.owners(cluster.table.objects().get("Secret/" + name))).as(name).isEmpty();
    }
  }

  @Test
  void aSecretThatItsUserTookFromRelease03GetsNoOwner() {
    FakeCluster cluster = grown(1);
    cluster.table.forget(cluster.controlPlane(), "ownedSecrets");
    cluster.table.update(withoutOwner(cluster, "c1-ca"));

    cluster.table.settle();

    assertThat(Metadata.owners(cluster.table.objects().get("Secret/c1-ca"))).isEmpty();
  }

  private static Secret withoutOwner(FakeCluster cluster, String name) {
    Secret secret =
        Mapper.copy((Secret) cluster.table.objects().get("Secret/" + name), Secret.class);
    secret.getMetadata().setOwnerReferences(List.of());
    return secret;
  }

  /** What an operation made replaces what is there: its result must not be taken any more. */
  @Test
  void anAuthorityItsUserSuppliesWhileOthersAreMadeIsNotReplaced() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    String begun = cluster.table.operations().keySet().iterator().next();
    cluster.table.create(users("c1-ca", Map.of("tls.crt", "eA==", "tls.key", "eA==")));
    cluster.table.settle();
    assertThat(types(cluster)).containsExactly(Certificates.GENERATE);
    assertThat(cluster.table.operations()).doesNotContainKey(begun);
    for (String name : List.of("c1-etcd", "c1-proxy", "c1-sa")) {
      cluster.table.create(users(name, Map.of("tls.crt", "eA==", "tls.key", "eA==")));
    }
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(Certificates.GENERATE);
  }

  @Test
  void aKubeconfigItsUserSuppliesWhileOneIsMadeIsNotReplaced() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    run(cluster, Certificates.GENERATE);
    cluster.table.settle();
    assertThat(types(cluster)).contains(KubeconfigUpkeep.ISSUE);
    cluster.table.create(users("c1-kubeconfig", Map.of("value", "e30=")));
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeconfigUpkeep.ISSUE);
  }

  private static Secret users(String name, Map<String, String> data) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("default")
        .endMetadata()
        .withType("Opaque")
        .withData(data)
        .build();
  }
}
