package io.clusterapi.workload.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeProxyTest {

  @ParameterizedTest
  @CsvSource({
    "registry.k8s.io/kube-proxy:v1.35.3, '', v1.35.4, registry.k8s.io/kube-proxy:v1.35.4",
    "localhost:5000/k8s/kube-proxy:v1.35.3, '', v1.35.4, localhost:5000/k8s/kube-proxy:v1.35.4",
    "localhost:5000/kube-proxy, '', v1.35.4, localhost:5000/kube-proxy:v1.35.4",
    "kube-proxy:v1.35.3, my.io/k8s/, v1.35.4, my.io/k8s/kube-proxy:v1.35.4",
    "kube-proxy:v1.35.3, '', v1.35.4, kube-proxy:v1.35.4",
    "registry.k8s.io/kube-proxy:v1.35.3, my.io:50/k8s, v1.35.4, my.io:50/k8s/kube-proxy:v1.35.4",
    "registry.k8s.io/kube-proxy:v1.35.3, '', v1.35.4+fips, registry.k8s.io/kube-proxy:v1.35.4_fips",
    "my.io/kube-proxy:v1.35.3@sha256:00, other.io, v1.35.4, my.io/kube-proxy:v1.35.3@sha256:00"
  })
  void theImageOfAVersion(String now, String repository, String version, String wanted) {
    assertThat(KubeProxy.image(now, repository, version)).isEqualTo(wanted);
  }

  @Test
  void aUrlIsNoRepository() {
    assertThatThrownBy(() -> KubeProxy.image("kube-proxy:v1.35.3", "https://my.io", "v1.35.4"))
        .hasMessageContainingAll("clusterConfiguration.imageRepository", "https://my.io");
  }

  @ParameterizedTest
  @CsvSource({
    "server: https://old.example:6443, server: https://new.example:443",
    "'{\"server\": \"https://[fd00::1]:6443\"}', '{\"server\": \"https://new.example:443\"}'",
    "server: https://127.0.0.1:6443, server: https://127.0.0.1:6443"
  })
  void itsKubeconfigFollowsTheEndpointUnlessItNamesALocalProxy(String now, String wanted) {
    assertThat(KubeProxy.withServer(now, "https://new.example:443")).isEqualTo(wanted);
  }
}
