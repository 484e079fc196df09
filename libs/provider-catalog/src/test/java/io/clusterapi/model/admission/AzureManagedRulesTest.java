package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Yaml;
import io.clusterapi.model.admission.gate.Admitted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The defaults and rules of the deprecated kinds of AKS. */
class AzureManagedRulesTest {
  private static final String PLANE = "AzureManagedControlPlane";

  @ParameterizedTest
  @ValueSource(strings = {"Cluster", "ControlPlane", "MachinePool"})
  void eachKindNamesItsSuccessorAndTakesTheSameFileTwice(String role) {
    for (String ending : List.of(role, role + "Template")) {
      ObjectNode file = Objects.valid("AzureManaged" + ending);
      Admitted first = Objects.create(file);

      assertThat(first.warnings())
          .singleElement()
          .asString()
          .contains("deprecated: use AzureASOManaged" + ending);
      assertThat(Objects.update(first.object(), file).object()).isEqualTo(first.object());
    }
  }

  @Test
  void namesFollowTheObjectAndItsClusterAndAnEmptyKeyIsNoKey() {
    ObjectNode file =
        with(
            "ControlPlane",
            "version: 1.33.2, resourceGroupName: '', sshPublicKey: '', sku: {tier: Paid}, networkPluginMode: overlay");
    ObjectNode stored =
        Objects.create(
                Objects.with(file, "metadata.labels", "{cluster.x-k8s.io/cluster-name: shop}"))
            .object();

    assertThat(stored.get("spec"))
        .isEqualTo(
            with(
                    "ControlPlane",
                    """
                    version: v1.33.2, resourceGroupName: shop, nodeResourceGroupName: MC_shop_aks1_westeurope,
                    sku: {tier: Standard}, dnsPrefix: aks1, networkPlugin: azure, networkPluginMode: overlay,
                    loadBalancerSKU: Standard, enablePreviewFeatures: false, oidcIssuerProfile: {enabled: false},
                    virtualNetwork: {name: aks1, resourceGroup: shop, cidrBlock: 10.224.0.0/12,
                      subnet: {name: aks1, cidrBlock: 10.224.0.0/16}}
                    """)
                .get("spec"));
    assertThat(Objects.update(stored, file).object().get("spec")).isEqualTo(stored.get("spec"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ControlPlane | version: v1.33 | version
          ControlPlane | resourceGroupName: '' | resourceGroupName
          ControlPlane | subscriptionID: a/../b | subscriptionID
              ControlPlane | identityRef: {namespace: Secret other, name: a} | identityRef.namespace
          ControlPlane | identityRef: {kind: Secret, name: a} | identityRef.kind
          ControlPlane | nodeResourceGroupName: a/b | nodeResourceGroupName
          ControlPlane | virtualNetwork: {name: a/b} | virtualNetwork.name
          ControlPlane | virtualNetwork: {resourceGroup: a/b} | virtualNetwork.resourceGroup
          ControlPlane | virtualNetwork: {subnet: {name: ..}} | virtualNetwork.subnet.name
          ControlPlane | virtualNetwork: {cidrBlock: wide} | virtualNetwork.cidrBlock
          ControlPlane | virtualNetwork: {cidrBlock: 10.1.0.0/16} | virtualNetwork.subnet.cidrBlock
          ControlPlane | additionalTags: {a/b: c} | additionalTags
          ControlPlane | sshPublicKey: ssh-rsa AAAA | sshPublicKey
          ControlPlane | dnsServiceIP: 10.0.0.11 | dnsServiceIP
          ControlPlane | dnsServiceIP: 300.0.0.10 | dnsServiceIP
          ControlPlane | networkPlugin: kubenet, networkPluginMode: overlay | networkPluginMode
          ControlPlane | networkDataplane: cilium | networkDataplane
          ControlPlane | networkDataplane: azure, networkPolicy: cilium | networkPolicy
          ControlPlane | loadBalancerProfile: {outboundIPs: [a]} | loadBalancerProfile.outboundIPs
          ControlPlane | disableLocalAccounts: true | disableLocalAccounts
          ControlPlane | identity: {type: UserAssigned} | identity.userAssignedIdentityResourceID
          ControlPlane | httpProxyConfig: {httpProxy: 'http://a:b@c'} | httpProxyConfig.httpProxy
          ControlPlane | autoscalerProfile: {newPodScaleUpDelay: soon} | autoscalerProfile.newPodScaleUpDelay
          ControlPlane | apiServerAccessProfile: {authorizedIPRanges: [a]} | apiServerAccessProfile.authorizedIPRanges[0]
          ControlPlane | apiServerAccessProfile: {enablePrivateCluster: true, privateDNSZone: a} | apiServerAccessProfile.privateDNSZone
          ControlPlane | securityProfile: {workloadIdentity: {enabled: true}} | securityProfile.workloadIdentity.enabled
          ControlPlane | securityProfile: {azureKeyVaultKms: {enabled: true, keyID: a}} | securityProfile.azureKeyVaultKms
          ControlPlane | addonProfiles: [{name: a, enabled: true}, {name: a, enabled: false}] | addonProfiles[1].name
          MachinePool | name: with-hyphen | name
          MachinePool | name: toolong, osType: Windows, mode: User | name
          MachinePool | osType: Windows | osType
          MachinePool | scaling: {minSize: 1} | scaling.maxSize
          MachinePool | scaling: {minSize: 3, maxSize: 2} | scaling.minSize
          MachinePool | scaling: {minSize: 0, maxSize: 2} | scaling.minSize
          MachinePool | scaling: {minSize: 1, maxSize: 2000} | scaling.maxSize
          MachinePool | spotMaxPrice: '0.5' | scaleSetPriority
          MachinePool | mode: User, scaleSetPriority: Spot, spotMaxPrice: '1e999' | spotMaxPrice
          MachinePool | taints: [{key: a b, value: c, effect: NoSchedule}] | taints
          MachinePool | nodeLabels: {kubernetes.azure.com/a: b} | nodeLabels
          MachinePool | enableNodePublicIP: true, nodePublicIPPrefixID: a | nodePublicIPPrefixID
          MachinePool | kubeletConfig: {allowedUnsafeSysctls: [vm.a]} | kubeletConfig.allowedUnsafeSysctls
          MachinePool | linuxOSConfig: {swapFileSizeMB: 5} | linuxOSConfig.swapFileSizeMB
          MachinePool | linuxOSConfig: {sysctls: {netIpv4IPLocalPortRange: 1 2}} | linuxOSConfig.sysctls.netIpv4IPLocalPortRange
          MachinePool | linuxOSConfig: {sysctls: {netIpv4TCPkeepaliveIntvl: 5}} | linuxOSConfig.sysctls.netIpv4TCPkeepaliveIntvl
          """)
  void aRefusalNamesOnlyTheUsersField(String role, String fields, String refused) {
    assertThat(Objects.refusals(with(role, fields)))
        .singleElement()
        .asString()
        .startsWith("spec." + refused + ": ")
        .doesNotContain("azureName", "armId", "Count", "enableAutoScaling");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ControlPlane | "" | location: northeurope | location
          ControlPlane | "" | virtualNetwork: {name: other} | virtualNetwork.name
          ControlPlane | "" | networkPluginMode: overlay, sku: {tier: Standard} |
          ControlPlane | networkPolicy: calico | networkPolicy: calico, networkPluginMode: overlay | networkPluginMode
          ControlPlane | oidcIssuerProfile: {enabled: true} | "" | oidcIssuerProfile.enabled
          ControlPlane | aadProfile: {managed: true, adminGroupObjectIDs: [a]} | "" | aadProfile
          ControlPlane | addonProfiles: [{name: a, enabled: true}] | "" | addonProfiles
          ControlPlane | autoUpgradeProfile: {upgradeChannel: patch} | "" | autoUpgradeProfile.upgradeChannel
          ControlPlane | securityProfile: {imageCleaner: {enabled: true}} | "" | securityProfile.imageCleaner
          MachinePool | "" | sku: Standard_D4s_v3 | sku
          MachinePool | "" | enableFIPS: true | enableFIPS
          MachinePool | "" | enableFIPS: false, mode: User, scaling: {minSize: 0, maxSize: 2} |
          MachinePool | availabilityZones: ['1', '2'] | availabilityZones: ['2', '1'] |
          """)
  void anObjectAndItsTemplateRefuseTheSameEdits(
      String role, String before, String after, String refused) {
    for (String kind : List.of(role, role + "Template")) {
      ObjectNode edited = with(kind, after);
      assertThat(Objects.refusals(with(kind, before), edited))
          .map(line -> line.substring(0, line.indexOf(':')))
          .isEqualTo(refused == null ? List.of() : List.of(specOf(kind) + "." + refused));
    }
  }

  @Test
  void aVersionFallsNoFurtherThanToTheRunningOne() {
    ObjectNode stored = Objects.create(Objects.with(PLANE, "spec.version", "v1.43.0")).object();
    stored.putObject("status").put("version", "v1.33.2");

    Objects.update(stored, Objects.with(PLANE, "spec.version", "v1.34.0"));
    assertThatThrownBy(() -> Objects.update(stored, Objects.with(PLANE, "spec.version", "v1.33.1")))
        .hasMessageContaining("AKS runs v1.33.2");
  }

  @Test
  void aTemplateMayHavePlaceholdersButNoUnsupportedField() {
    assertThat(
            Objects.refusals(
                with(
                    "ControlPlaneTemplate",
                    "location: <patched>, subscriptionID: '', machineTemplate: {}, extensions: [{name: a}]")))
        .singleElement()
        .asString()
        .startsWith("spec.template.spec.extensions: Forbidden");
  }

  @Test
  void aClassNeedsNoHostsThoughTheControlPlaneHasAMachineTemplate() {
    String plane =
        "{templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureManagedControlPlaneTemplate, name: t}}";

    assertThat(Objects.refusals(Objects.with("ClusterClass", "spec.controlPlane", plane)))
        .isEmpty();
    assertThat(
            Objects.create(with("ControlPlane", "machineTemplate: {}"))
                .object()
                .get("spec")
                .has("machineTemplate"))
        .isFalse();
  }

  /** A valid object with further fields in its spec. */
  static ObjectNode with(String role, String fields) {
    ObjectNode object = Objects.valid("AzureManaged" + role);
    Trees.objectAt(object, specOf(role)).setAll(Yaml.tree("{" + fields + "}"));
    return object;
  }

  private static String specOf(String role) {
    return role.endsWith("Template") ? "spec.template.spec" : "spec";
  }
}
