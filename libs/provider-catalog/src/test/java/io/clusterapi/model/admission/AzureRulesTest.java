package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.valid;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Azure kinds. */
class AzureRulesTest {

  @Test
  void aClusterIsCompletedAsUpstreamDoes() {
    ObjectNode admitted = create(valid("AzureCluster")).object();

    assertThat(admitted.at("/spec/resourceGroup").asText()).isEqualTo("c1");
    assertThat(admitted.at("/spec/azureEnvironment").asText()).isEqualTo("AzurePublicCloud");
    assertThat(admitted.at("/spec/controlPlaneEnabled").asBoolean()).isTrue();
    assertThat(admitted.at("/spec/networkSpec/vnet").toString())
        .isEqualTo(
            "{\"resourceGroup\":\"c1\",\"name\":\"c1-vnet\",\"cidrBlocks\":[\"10.0.0.0/8\"]}");
    assertThat(admitted.at("/spec/networkSpec/subnets/0").toString())
        .isEqualTo(
            "{\"role\":\"control-plane\",\"name\":\"c1-controlplane-subnet\","
                + "\"cidrBlocks\":[\"10.0.0.0/16\"],"
                + "\"securityGroup\":{\"name\":\"c1-controlplane-nsg\"}}");
    assertThat(admitted.at("/spec/networkSpec/subnets/1").toString())
        .isEqualTo(
            "{\"role\":\"node\",\"name\":\"c1-node-subnet\",\"cidrBlocks\":[\"10.1.0.0/16\"],"
                + "\"securityGroup\":{\"name\":\"c1-node-nsg\"},"
                + "\"routeTable\":{\"name\":\"c1-node-routetable\"},"
                + "\"natGateway\":{\"name\":\"c1-node-natgw-1\","
                + "\"ip\":{\"name\":\"pip-c1-node-natgw-1\"}}}");
    assertThat(admitted.at("/spec/networkSpec/apiServerLB"))
        .isEqualTo(
            Yaml.tree(
                "{name: c1-public-lb, type: Public, sku: Standard, idleTimeoutInMinutes: 4,"
                    + " backendPool: {name: c1-public-lb-backendPool}, frontendIPs: [{name:"
                    + " c1-public-lb-frontEnd, publicIP: {name: pip-c1-apiserver}}]}"));
  }

  @Test
  void anInternalApiServerHasAnAddressOfItsSubnet() {
    ObjectNode admitted =
        create(with("AzureCluster", "spec.networkSpec.apiServerLB", "{type: Internal}")).object();

    assertThat(admitted.at("/spec/networkSpec/apiServerLB/name").asText())
        .isEqualTo("c1-internal-lb");
    assertThat(admitted.at("/spec/networkSpec/apiServerLB/frontendIPs/0/privateIP").asText())
        .isEqualTo("10.0.0.100");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resourceGroup | other",
        "subscriptionID | other",
        "location | northeurope",
        "azureEnvironment | AzureChinaCloud",
        "networkSpec.vnet.name | other",
        "networkSpec.vnet.cidrBlocks | [10.0.0.0/7]",
        "networkSpec.apiServerLB.name | other",
        "networkSpec.apiServerLB.idleTimeoutInMinutes | 5",
        "controlPlaneEndpoint.host | other",
        "controlPlaneEndpoint.port | 443"
      })
  void whatAClusterWasBuiltWithStays(String field, String value) {
    ObjectNode stored = with("AzureCluster", "spec.controlPlaneEndpoint", "{host: h, port: 6443}");
    ObjectNode admitted = create(stored).object();

    assertThat(refusals(stored, with(admitted, "spec." + field, value)))
        .singleElement()
        .asString()
        .startsWith("spec." + field + ": Invalid value: ")
        .contains("field is immutable, stored is ");
  }

  @Test
  void aClusterCanGetItsEndpointAndFurtherSubnetsLater() {
    ObjectNode stored = valid("AzureCluster");
    ObjectNode later =
        with(create(stored).object(), "spec.controlPlaneEndpoint", "{host: h, port: 6443}");

    assertThat(refusals(stored, later)).isEmpty();
    assertThat(refusals(with(stored, "spec.controlPlaneEndpoint", "{host: '', port: 0}"), later))
        .isEmpty();
  }

  @Test
  void subnetsWithIpv6GetALoadBalancerInPlaceOfANatGateway() {
    String network =
        "{vnet: {cidrBlocks: [10.0.0.0/8, 'fd00::/56']}, subnets: ["
            + "{name: c, role: control-plane, cidrBlocks: [10.0.0.0/16, 'fd00::/64']},"
            + "{name: n, role: node, cidrBlocks: [10.1.0.0/16, 'fd00:0:0:1::/64']}]}";
    ObjectNode admitted = create(with("AzureCluster", "spec.networkSpec", network)).object();

    assertThat(admitted.at("/spec/networkSpec/subnets/1").has("natGateway")).isFalse();
    assertThat(admitted.at("/spec/networkSpec/subnets/0/routeTable/name").asText())
        .isEqualTo("c1-node-routetable");
    assertThat(admitted.at("/spec/networkSpec/nodeOutboundLB"))
        .isEqualTo(
            Yaml.tree(
                "{name: c1, type: Public, sku: Standard, idleTimeoutInMinutes: 4,"
                    + " frontendIPsCount: 1, backendPool: {name: c1-outboundBackendPool},"
                    + " frontendIPs: [{name: c1-frontEnd, publicIP: {name: pip-c1-node-outbound}}]}"));
  }

  @Test
  void anOutboundLoadBalancerCanBeAddedAndGrowButNotShrink() {
    String path = "spec.networkSpec.nodeOutboundLB";
    ObjectNode one = create(with("AzureCluster", path, "{}")).object();
    ObjectNode two = create(with(one.deepCopy(), path + ".frontendIPsCount", "2")).object();

    assertThat(refusals(valid("AzureCluster"), one)).isEmpty();
    assertThat(refusals(one, two)).isEmpty();
    assertThat(two.at("/spec/networkSpec/nodeOutboundLB/frontendIPs").findValues("publicIP"))
        .extracting(address -> address.path("name").asText())
        .containsExactly("pip-c1-node-outbound", "pip-c1-node-outbound-2");
    assertThat(refusals(two, one)).singleElement().asString().contains("c1-frontEnd-2");
    assertThat(refusals(one, valid("AzureCluster")))
        .singleElement()
        .asString()
        .contains("cannot be removed");
  }

  @Test
  void aTemplateForWindowsNeedsAnnotationsThatHaveAnImage() {
    ObjectNode template =
        with("AzureMachineTemplate", "spec.template.spec.osDisk.osType", "Windows");
    String path = "spec.template.metadata.annotations";
    ObjectNode wrong = with(template, path, "{runtime: docker, windowsServerVersion: '2022'}");

    assertThat(refusals(wrong))
        .map(line -> line.substring(0, line.indexOf(':')))
        .containsExactly(path + ".runtime", path + ".windowsServerVersion");
    assertThat(create(with(wrong, "spec.template.spec.image", "{id: own}")).warnings()).isEmpty();
    assertThat(
            create(with(template, "metadata.annotations", "{windowsServerVersion: windows-2025}"))
                .warnings())
        .singleElement()
        .asString()
        .endsWith("move the annotation to " + path);
    assertThat(create(with(template, "spec.template.spec.sshPublicKey", "c3NoLXJzYSBB")).warnings())
        .singleElement()
        .asString()
        .contains("sshPublicKey has no effect on Windows");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AzureCluster | controlPlaneEnabled | false",
        "AzureCluster | subscriptionID | \"\"",
        "AzureCluster | bastionSpec.azureBastion.subnet.routeTable | {name: r}",
        "AzureClusterTemplate | template.spec.controlPlaneEnabled | false",
        "AzureClusterTemplate | template.spec.networkSpec.subnets | [{name: s, role: cluster, privateEndpoints: [{name: p}]}]",
        "AzureMachine | virtualMachineScaleSetID | set",
        "AzureMachineTemplate | template.spec.vmExtensions | [{name: a, publisher: p, version: v}]"
      })
  void anUnsupportedValueIsRefusedAtOnceUnlessAnEarlierReleaseStoredIt(
      String kind, String field, String value) {
    ObjectNode object = with(with(kind, "metadata.namespace", "team"), "spec." + field, value);
    assertThat(refusals(object)).anyMatch(line -> line.startsWith("spec." + field));

    ObjectNode stored = object.deepCopy();
    Admission.applyDefaults(Objects.kind(object), stored, Optional.empty());
    ObjectNode labelled =
        Objects.update(stored, with(stored, "metadata.labels", "{a: b}")).object();
    assertThat(labelled.at("/metadata/labels/a").asText()).isEqualTo("b");
  }

  @ParameterizedTest
  @CsvSource({"apiServerLB", "controlPlaneOutboundLB", "nodeOutboundLB"})
  void privateLinksAreRejectedByName(String balancer) {
    String path = "spec.networkSpec." + balancer + ".privateLinks";

    assertThat(refusals(with("AzureCluster", path, "[{name: link}]")))
        .singleElement()
        .asString()
        .contains(path, "not supported");
  }

  @Test
  void aSubnetWithoutIpv4IsRefused() {
    String network =
        "{vnet: {cidrBlocks: [10.0.0.0/8, 'fd00::/56']},"
            + " subnets: [{name: s, role: cluster, cidrBlocks: ['fd00::/64']}]}";
    assertThat(refusals(with("AzureCluster", "spec.networkSpec", network)))
        .anyMatch(line -> line.contains("a subnet without IPv4 is not supported"));
  }

  @Test
  void aSubnetWithMachinesIsNeitherMovedNorRemoved() {
    ObjectNode stored = valid("AzureCluster");
    String moved =
        "[{name: c1-controlplane-subnet, role: control-plane, cidrBlocks: [10.9.0.0/16]},"
            + "{name: other, role: node}]";

    assertThat(refusals(stored, with(stored, "spec.networkSpec.subnets", moved)))
        .anyMatch(line -> line.startsWith("spec.networkSpec.subnets[0].cidrBlocks: Invalid value"))
        .contains(
            "spec.networkSpec.subnets: Forbidden: the subnet c1-node-subnet cannot be removed or renamed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spec.identityRef | {} | spec.identityRef: Required value",
        "spec.resourceGroup | 'a b' | spec.resourceGroup: Invalid value",
        "spec.additionalTags | {a/b: c} | spec.additionalTags: Invalid value",
        "spec.networkSpec.vnet | {cidrBlocks: [10.0.0.0]} | spec.networkSpec.vnet.cidrBlocks[0]: Invalid value",
        "spec.networkSpec.vnet | {cidrBlocks: [10.0.0.0/16]} | spec.networkSpec.subnets[1].cidrBlocks[0]: Invalid value",
        "spec.networkSpec.apiServerLB | {sku: Basic} | spec.networkSpec.apiServerLB.sku: Invalid value",
        "spec.networkSpec.apiServerLB | {idleTimeoutInMinutes: 3} | spec.networkSpec.apiServerLB.idleTimeoutInMinutes: Invalid value",
        "spec.networkSpec.apiServerLB | {frontendIPs: [{name: a, privateIP: 10.0.0.9}]} | spec.networkSpec.apiServerLB.frontendIPs: Invalid value",
        "spec.networkSpec.apiServerLB | {frontendIPs: [{name: a}, {name: b, privateIP: 10.1.0.9}]} | spec.networkSpec.apiServerLB.frontendIPs[1].privateIP: Invalid value",
        "spec.networkSpec.apiServerLB | {type: Internal, frontendIPs: [{name: a}]} | spec.networkSpec.apiServerLB.frontendIPs: Invalid value",
        "spec.networkSpec.nodeOutboundLB | {name: c1-public-lb} | spec.networkSpec.nodeOutboundLB.name: Invalid value",
        "spec.networkSpec.nodeOutboundLB | {frontendIPs: [{name: a}]} | spec.networkSpec.nodeOutboundLB.frontendIPs[0].publicIP.name: Required value",
        "spec.networkSpec.subnets | [{name: n, role: all, cidrBlocks: [10.0.0.0/16, 'fd00::/64']}] | spec.networkSpec.subnets[0].cidrBlocks[1]: Invalid value: \"fd00::/64\": must be within",
        "spec.networkSpec.subnets | [{name: n, role: all, cidrBlocks: [10.0.0.0/16, 'fd00::/60']}] | spec.networkSpec.subnets[0].cidrBlocks[1]: Invalid value: \"fd00::/60\": an IPv6 range",
        "spec.networkSpec.vnet | {peerings: [{remoteVnetName: hub}, {remoteVnetName: Hub, resourceGroup: g}]} | spec.networkSpec.vnet.peerings[1].remoteVnetName: Invalid value",
        "spec.networkSpec.vnet | {peerings: [{remoteVnetName: a/b}]} | spec.networkSpec.vnet.peerings[0].remoteVnetName: Invalid value",
        "spec.bastionSpec | {azureBastion: {enableTunneling: true}} | spec.bastionSpec.azureBastion.enableTunneling: Invalid value",
        "spec.bastionSpec | {azureBastion: {subnet: {name: other}}} | spec.bastionSpec.azureBastion.subnet.name: Invalid value",
        "spec.bastionSpec | {azureBastion: {subnet: {cidrBlocks: [10.9.0.0/28]}}} | spec.bastionSpec.azureBastion.subnet.cidrBlocks: Invalid value",
        "spec.networkSpec.nodeOutboundLB | {frontendIPsCount: 17} | spec.networkSpec.nodeOutboundLB.frontendIPsCount: Invalid value",
        "spec.networkSpec.controlPlaneOutboundLB | {} | spec.networkSpec.controlPlaneOutboundLB: Forbidden",
        "spec.networkSpec.privateDNSZoneName | a.io | spec.networkSpec.privateDNSZoneName: Forbidden",
        "spec.armEndpoint | https://a | spec.armEndpoint: Forbidden",
        "metadata.name | A.b | metadata.name: Invalid value"
      })
  void whatAzureWouldRefuseIsRefusedWithItsField(String path, String value, String refusal) {
    assertThat(refusals(with("AzureCluster", path, value)))
        .anyMatch(line -> line.startsWith(refusal));
  }

  @Test
  void aMachineIsCompletedAsUpstreamDoes() {
    ObjectNode admitted =
        create(
                with(
                    "AzureMachine",
                    "spec.dataDisks",
                    "[{nameSuffix: a, diskSizeGB: 1}, {nameSuffix: b, diskSizeGB: 1, lun: 0}]"))
            .object();

    assertThat(admitted.at("/spec/identity").asText()).isEqualTo("None");
    assertThat(admitted.at("/spec/osDisk/cachingType").asText()).isEqualTo("None");
    assertThat(admitted.at("/spec/dataDisks/0/lun").asInt()).isEqualTo(1);
    assertThat(admitted.at("/spec/dataDisks/0/cachingType").asText()).isEqualTo("ReadWrite");
    assertThat(admitted.at("/spec/diagnostics/boot/storageAccountType").asText())
        .isEqualTo("Managed");
    assertThat(admitted.at("/spec/networkInterfaces").toString())
        .isEqualTo("[{\"privateIPConfigs\":1}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dataDisks | [{nameSuffix: a, diskSizeGB: 1, lun: 64}] | dataDisks[0].lun: Invalid value",
        "dataDisks | [{nameSuffix: a, diskSizeGB: 1, lun: 1}, {nameSuffix: b, diskSizeGB: 1, lun: 1}] | dataDisks[1].lun: Invalid value",
        "identity | UserAssigned | userAssignedIdentities: Required value",
        "systemAssignedIdentityRole | {name: n} | systemAssignedIdentityRole: Forbidden",
        "image | {} | image: Invalid value",
        "image | {computeGallery: {gallery: g, name: n, version: v, subscriptionID: s}} | image.computeGallery: Required value",
        "osDisk | {osType: Plan9} | osDisk.osType: Invalid value",
        "sshPublicKey | no | sshPublicKey: Invalid value",
        "spotVMOptions | {maxPrice: 50%} | spotVMOptions.maxPrice: Invalid value: \"50%\": must be a quantity",
        "networkInterfaces | [{privateIPConfigs: 0}] | networkInterfaces[0].privateIPConfigs: Invalid value"
      })
  void aMachineThatCouldNotBeIsRefusedWithItsField(String field, String value, String refusal) {
    assertThat(refusals(with("AzureMachine", "spec." + field, value)))
        .anyMatch(line -> line.startsWith("spec." + refusal));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "name | 8e5f",
        "scope | demo",
        "scope | /subscriptions/s/../t",
        "scope | \"/subscriptions/s?api-version=1\"",
        "definitionID | Contributor"
      })
  void aMalformedRoleIsRefusedWithItsField(String field, String value) {
    for (String kind : new String[] {"AzureMachine", "AzureMachinePool"}) {
      String path = "spec.systemAssignedIdentityRole." + field;
      assertThat(refusals(with(with(kind, "spec.identity", "SystemAssigned"), path, value)))
          .singleElement()
          .asString()
          .startsWith(path + ": Invalid value");
    }
  }

  @Test
  void aMachineIsImmutableButGetsItsProviderId() {
    ObjectNode stored = valid("AzureMachine");

    assertThat(refusals(stored, with(stored, "spec.osDisk.diskSizeGB", "256")))
        .singleElement()
        .asString()
        .contains("field is immutable");
    assertThat(refusals(stored, with(stored, "spec.providerID", "azure:///x"))).isEmpty();
  }

  @Test
  void aTemplateIsImmutableAndHasNoProviderId() {
    ObjectNode stored = valid("AzureMachineTemplate");

    assertThat(refusals(stored, with(stored, "spec.template.spec.vmSize", "other")))
        .singleElement()
        .asString()
        .contains("templates are immutable");
    assertThat(refusals(with(stored, "spec.template.spec.providerID", "azure:///x")))
        .singleElement()
        .asString()
        .startsWith("spec.template.spec.providerID: Forbidden");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{type: ServicePrincipal, tenantID: t, clientID: c} | spec.clientSecret.name: Required value",
        "{type: ServicePrincipalCertificate, tenantID: t, clientID: c} | spec.certPath: Required value",
        "{type: WorkloadIdentity, tenantID: t} | spec.clientID: Required value",
        "{type: WorkloadIdentity, tenantID: t, clientID: c, clientSecret: {name: s}} | spec.clientSecret: Forbidden",
        "{type: UserAssignedIdentityCredential, tenantID: t} | spec.type: Forbidden"
      })
  void credentialsHaveWhatTheirKindNeeds(String spec, String refusal) {
    assertThat(refusals(with("AzureClusterIdentity", "spec", spec)))
        .anyMatch(line -> line.startsWith(refusal));
  }

  @Test
  void onlyItsOwnerOpensAnIdentityToAllNamespaces() {
    ObjectNode file = with("AzureClusterIdentity", "spec.allowedNamespaces", "{}");
    ObjectNode listed = with("AzureClusterIdentity", "spec.allowedNamespaces", "{list: [a]}");
    ObjectNode created = create(file).object();
    ObjectNode edited = file.deepCopy();
    edited.withObject("/spec").put("clientID", "other");

    assertThat(create(file).warnings()).singleElement().asString().contains("all namespaces");
    assertThat(consentAfter(created, file)).as("replaced by its file").isEqualTo("true");
    assertThat(consentAfter(listed, file)).as("widened").isEqualTo("true");
    assertThat(consentAfter(file, file)).as("stored by an earlier release").isEmpty();
    assertThat(consentAfter(file, edited)).isEmpty();
    assertThat(consentAfter(file, created)).as("annotated").isEqualTo("true");

    edited.withObject("/metadata/annotations").put(AzureClusterIdentity.ALL_NAMESPACES, "false");
    assertThat(consentAfter(edited, file)).isEqualTo("false");
    edited.withObject("/metadata/annotations").put(AzureClusterIdentity.ALL_NAMESPACES, "yes");
    assertThat(refusals(edited)).singleElement().asString().contains("true or false");
  }

  private static String consentAfter(ObjectNode stored, ObjectNode sent) {
    return Admission.admit(
            Kinds.of(AzureClusterIdentity.class), sent, Optional.of(stored), FieldValidation.STRICT)
        .object()
        .at("/metadata/annotations")
        .path(AzureClusterIdentity.ALL_NAMESPACES)
        .asText();
  }

  @ParameterizedTest
  @CsvSource({"node, c1-controlplane-subnet", "control-plane, c1-node-subnet"})
  void aRoleWithoutASubnetGetsTheDefaultSubnet(String role, String added) {
    String subnets = "[{name: own, role: %s}]".formatted(role);

    assertThat(
            create(with("AzureCluster", "spec.networkSpec.subnets", subnets))
                .object()
                .at("/spec/networkSpec/subnets/1/name")
                .asText())
        .isEqualTo(added);
    assertThat(
            refusals(
                with("AzureClusterTemplate", "spec.template.spec.networkSpec.subnets", subnets)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', 10.1.0.100", "10.4.4.128/25, 10.4.4.228", "10.4.4.32/28, 10.4.4.46"})
  void theDefaultPrivateAddressFollowsTheSubnet(String range, String address) {
    String network =
        "{apiServerLB: {type: Internal}, subnets: [{name: s, role: cluster, cidrBlocks: [%s]}]}"
            .formatted(range);

    assertThat(
            create(with("AzureCluster", "spec.networkSpec", network))
                .object()
                .findValuesAsText("privateIP"))
        .containsExactly(address);
  }

  /** A gateway that nobody makes would keep the nodes out of the outbound load balancer. */
  @Test
  void anExistingSubnetGetsNoDefaultGateway() {
    String network = "{vnet: {name: campus}, subnets: [{name: s, role: cluster%s}]}";
    ObjectNode existing = with("AzureCluster", "spec.networkSpec", network.formatted(", id: s"));
    ObjectNode stored = create(with(existing, "spec.networkSpec", network.formatted(""))).object();

    assertThat(create(existing).object().findValues("natGateway")).isEmpty();
    assertThat(Objects.update(stored, existing).object().findValues("natGateway")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "osDisk.managedDisk | {storageAccountType: UltraSSD_LRS} | Data disks can also use",
        "osDisk.managedDisk | {storageAccountType: Gold} | Premium_LRS",
        "dataDisks | [{nameSuffix: a, diskSizeGB: 8, cachingType: ReadOnly, managedDisk: {storageAccountType: UltraSSD_LRS}}] | set cachingType to None",
        "diagnostics.boot | {storageAccountType: UserManaged} | specify your account in userManaged",
        "diagnostics.boot | {storageAccountType: Disabled, userManaged: {storageAccountURI: 'https://a.example'}} | has no effect",
        "securityProfile | {uefiSettings: {vTpmEnabled: true}} | TrustedLaunch",
        "securityProfile | {securityType: ConfidentialVM} | TrustedLaunch",
        "subnetName | other | networkInterfaces[0]",
        "acceleratedNetworking | false | networkInterfaces[0]"
      })
  void aHostSettingThatCannotWorkGetsAWarning(String field, String value, String remedy) {
    Map.of(
            "AzureMachine",
            "spec.",
            "AzureMachineTemplate",
            "spec.template.spec.",
            "AzureMachinePool",
            "spec.template.")
        .forEach((kind, path) -> {
          ObjectNode plain = create(valid(kind)).object();
          assertThat(create(plain).warnings()).isEmpty();
          assertThat(create(with(plain, path + field, value)).warnings())
              .singleElement()
              .asString()
              .contains(path + field, remedy);
        });
  }

  @ParameterizedTest
  @CsvSource({"None, /subscriptions/s/x, set identity", "UserAssigned, builder, /subscriptions/"})
  void anIdentityThatCannotWorkGetsAWarning(String type, String id, String remedy) {
    ObjectNode machine =
        with(
            with("AzureMachine", "spec.identity", type),
            "spec.userAssignedIdentities",
            "[{providerID: %s}]".formatted(id));

    assertThat(create(machine).warnings()).singleElement().asString().contains(remedy);
  }

  @Test
  void aServiceEndpointThatAzureLacksGetsAWarning() {
    String subnets =
        "[{name: s, role: cluster, serviceEndpoints: [{service: Storage, locations: [west_europe]}]}]";

    assertThat(create(with("AzureCluster", "spec.networkSpec.subnets", subnets)).warnings())
        .hasSize(2)
        .allMatch(warning -> warning.contains("subnets[0].serviceEndpoints[0]"));
  }
}
