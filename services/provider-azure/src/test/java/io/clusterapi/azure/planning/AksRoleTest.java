package io.clusterapi.azure.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.infrastructure.azure.descriptor.AzureDescriptor;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AksRoleTest {
  private static final ProviderPolicy POLICY = new AzureDescriptor().policy().orElseThrow();
  private static final String PLANE = "{kind: AzureASOManagedControlPlane}";

  private static JsonNode role(String... objects) throws IOException {
    List<JsonNode> all =
        new YAMLMapper().readTree(List.of(objects).toString()).valueStream().toList();
    return Mapper.json().readTree(POLICY.write(POLICY.featuresOf(all), all));
  }

  @Test
  void onlyFilesWithNothingButAksLoseTheRightsOnMachines() throws IOException {
    String machines = "virtualMachines/write";
    assertThat(role(PLANE).toString())
        .contains("agentPools/write")
        .doesNotContain(machines, "virtualNetworks/write", "join/action", "DataActions");
    assertThat(role(PLANE, "{kind: AzureCluster}").toString())
        .contains(machines, "agentPools/write");
    assertThat(role().toString()).contains(machines).doesNotContain("ContainerService");
  }

  @Test
  void aClassThatPatchesTheIdentityOfAnAksClusterMayAssignNoRoles() throws IOException {
    String patches =
        "{kind: ClusterClass, spec: {patches: [{definitions: [{jsonPatches: [{path: /spec,"
            + " valueFrom: {template: 'identity: {type: SystemAssigned}'}}]}]}]}}";
    assertThat(role(patches, "{kind: AzureASOManagedControlPlaneTemplate}")).isEqualTo(role(PLANE));
    assertThat(role(patches, "{kind: AzureClusterTemplate}").toString())
        .contains("roleAssignments/write");
  }

  @Test
  void withoutLocalAccountsTheWildcardIsOnlyADataAction() throws IOException {
    JsonNode role =
        role(
            "{kind: AzureManagedControlPlane, spec: {disableLocalAccounts: true, subscriptionID: s}}");
    assertThat(role.path("DataActions"))
        .map(JsonNode::asText)
        .containsExactly("Microsoft.ContainerService/managedClusters/*");
    assertThat(POLICY.defaultFeatures()).contains("aks").doesNotContain("aks-entra");
    assertThat(role.path("Actions").toString()).doesNotContain("*");
    assertThat(role.at("/AssignableScopes/0").asText()).isEqualTo("/subscriptions/s");
  }
}
