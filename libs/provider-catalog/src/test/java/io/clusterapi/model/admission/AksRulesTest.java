package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import io.clusterapi.model.redaction.FieldRedaction;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A row edits a valid object. Its path begins with the index of an entry of spec.resources. */
class AksRulesTest {
  private static final String GROUP = "/subscriptions/s/resourceGroups/g";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
"""
Cluster | 1.kind | NatGateway | [1].kind: Forbidden: the kind NatGateway is not supported here: create the resource in Azure
Cluster | 1.kind | ManagedCluster | [1].kind: Forbidden: move the ManagedCluster into an AzureASOManagedControlPlane
Cluster | 1.kind | | [1].kind: Required value: choose from ResourceGroup, VirtualNetwork, VirtualNetworksSubnet
Cluster | 1.spec | [] | [1].spec: Invalid value: []: must be an object
Cluster | 1.metadata.name | | [1].metadata.name: Required
Cluster | 1.metadata.namespace | other | [1].metadata.namespace: Invalid value: "other"
Cluster | 0.status | {id: a} | [0].status: Forbidden
Cluster | 0.spec.location | "" | [0].spec.location: Required
Cluster | 0.spec.tags | {a/b: c} | [0].spec.tags: Invalid value: "a/b"
Cluster | 1.spec.owner.armId | /subscriptions/s/resourceGroups/g | must have either armId or a name
Cluster | 2.spec.owner | {armId: /subscriptions/s/resourceGroups/g} | must have the form /subscriptions/NAME/resourceGroups/NAME/providers/Microsoft.Network/virtualNetworks/NAME
Cluster | 2.spec.addressPrefix | 10.1.0.0 | [2].spec.addressPrefix: Invalid value: "10.1.0.0": must be a range
Cluster | 2.spec.addressPrefix | | [2].spec.addressPrefix: Required
Cluster | 2.spec.routeTable.reference | {kind: RouteTable, name: r} | refer to it by armId
Cluster | 1.metadata.annotations | {ASO/credential-from: mine} | all entries must use the same credential Secret
Cluster | 1.metadata.annotations | {ASO/reconcile-policy: skip} | set the same policy on the owner, spec.resources[0]
Cluster | 0.metadata.annotations | {ASO/reconcile-policy: Skip} | supported values: "manage", "skip", "detach-on-delete"
Cluster | 0.metadata.annotations | {ASO/reconcile-policy-if-exists: manage} | supported values: "skip"
Cluster | 0.metadata.annotations | {ASO/resource-id: a} | [0].metadata.annotations[serviceoperator.azure.com/resource-id]: Forbidden
ControlPlane | 0.apiVersion | containerservice.azure.com/v1api20240402preview | use containerservice.azure.com/v1api20240901
ControlPlane | 0.spec.networkProfile.podCIDR | 10.0.0.0/8 | unknown field "spec.resources[0].spec.networkProfile.podCIDR", did you mean "podCidr"?
ControlPlane | 0.spec.agentPoolProfiles | [{name: a}] | [0].spec.agentPoolProfiles: Forbidden: declare each pool as a MachinePool
ControlPlane | 0.spec.kubernetesVersion | 1.32.1 | [0].spec.kubernetesVersion: Invalid value: "1.32.1": conflicts with the control plane's spec.version, which is v1.33.3
ControlPlane | 0.spec.dnsPrefix | | [0].spec.dnsPrefix: Required
ControlPlane | 0.spec.identity.type | UserAssigned | [0].spec.identity.userAssignedIdentities: Required
ControlPlane | 0.spec.disableLocalAccounts | true | also set aadProfile.managed
ControlPlane | 0.spec.identityProfile.k.clientIdFromConfig | {name: a} | [0].spec.identityProfile[k].clientIdFromConfig: Forbidden
ControlPlane | 0.spec.servicePrincipalProfile | {clientId: msi, secret: {name: hunter2}} | [0].spec.servicePrincipalProfile.secret: Forbidden
ControlPlane | 0.spec.windowsProfile | {adminUsername: a, adminPassword: hunter2} | [0].spec.windowsProfile.adminPassword: Forbidden
ControlPlane | 0.spec.aadProfile.serverAppSecret | hunter2 | [0].spec.aadProfile.serverAppSecret: Forbidden
ControlPlane | 0.spec.httpProxyConfig.httpProxy | "http://me:hunter2@proxy.example" | without a user name or password
ControlPlane | 0.spec.operatorSpec.configMaps | {a: b} | read status.oidcIssuerURL
ControlPlane | 0.spec.operatorSpec.secretExpressions | [{name: a}] | [0].spec.operatorSpec.secretExpressions: Forbidden
ControlPlane | 0.spec.operatorSpec.secrets.adminCredentials | {name: shop-ca, key: tls.key} | reserved for certificates or credentials
ControlPlane | 0.spec.operatorSpec.secrets.userCredentials | {name: aso-credential, key: k} | reserved for certificates or credentials
ControlPlane | 0.spec.operatorSpec.secrets.userCredentials | {name: other/a, key: k} | userCredentials.name: Invalid value: "other/a"
ControlPlane | 0.spec.operatorSpec.secrets.userCredentials | {name: a, key: k, namespace: b} | unknown field
ControlPlane | 1.spec.owner.name | other | must refer by name to the ManagedCluster
ControlPlane | 1.spec.maintenanceWindow.startDate | "2030-02-30" | must be a date
ControlPlane | 1.spec.maintenanceWindow.schedule | {} | set exactly one of daily
MachinePool | 0.metadata.annotations | {ASO/credential-from: other/keys} | must be the name of a Secret in this namespace
MachinePool | 0.metadata.annotations | {ASO/reconcile-policy: detach-on-delete} | supported values: "manage"
MachinePool | 0.spec.azureName | | [0].metadata.name: Invalid value: "demo-general": must be a valid Azure name
MachinePool | 0.spec.availabilityZones | [1] | [0].spec.availabilityZones[0]: Invalid value: 1: must be a string
MachinePool | 0.spec.mode | system | [0].spec.mode: Unsupported value: "system"
MachinePool | 0.spec.count | 1001 | must be at most 1000
MachinePool | 0.spec.count | 0 | a System pool needs at least 1 node
MachinePool | 0.spec.maxCount | 3 | can only be set when enableAutoScaling is true
MachinePool | 0.spec.scaleSetPriority | Spot | for a Spot pool, set mode to User
MachinePool | 0.spec.osSKU | Windows2022 | must be a SKU of the operating system in osType
MachinePool | 0.spec.nodeTaints | [gpu] | must have the form key=value:effect
MachinePool | 0.spec.vnetSubnetReference | {name: nodes} | must have group network.azure.com and kind VirtualNetworksSubnet
""")
  void aMistakeGetsOneRefusalWithItsPath(String kind, String path, String value, String message) {
    assertThat(Objects.refusals(edit(valid(kind), path, value)))
        .singleElement()
        .asString()
        .contains("spec.resources[", message)
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "..", ".", "a/b", "a?x=1", "a#b", "a%2Fb", "a b", "ab\\n", "a\\\\b", "a;b", "a/../b"
      })
  void noNameCanChangeTheAddressOfARequest(String name) {
    for (String kind : List.of("Cluster", "ControlPlane", "MachinePool")) {
      for (int i = 0; i < entries(valid(kind)).size(); i++) {
        assertThat(Objects.refusals(edit(valid(kind), i + ".spec.azureName", '"' + name + '"')))
            .singleElement()
            .asString()
            .startsWith("spec.resources[" + i + "].spec.azureName");
      }
    }
    String id = "{armId: \"/subscriptions/s/resourceGroups/" + name + "\"}";
    assertThat(Objects.refusals(edit(valid("Cluster"), "1.spec.owner", id))).isNotEmpty();
    assertThat(Objects.refusals(edit(valid("MachinePool"), "0.spec.hostGroupReference", id)))
        .isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
Cluster | 0.spec.location | eastus | immutable, stored is "westeurope"
Cluster | 0.spec.location | WestEurope |
Cluster | 0.spec.azureName | demo |
Cluster | 0.metadata.name | other | ResourceGroup demo cannot be removed from the list, because that would delete the resource group
Cluster | 2.metadata.name | other |
ControlPlane | 0.spec.azureName | other | create a new cluster
ControlPlane | 0.spec.owner.name | other | [0].spec.owner: Invalid value
ControlPlane | 0.spec.apiServerAccessProfile.enablePrivateCluster | true | immutable, stored is nothing
ControlPlane | 0.spec.apiServerAccessProfile.enablePrivateCluster | false |
ControlPlane | 0.spec.sku.tier | Standard |
ControlPlane | 1.metadata.name | other | keep the previous name
MachinePool | 0.metadata.name | other | keep the previous name
MachinePool | 0.spec.vmSize | Standard_D4s_v3 | add a MachinePool with the new value
MachinePool | 0.spec.kubeletConfig.failSwapOn | false | immutable
MachinePool | 0.spec.availabilityZones | ["1"] | immutable
MachinePool | 0.spec.availabilityZones | ["2", "1"] |
MachinePool | 0.spec.osType | Linux |
MachinePool | 0.spec.osSKU | Ubuntu2404 |
MachinePool | 0.spec.workloadRuntime | WasmWasi |
MachinePool | 0.spec.spotMaxPrice | -1.0 |
""")
  void onlyChangesThatAzureCanMakeAreAdmitted(
      String kind, String path, String value, String message) {
    assertRefusal(Objects.refusals(valid(kind), edit(valid(kind), path, value)), message);
  }

  @ParameterizedTest
  @CsvSource({
    "v1.33.3, v1.33.3, v1.33.2, cannot downgrade",
    "v1.33.3, v1.33.3, v1.9, cannot downgrade",
    ", v1.33.3, v1.32.1, cannot downgrade",
    "v1.33.3, v1.33.3, latest, must be an AKS version",
    "v1.33.3, v1.33.3, v1.33,",
    "v1.99.0, v1.33.3, 1.33.3,",
    "v1.33.3, v1.35.0, v1.34.0,"
  })
  void aVersionDoesNotFallBelowTheRunningOne(
      String declared, String running, String next, String message) {
    ObjectNode old =
        Objects.with(
            Objects.with(valid("ControlPlane"), "spec.version", declared),
            "status.version",
            running);

    assertRefusal(Objects.refusals(old, Objects.with(old, "spec.version", next)), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ControlPlane", "MachinePool"})
  void theMainResourceIsThereExactlyOnce(String kind) {
    assertRefusal(
        Objects.refusals(Objects.with(valid(kind), "spec", null)), "found no ManagedCluster");

    ObjectNode twice =
        edit(edit(valid(kind), "0.metadata.name", "second"), "0.spec.azureName", "second");
    entries(twice).add(entries(valid(kind)).get(0));
    assertRefusal(Objects.refusals(twice), "found a second ManagedCluster");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          networkMode | bridge | transparent | AKS cannot change
          ipFamilies | [IPv4] | [IPv4, IPv6] | AKS cannot change
          ipFamilies | [IPv6, IPv4] | [IPv4, IPv6] |
          serviceCidrs | [10.0.0.0/16] | [10.1.0.0/16] | AKS cannot change
          serviceCidrs | [10.0.0.0/16] | [10.0.0.0/16, "fd00::/108"] |
          """)
  void aNetworkSettingMayBeDeclaredLaterButNotChanged(
      String field, String first, String second, String message) {
    String path = "0.spec.networkProfile." + field;
    ObjectNode declared = edit(valid("ControlPlane"), path, first);

    assertRefusal(Objects.update(valid("ControlPlane"), declared).warnings(), "AKS cannot change");
    assertRefusal(Objects.refusals(declared, edit(valid("ControlPlane"), path, second)), message);
  }

  @Test
  void listsAreBoundedAndHaveNoDuplicates() {
    ObjectNode cluster = valid("Cluster");
    entries(cluster).add(entries(valid("Cluster")).get(2));
    assertRefusal(Objects.refusals(cluster), "spec.resources[2] has the same name");
    edit(edit(cluster, "3.metadata.name", "other"), "3.spec.azureName", "NODES");
    assertRefusal(Objects.refusals(cluster), "spec.resources[3].spec.azureName");

    entries(cluster).addAll(Collections.nCopies(61, TextNode.valueOf("a")));
    assertRefusal(Objects.refusals(cluster), "at most 64");
    assertRefusal(
        Objects.refusals(
            edit(
                valid("MachinePool"),
                "0.spec.availabilityZones",
                Collections.nCopies(257, "a").toString())),
        "at most 256");
  }

  @Test
  void anExistingNetworkNeedsOnlyItsPlace() {
    ObjectNode cluster = edit(valid("Cluster"), "1.spec", "{owner: {armId: " + GROUP + "}}");

    assertThat(
            Objects.refusals(
                edit(cluster, "1.metadata.annotations", "{ASO/reconcile-policy: skip}")))
        .isEmpty();
  }

  @Test
  void aTemplateMayLackFieldsAndHoldPlaceholdersButNoUnknownField() {
    String list = "spec.template.spec.resources";
    String entry = "[{kind: ManagedClustersAgentPool, spec: {%s: set-by-a-patch}}]";
    ObjectNode template = valid("MachinePoolTemplate");

    assertRefusal(
        Objects.create(Objects.with(template, list, entry.formatted("azureName"))).warnings(),
        "only if a ClusterClass patch replaces");
    assertRefusal(
        Objects.refusals(Objects.with(template, list, entry.formatted("size"))),
        list + "[0].spec.size");
  }

  @Test
  void upgradesOutsideOurWindowsGetOneWarning() {
    ObjectNode plane = valid("ControlPlane");
    assertThat(Objects.create(plane).warnings()).isEmpty();

    entries(edit(plane, "0.spec.autoUpgradeProfile.upgradeChannel", "rapid")).remove(1);
    assertThat(Objects.create(plane).warnings())
        .hasSize(2)
        .allMatch(text -> text.contains("ignoring any MaintenanceWindow"));
    assertThat(Objects.update(plane, Objects.with(plane, "spec.version", "v1.34.0")).warnings())
        .isEmpty();
  }

  @Test
  void onlyNamesAndChoicesLeaveTheService() {
    ObjectNode plane = edit(valid("ControlPlane"), "0.spec.addonProfiles.a.config.name", "hunter2");
    edit(edit(plane, "0.metadata.annotations.note", "hunter2"), "0.spec.tags.note", "hunter2");

    assertThat(FieldRedaction.redact(plane).toString())
        .contains("aksManagedNodeOSUpgradeSchedule")
        .doesNotContain("hunter2");
  }

  /**
   * Puts each type of value into each field of the tables. Admission may refuse, and never fails.
   */
  @ParameterizedTest
  @ValueSource(strings = {"null", "a", "7", "{}", "[null]", "[{a: []}]", "{a: null, b: 1}"})
  void anyValueIsRefusedOrTranslated(String value) {
    for (String kind : List.of("Cluster", "ControlPlane", "MachinePool")) {
      ObjectNode valid = valid(kind);
      assertThat(Objects.refusals(Objects.with(valid, "spec.resources", "[" + value + "]")))
          .isNotEmpty();
      List<EmbeddedResource> resources = EmbeddedResource.listOf(entries(valid), "");
      for (int i = 0; i < resources.size(); i++) {
        for (String path :
            paths("" + i, EmbeddedSchema.of(resources.get(i).kind()).document()).toList()) {
          ObjectNode edited = edit(valid.deepCopy(), path, value);
          if (Objects.refusals(valid, edited).isEmpty()) {
            assertThat(
                    EmbeddedResource.listOf(entries(edited), "")
                        .get(i)
                        .document(_ -> GROUP)
                        .toString())
                .as(path)
                .doesNotContain("null");
          }
        }
      }
    }
  }

  private static Stream<String> paths(String parent, JsonNode schema) {
    return schema
        .path("properties")
        .propertyStream()
        .flatMap(field -> {
          String path = parent + "." + field.getKey();
          return Stream.concat(Stream.of(path), paths(path, field.getValue()));
        });
  }

  private static void assertRefusal(List<String> refusals, String message) {
    if (message == null) {
      assertThat(refusals).isEmpty();
    } else {
      assertThat(refusals).singleElement().asString().contains(message);
    }
  }

  private static ObjectNode valid(String kind) {
    return Objects.valid("AzureASOManaged" + kind);
  }

  private static ArrayNode entries(ObjectNode object) {
    return object.withArray("/spec/resources");
  }

  private static ObjectNode edit(ObjectNode object, String path, String yaml) {
    int index = path.charAt(0) - '0';
    String value = yaml == null ? null : yaml.replace("ASO/", EmbeddedResource.ANNOTATIONS);
    entries(object)
        .set(
            index, Objects.with((ObjectNode) entries(object).get(index), path.substring(2), value));
    return object;
  }
}
