package io.clusterapi.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.ResourceReference;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmbeddedResourceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
ResourceGroup | {azureName: a, location: b, tags: {c: ""}} | {location: b, tags: {c: ""}}
VirtualNetwork | {owner: {name: a}, ddosProtectionPlan: {reference: {armId: /d}}} | {properties: {ddosProtectionPlan: {id: /d}}}
VirtualNetworksSubnet | {delegations: [{name: a, serviceName: b}]} | {properties: {delegations: [{name: a, properties: {serviceName: b}}]}}
VirtualNetworksSubnet | {addressPrefix: "", routeTable: {reference: {armId: ""}}, natGateway: null} | {properties: {}}
ManagedCluster | {identity: {userAssignedIdentities: [{reference: {armId: /i}}]}} | {identity: {userAssignedIdentities: {/i: {}}}, properties: {}}
ManagedCluster | {identityProfile: {k: {resourceReference: {armId: /i}}}} | {properties: {identityProfile: {k: {resourceId: /i}}}}
ManagedCluster | {sku: {tier: Free}, operatorSpec: {}, agentPoolProfiles: [a], odd: 1} | {sku: {tier: Free}, properties: {}}
ManagedClustersAgentPool | {tags: {a: b}, nodeTaints: [], enableFIPS: false} | {properties: {tags: {a: b}, nodeTaints: [], enableFIPS: false}}
ManagedClustersAgentPool | {vnetSubnetReference: {name: nodes}} | {properties: {vnetSubnetID: /SUBNET/nodes}}
MaintenanceConfiguration | {timeInWeek: [{hourSlots: [5]}]} | {properties: {timeInWeek: [{hourSlots: [5]}]}}
""")
  void eachFieldGoesToItsPlaceInArm(String kind, String spec, String document) {
    JsonNode translated =
        read(kind, spec).document(named -> "/" + named.kind().orElseThrow() + "/" + named.name());

    assertThat(translated).isEqualTo(Yaml.tree(document));
  }

  @Test
  void referencesKnowTheirFields() {
    EmbeddedResource pool =
        read(
            "ManagedClustersAgentPool",
            "{owner: {name: shop}, networkProfile: {applicationSecurityGroupsReferences: [{armId: /a}]}}");

    assertThat(pool.owner())
        .contains(
            new ResourceReference(
                "spec.resources[0].spec.owner",
                Optional.of(EmbeddedKind.MANAGED_CLUSTER),
                "shop",
                ""));
    assertThat(pool.references())
        .extracting(ResourceReference::field)
        .containsExactly(
            "spec.resources[0].spec.networkProfile.applicationSecurityGroupsReferences[0]");
    assertThat(pool.azureName()).isEqualTo("one");
  }

  private static EmbeddedResource read(String kind, String spec) {
    return EmbeddedResource.listOf(
            List.of(Yaml.tree("{kind: %s, metadata: {name: one}, spec: %s}".formatted(kind, spec))))
        .getFirst();
  }
}
