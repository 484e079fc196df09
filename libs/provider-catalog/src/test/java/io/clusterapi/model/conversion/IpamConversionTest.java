package io.clusterapi.model.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pools, claims and addresses in v1alpha1. */
class IpamConversionTest {
  private static final String ALPHA = "ipam.cluster.x-k8s.io/v1alpha1";
  private static final String LABEL = "cluster.x-k8s.io/cluster-name";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "subnet: 10.0.0.0/24 | addresses: [10.0.0.1-10.0.0.254], prefix: 24",
        "subnet: 10.0.0.0/24, start: 10.0.0.9, end: '', prefix: 0 | addresses: [10.0.0.9-10.0.0.254], prefix: 24",
        "subnet: 'fd00::/120', prefix: 64 | addresses: ['fd00::1-fd00::fe'], prefix: 64",
        "addresses: [10.0.0.2], start: 10.0.0.5, end: 10.0.0.9, prefix: 24 | addresses: [10.0.0.2, 10.0.0.5-10.0.0.9], prefix: 24",
        "addresses: [10.0.0.2], prefix: 24 | addresses: [10.0.0.2], prefix: 24"
      })
  void aPoolIsStoredWithRangesAndReadAsWritten(String written, String expected) {
    for (String kind : List.of("InClusterIPPool", "GlobalInClusterIPPool")) {
      ObjectNode pool = object("v1alpha1", kind, written);
      ObjectNode stored = Conversion.toStorage(pool);

      assertThat(stored.get("spec")).isEqualTo(Shapes.value("{" + expected + "}"));
      assertThat(Conversion.shown(stored, ALPHA)).isEqualTo(pool);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "InClusterIPPool | subnet: 10.0.0.0 | subnet: must be in CIDR notation",
        "InClusterIPPool | subnet: 0.0.0.0/32 | subnet: results in an empty range",
        "InClusterIPPool | start: 10.0.0.5 | end: is missing",
        "InClusterIPPool | start: 10.0.0.5, end: '::ff:0:0' | end: results in an empty range",
        "InClusterIPPool | start: [a] | start: must be an IPv4 or IPv6 address",
        "InClusterIPPool | subnet: 10.0.0.0/24, addresses: a | addresses: must be a list",
        "InClusterIPPool | excludedAddresses: [10.0.0.1] | excludedAddresses: unknown field in v1alpha1; the field exists in v1alpha2",
        "IPAddressClaim | clusterName: a | clusterName: unknown field in v1alpha1; the field exists in v1beta2"
      })
  void aWrongValueIsRefusedByItsField(String kind, String spec, String error) {
    assertThatThrownBy(() -> Conversion.toStorage(object("v1alpha1", kind, spec)))
        .isInstanceOf(ConversionRefused.class)
        .hasMessageStartingWith("spec." + error);
  }

  @Test
  void anOlderClientNeitherBringsBackAReplacedSubnetNorDropsNewerFields() {
    ObjectNode stored =
        Conversion.toStorage(object("v1alpha1", "InClusterIPPool", "subnet: 10.0.0.0/24"));
    stored.set(
        "spec",
        Shapes.value("{addresses: [10.0.0.0/28], prefix: 24, excludedAddresses: [10.0.0.3]}"));

    ObjectNode read = Conversion.shown(stored, ALPHA);
    read.withArray("/spec/addresses").add("10.0.0.99");

    assertThat(Conversion.toStorage(read).get("spec"))
        .isEqualTo(
            Shapes.value(
                "{addresses: [10.0.0.0/28, 10.0.0.99], prefix: 24, excludedAddresses: [10.0.0.3]}"));
  }

  @Test
  void theLabelOfAClaimNamesItsCluster() {
    ObjectNode claim = object("v1alpha1", "IPAddressClaim", "poolRef: {name: p}");
    claim.withObject("/metadata/labels").put(LABEL, "a");

    assertThat(Conversion.toStorage(claim).at("/spec/clusterName").asText()).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({"a, , a", "a, a, a", ", b, b", "a, b, b", ", , ''"})
  void aClaimSurvivesAnOlderClient(String cluster, String label, String shown) {
    ObjectNode stored =
        object("v1beta2", "IPAddressClaim", "poolRef: {name: p}, clusterName: " + cluster);
    stored.set(
        "status",
        Shapes.value("{conditions: [{type: Ready, status: 'False', reason: PoolExhausted}]}"));
    if (cluster == null) {
      stored.withObject("/spec").remove("clusterName");
    }
    if (label != null) {
      stored.withObject("/metadata/labels").put(LABEL, label);
    }

    ObjectNode read = Conversion.shown(stored, ALPHA);

    assertThat(read.at("/metadata/labels").path(LABEL).asText()).isEqualTo(shown);
    assertThat(read.get("status").fieldNames()).toIterable().containsExactly("conditions");
    assertThat(read.at("/status/conditions/0/severity").asText()).isNotEmpty();
    assertThat(Conversion.toStorage(Conversion.to(stored, ALPHA))).isEqualTo(stored);
  }

  @Test
  void whatOneOlderVersionWroteIsReadInTheOther() {
    ObjectNode stored =
        Conversion.toStorage(
            object("v1beta1", "IPAddressClaim", "poolRef: {name: p}, clusterName: ''"));

    assertThat(Conversion.to(stored, ALPHA))
        .isEqualTo(object("v1alpha1", "IPAddressClaim", "poolRef: {name: p}"));
  }

  private static ObjectNode object(String version, String kind, String spec) {
    return ConversionTest.yaml(
        "{apiVersion: ipam.cluster.x-k8s.io/%s, kind: %s, metadata: {name: n}, spec: {%s}}"
            .formatted(version, kind, spec));
  }
}
