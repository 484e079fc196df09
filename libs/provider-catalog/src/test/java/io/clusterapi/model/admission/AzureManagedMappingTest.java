package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.AzureManagedRulesTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import io.clusterapi.model.infrastructure.azure.embedded.ResourceReference;
import io.clusterapi.model.infrastructure.azure.managed.ControlPlaneMapping;
import io.clusterapi.model.infrastructure.azure.managed.PoolMapping;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.SchemaSample;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each field of the deprecated kinds of AKS reaches a request to Azure, or is refused. */
class AzureManagedMappingTest {
  /** The controllers read or write these fields, as the provider's AzureManagedKindsTest shows. */
  private static final List<String> OF_CONTROLLERS =
      List.of(
          "spec.version",
          "spec.identityRef",
          "spec.subscriptionID",
          "spec.azureEnvironment",
          "spec.controlPlaneEndpoint",
          "spec.providerIDList");

  private static final String ID = "/subscriptions/s/resourceGroups/g/providers/p/t/";

  @ParameterizedTest
  @ValueSource(strings = {"ControlPlane", "MachinePool"})
  void everyFieldChangesARequestOrIsRefusedByName(String role) {
    ObjectNode full = SchemaSample.of(Objects.kind(with(role, "")), _ -> true).without("status");
    List<String> refused =
        Objects.refusals(full).stream()
            .filter(line -> line.contains("Forbidden: not supported"))
            .map(line -> line.substring(0, line.indexOf(':')))
            .toList();
    List<String> fields = leaves(full.get("spec"), "spec").toList();

    assertThat(fields).hasSizeGreaterThan(60);
    assertThat(fields)
        .filteredOn(field -> requests(changed(full, field)).equals(requests(full)))
        .containsExactlyElementsOf(
            fields.stream()
                .filter(field ->
                    ChangedPaths.isIn(refused, field) || ChangedPaths.isIn(OF_CONTROLLERS, field))
                .toList());
    Problems problems = new Problems();
    map(full).forEach(resource -> EmbeddedSchema.check(resource, true, problems));
    assertThat(problems.errors())
        .as("only the sample's texts are wrong")
        .allMatch(error -> error.type() == FieldError.Type.INVALID)
        .allMatch(
            error -> !Trees.at(full, error.path()).isMissingNode() && !error.path().equals("spec"));
  }

  @Test
  void aControlPlaneGetsTheFormsOfAzure() {
    List<EmbeddedResource> resources =
        map(
            Objects.create(
                    with(
                        "ControlPlane",
                        """
                        location: West Europe, resourceGroupName: Our_Group, virtualNetwork: {resourceGroup: our-group},
                        sshPublicKey: c3NoLXJzYSBBQUFBCg==, aadProfile: {managed: true, adminGroupObjectIDs: [ops]},
                        identity: {type: UserAssigned, userAssignedIdentityResourceID: @plane},
                        kubeletUserAssignedIdentity: @kubelet, loadBalancerProfile: {outboundIPs: [@out]},
                        addonProfiles: [{name: azurepolicy, enabled: true}]
                        """
                            .replace("@", ID)))
                .object());

    assertThat(resources).map(EmbeddedResource::toString).doesNotHaveDuplicates();
    assertThat(resources)
        .map(EmbeddedResource::azureName)
        .containsExactly("Our_Group", "our-group", "aks1", "aks1", "aks1");
    assertThat(resources.get(2).owner().orElseThrow().name()).isEqualTo(resources.get(1).name());
    assertThat(resources.get(4).document(ResourceReference::name))
        .isEqualTo(
            Yaml.tree(
                """
                location: westeurope
                sku: {name: Base, tier: Free}
                identity: {type: UserAssigned, userAssignedIdentities: {@plane: {}}}
                properties:
                  dnsPrefix: aks1
                  nodeResourceGroup: MC_Our_Group_aks1_WestEurope
                  enableRBAC: true
                  servicePrincipalProfile: {clientId: msi}
                  oidcIssuerProfile: {enabled: false}
                  aadProfile: {managed: true, enableAzureRBAC: true, adminGroupObjectIDs: [ops]}
                  identityProfile: {kubeletidentity: {resourceId: @kubelet}}
                  linuxProfile: {adminUsername: azureuser, ssh: {publicKeys: [{keyData: ssh-rsa AAAA}]}}
                  addonProfiles: {azurepolicy: {enabled: true}}
                  networkProfile:
                    networkPlugin: azure
                    loadBalancerSku: standard
                    loadBalancerProfile: {outboundIPs: {publicIPs: [{id: @out}]}}
                """
                    .replace("@", ID)));
  }

  @ParameterizedTest
  @CsvSource({"500m, 0.5", "-1, -1.0"})
  void aPoolGetsTheFormsOfAzure(String price, String dollars) {
    EmbeddedResource pool =
        map(Objects.create(
                    with(
                        "MachinePool",
                        """
                        mode: User, scaleSetPriority: Spot, spotMaxPrice: %s, scaling: {minSize: 0, maxSize: 4},
                        subnetName: batch, taints: [{key: a, value: '', effect: NoExecute}]
                        """
                            .formatted(price)))
                .object())
            .getFirst();

    assertThat(pool.document(ResourceReference::name).get("properties"))
        .isEqualTo(
            Yaml.tree(
                """
                {type: VirtualMachineScaleSets, mode: User, vmSize: Standard_D2s_v3, osType: Linux,
                 osDiskType: Managed, scaleDownMode: Delete, scaleSetPriority: Spot, spotMaxPrice: %s,
                 enableAutoScaling: true, minCount: 0, maxCount: 4, nodeTaints: ['a=:NoExecute'],
                 vnetSubnetID: /subscriptions/s/resourceGroups/g/providers/Microsoft.Network/virtualNetworks/aks1/subnets/batch}
                """
                    .formatted(dollars)));
  }

  private static List<EmbeddedResource> map(ObjectNode object) {
    return object.get("kind").asText().endsWith("Pool")
        ? List.of(PoolMapping.of(object, Objects.create(with("ControlPlane", "")).object()))
        : new ControlPlaneMapping(object).resources("shop");
  }

  private static List<String> requests(ObjectNode object) {
    return map(object).stream()
        .map(resource -> resource.azureName() + resource.document(ResourceReference::name))
        .toList();
  }

  private static Stream<String> leaves(JsonNode node, String path) {
    if (node.isArray()) {
      return leaves(node.get(0), path + ".0");
    }
    return node.isObject()
        ? node.propertyStream()
            .flatMap(field -> leaves(field.getValue(), path + "." + field.getKey()))
        : Stream.of(path);
  }

  private static ObjectNode changed(ObjectNode object, String field) {
    ObjectNode copy = object.deepCopy();
    JsonPointer place = JsonPointer.compile("/" + field.replace('.', '/'));
    JsonNode value = copy.at(place);
    String other = value.isBoolean() ? "false" : value.isNumber() ? "7" : "'7777'";
    JsonNode replacement = Yaml.tree("value: " + other).get("value");
    if (copy.at(place.head()) instanceof ArrayNode list) {
      list.set(0, replacement);
    } else {
      copy.withObject(place.head()).set(place.last().getMatchingProperty(), replacement);
    }
    return copy;
  }
}
