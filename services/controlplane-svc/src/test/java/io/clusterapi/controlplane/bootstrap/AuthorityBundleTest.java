package io.clusterapi.controlplane.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.Credentials;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthorityBundleTest {
  private static final String NEW =
      "-----BEGIN CERTIFICATE-----\nbmV3\n-----END CERTIFICATE-----\n";
  private static final String OLD =
      "-----BEGIN CERTIFICATE-----\nb2xk\n-----END CERTIFICATE-----\n";

  @Test
  void aJoiningControlPlaneIsPreparedAndKeepsTheUsersSkippedPhases() {
    String data =
        BootstrapData.joinControlPlane(
            input("joinConfiguration: {skipPhases: [preflight, wait-control-plane]}"),
            Specs.DISCOVERY);

    Rendered rendered = Rendered.of(data);
    assertThat(rendered.file("/etc/kubernetes/pki/ca-signer.crt")).containsEntry("content", NEW);
    assertThat(rendered.file("/etc/prepare-join.sh").get("content").toString())
        .contains("admin.conf");
    assertThat(rendered.config().get("runcmd").toString())
        .doesNotContain("phase preflight")
        .containsSubsequence(
            "kubeadm join phase control-plane-prepare all --config",
            "&& sh /etc/prepare-join.sh &&",
            "--skip-phases='preflight,control-plane-prepare,wait-control-plane'");
  }

  @Test
  void aRestoredControlPlaneSignsWithOneCertificateAndAWorkerNeedsNothing() {
    assertThat(BootstrapData.init(input("{}")))
        .contains("cluster-signing-cert-file", "ca-signer.crt");
    assertThat(BootstrapData.joinWorker(input("{}"), Specs.DISCOVERY))
        .doesNotContain("prepare-join", "ca-signer");
  }

  private static BootstrapData.Input input(String spec) {
    ClusterCertificates bundle =
        new ClusterCertificates(
            Map.of(CertificatePurpose.CLUSTER_CA, new Credentials(NEW + OLD, "key\n")));
    return new BootstrapData.Input(
        Specs.spec(spec),
        Specs.CLUSTER,
        "v1.34.0",
        "v1.34.0",
        Specs.CERTIFICATES.with(bundle),
        (_, _) -> Optional.empty());
  }
}
