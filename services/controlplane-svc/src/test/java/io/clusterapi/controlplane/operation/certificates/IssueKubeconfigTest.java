package io.clusterapi.controlplane.operation.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.CertificateAuthority;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IssueKubeconfigTest {
  private final Keys keys = new Keys(1, new SimpleMeterRegistry());

  @Test
  void aRenewalKeepsTheUsersProxy() {
    assertThat(renew("clusters: [{cluster: {proxy-url: 'http://proxy.test:1'}}]"))
        .contains("proxy-url: \"http://proxy.test:1\"", "https://api.test:6443", "client-key-data");
  }

  @Test
  void aDamagedKubeconfigIsReplaced() {
    assertThat(renew("clusters: [")).contains("client-key-data").doesNotContain("proxy-url");
  }

  private String renew(String stored) {
    Clock clock = Clock.systemUTC();
    var authority =
        CertificateAuthority.selfSigned(
            "kubernetes", keys.next(KeyAlgorithm.ECDSA_P256), 3650, clock.instant(), keys.random());
    Request request =
        new Request(
            Mapper.valueToTree(
                Map.of(
                    "cluster",
                    "c1",
                    "server",
                    "https://api.test:6443",
                    "algorithm",
                    "ECDSA-P256")));
    var access =
        new OwnSecrets.Access(
            Optional.of(ClusterSecrets.kubeconfig(request.scope(), stored)),
            new ClusterCertificates(
                Map.of(CertificatePurpose.CLUSTER_CA, authority.credentials())));
    return ClusterSecrets.readValue(
        (Secret)
            new IssueKubeconfig(null, keys, clock).generate(request, access).writes().getFirst());
  }
}
