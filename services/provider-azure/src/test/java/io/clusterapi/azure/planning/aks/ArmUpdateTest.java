package io.clusterapi.azure.planning.aks;

import static io.clusterapi.azure.aks.AksFixture.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.aks.AksFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArmUpdateTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {id: /resourcegroups/A, more: 1} | {id: /resourceGroups/a} |
          {location: westeurope} | {location: West Europe} |
          {} | {a: [], b: {enabled: false}, mode: Disabled} |
          {at: "2030-01-01T00:00:00Z"} | {at: "2030-01-01T00:00:00.000Z"} |
          {noProxy: [b, c, a]} | {noProxy: [a, b]} |
          {addons: {azurePolicy: {x: 1}}} | {addons: {azurepolicy: {x: 1.0}}} |
          {ranges: [a, b]} | {ranges: [a]} | /ranges
          {tags: {a: X}} | {tags: {a: x, b: "false"}} | /tags/a /tags/b
          {userAssignedIdentities: {a: {}}} | {userAssignedIdentities: {b: {}}} | /userAssignedIdentities/b
          {enabled: true} | {enabled: false} | /enabled
          """)
  void onlyDeclaredValuesDifferAndAWriteEndsTheDifferences(
      String found, String wanted, String paths) {
    assertThat(String.join(" ", ArmDifferences.between(yaml(found), yaml(wanted))))
        .isEqualTo(paths == null ? "" : paths);
    assertThat(
            ArmDifferences.between(
                ArmDifferences.apply(yaml(found), yaml(wanted), List.of()), yaml(wanted)))
        .isEmpty();
  }

  @Test
  void declaredOutboundAddressesReplaceThoseOfAks() {
    String balancer = "properties: {networkProfile: {loadBalancerProfile: {%s}}}";
    ObjectNode found =
        yaml(balancer.formatted("managedOutboundIPs: {count: 1}, effectiveOutboundIPs: [{id: a}]"));
    ObjectNode wanted = yaml(balancer.formatted("outboundIPs: {publicIPs: [{id: b}]}"));
    assertThat(ArmUpdate.of(found, wanted, List.of())).isEqualTo(wanted);
  }

  @Test
  void anUpdateHasNeitherPoolsNorReadOnlyFieldsNorRemovedEntries() {
    ObjectNode found =
        yaml(
            "{id: x, properties: {fqdn: f, agentPoolProfiles: [{name: a}], theirs: 1, enableRBAC: true, noProxy: [a, b]}}");
    assertThat(
            ArmUpdate.of(
                found,
                yaml("properties: {noProxy: [a]}"),
                List.of("/properties/noProxy/b", "/properties/enableRBAC")))
        .isEqualTo(yaml("properties: {theirs: 1, noProxy: [a]}"));
  }

  @ParameterizedTest
  @CsvSource({"1.33.9, 1.33.9", "v1.34.2, 1.34.2", "1.34, 1.34.10", "1.35.1, 1.34.10", "1.34.3,"})
  void aStepIsAnOfferedVersionOfAtMostTheNextMinorVersion(String wanted, String step) {
    assertThat(
            UpgradePath.findStep(
                "1.33.3", wanted, List.of("1.33.9", "1.34.10", "1.34.2", "1.35.1")))
        .isEqualTo(Optional.ofNullable(step));
  }

  @ParameterizedTest
  @CsvSource({
    "1.33, 1.33.5, 1.33",
    "1.33.3, 1.33.5, 1.33.5",
    "1.33, 1.34.1, 1.34.1",
    "1.34.1, 1.33.5, 1.34.1"
  })
  void anotherWriteNeverLowersTheVersion(String requested, String running, String written) {
    assertThat(UpgradePath.keep(requested, running)).isEqualTo(written);
  }

  @Test
  void theSwitchedOffPartsOfAServiceMeshNeitherDifferNorLackAField() {
    String mesh = "properties: {serviceMeshProfile: {mode: %s}}";
    ObjectNode gateway =
        AksFixture.yaml(
            mesh.formatted("Istio, istio: {components: {ingressGateways: [{mode: Internal}]}}"));

    assertThat(
            ArmDifferences.between(
                AksFixture.yaml(mesh.formatted("Disabled")),
                AksFixture.yaml(mesh.formatted("Disabled, istio: {revisions: [one]}"))))
        .isEmpty();
    assertThat(ArmUpdate.of(gateway, gateway.objectNode(), List.of()).findValuesAsText("enabled"))
        .containsExactly("false");
  }
}
