package io.clusterapi.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeftVersionsTest {
  private static List<String> listDisplaced(String setting) {
    return ProviderCatalog.all().stream()
        .filter(LeftVersions.parse(setting)::displaces)
        .map(ProviderDescriptor::name)
        .toList();
  }

  @Test
  void aProviderIsDisplacedByTheVersionInWhichItStoresMachines() {
    assertThat(listDisplaced(Groups.INFRASTRUCTURE + "/v1beta1"))
        .containsExactlyInAnyOrder("azure", "maas");
    assertThat(listDisplaced(Groups.INFRASTRUCTURE + "/v1beta2"))
        .containsExactlyInAnyOrder("aws", "vsphere", "docker");
    assertThat(listDisplaced(Groups.CONTROL_PLANE + ", " + Groups.IPAM)).isEmpty();
    assertThat(listDisplaced("")).isEmpty();
  }

  @Test
  void theKindsOfADisplacedProviderAreForeignAndTheCoreKindsStayOurs() {
    LeftVersions left = LeftVersions.parse(Groups.INFRASTRUCTURE + "," + Groups.BOOTSTRAP);

    assertThat(LeftVersions.NONE.findOwn(Groups.INFRASTRUCTURE, "DevCluster")).isPresent();
    assertThat(left.findOwn(Groups.INFRASTRUCTURE, "DevCluster")).isEmpty();
    assertThat(left.findOwn(Groups.BOOTSTRAP, "KubeadmConfig")).isPresent();
    assertThat(LeftVersions.parse(left.toString())).isEqualTo(left);
  }

  @Test
  void theCoreGroupAndUnknownVersionsAreRefused() {
    for (String entry : List.of(Groups.CLUSTER, Groups.INFRASTRUCTURE + "/v1alpha1", "infra")) {
      assertThatThrownBy(() -> LeftVersions.parse(entry))
          .hasMessageContaining(
              "capi.host.left-versions: \"" + entry + "\" is not one of the APIs");
    }
  }

  @Test
  void theHostKeepsTheVersionOfOtherProvidersPools() {
    assertThat(LeftVersions.NONE.contains(Groups.IPAM + "/v1alpha1")).isTrue();
    assertThat(LeftVersions.parse(Groups.IPAM).toString()).doesNotContain("v1alpha1");
  }
}
