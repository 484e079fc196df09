package io.clusterapi.workload.coredns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.workload.coredns.CoreDnsImage.Wanted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which image CoreDNS gets in an upgrade. */
class CoreDnsImageTest {

  @ParameterizedTest
  @CsvSource({
    "v1.22.0, v1.8.4",
    "v1.24.9, v1.8.6",
    "v1.30.1, v1.11.1",
    "v1.32.0, v1.11.3",
    "v1.33.1, v1.12.0",
    "1.34.0, v1.12.1",
    "v1.35.3+fips, v1.13.1",
    "v1.36.1, v1.14.2",
    "v1.37.0, v1.14.6",
    "v1.37.9, v1.14.6"
  })
  void theTagBelongsToTheVersionOfKubernetes(String kubernetes, String tag) {
    assertThat(CoreDnsVersion.tagOf(kubernetes)).isEqualTo(tag);
  }

  @ParameterizedTest
  @CsvSource({
    // now, imageRepository, dns.imageRepository, dns.imageTag, then
    "registry.k8s.io/coredns/coredns:v1.11.3, '', '', '', registry.k8s.io/coredns/coredns:v1.12.1",
    "registry.k8s.io/coredns:1.7.0, registry.k8s.io, '', '', registry.k8s.io/coredns/coredns:v1.12.1",
    "a.io:5000/k8s/coredns:v1.11.3, '', '', '', a.io:5000/k8s/coredns:v1.12.1",
    "registry.k8s.io/coredns/coredns:v1.11.3, b.io/k8s, '', '', b.io/k8s/coredns:v1.12.1",
    "registry.k8s.io/coredns/coredns:v1.11.3, b.io, c.io/dns/, '', c.io/dns/coredns:v1.12.1",
    "registry.k8s.io/coredns/coredns:v1.11.3, '', '', v1.12.0, registry.k8s.io/coredns/coredns:v1.12.0",
    "a.io/dns-fips:v1.11.3, b.io, '', '', b.io/dns-fips:v1.12.1",
    // kubeadm writes no such tags, so their repositories may lack its next tag.
    "coredns/coredns:1.12.0, '', '', '', coredns/coredns:1.12.0",
    "a.io/coredns:v1.11.3-vendor.3, '', '', '', a.io/coredns:v1.11.3-vendor.3",
    // The official registries have the longer name only from 1.8.
    "registry.k8s.io/coredns:1.6.9, '', '', 1.7.1, registry.k8s.io/coredns:1.7.1",
    "k8s.gcr.io/coredns/coredns:v1.8.6, k8s.gcr.io, '', v1.9.3, k8s.gcr.io/coredns/coredns:v1.9.3",
    // The revert of a tag.
    "a.io/coredns:v1.12.0, '', '', v1.11.3, a.io/coredns:v1.11.3",
    "a.io/coredns:v1.9.4, '', '', v1.9.3, a.io/coredns:v1.9.3",
    // Somebody upgraded it by hand.
    "registry.k8s.io/coredns/coredns:v1.13.1, '', '', '', registry.k8s.io/coredns/coredns:v1.13.1",
    "a.io/coredns:v1.12.1-vendor.3, '', '', '', a.io/coredns:v1.12.1-vendor.3",
    "a.io/coredns@sha256:00, b.io, '', '', a.io/coredns@sha256:00",
    "a.io/coredns:latest, b.io, '', '', a.io/coredns:latest"
  })
  void isAsKubeadmWouldChooseIt(
      String now, String repository, String dnsRepository, String tag, String then) {
    Wanted wanted = new Wanted("v1.34.0", repository, dnsRepository, tag);
    assertThat(CoreDnsImage.of(now).upgraded(wanted)).hasToString(then);
  }

  @Test
  void aTagThatMayNotReadTheCorefileIsRefused() {
    assertThatThrownBy(() ->
            CoreDnsImage.of("a.io/coredns:v1.12.0")
                .upgraded(new Wanted("v1.34.0", "", "", "v1.9.3")))
        .isInstanceOf(CorefileException.class)
        .hasMessageContaining("clusterConfiguration.dns.imageTag is v1.9.3")
        .hasMessageContaining("runs v1.12.0");
  }

  @Test
  void aTagForAnImageOfUnknownVersionIsRefused() {
    assertThatThrownBy(() ->
            CoreDnsImage.of("a.io/coredns:latest")
                .upgraded(new Wanted("v1.34.0", "", "", "v1.11.3")))
        .hasMessageContaining("a.io/coredns:latest");
  }
}
