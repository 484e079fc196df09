package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.Surroundings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AzureCheckTest extends CheckContract<AzureFixture> {
  AzureCheckTest() {
    super(new AzureFixture(), "login:POST token|.*:GET .*");
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    return fixture.cloudCheck(around);
  }

  @Test
  void aMissingActionFailsOnlyWithItsFeature() {
    String action = "Microsoft.Compute/virtualMachineScaleSets/write";
    withheld.add(action);
    assertThat(check()).isEmpty();
    assertFailed(check("AzureMachinePool", ""), "AzureCluster spec.identityRef", action);
  }

  @Test
  void aClusterWithoutPoolsAlsoNeedsToReadScaleSets() {
    String action = "Microsoft.Compute/virtualMachineScaleSets/read";
    withheld.add(action);
    assertFailed(check(), "AzureCluster spec.identityRef", action);
  }

  @Test
  void aNetworkOfAnotherGroupMayHaveRolesOfItsOwn() {
    withheld.add("Microsoft.Network/virtualNetworks/write");
    assertUnknown(
        check("AzureCluster", "networkSpec: {vnet: {resourceGroup: hub}}"),
        Subjects.RIGHTS,
        "group hub",
        "virtualNetworks/write");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
AzureMachinePool | '' | cores | 10 | MachinePool spec.replicas
AzureMachineTemplate | vmSize: standard_e4s_v3 | standardESv3Family | 8 | MachineDeployment spec.replicas
AzureMachinePool | template: {spotVMOptions: {}} | lowPriorityCores | 6 | MachinePool spec.replicas
AzureMachineTemplate | allocatePublicIP: true | Microsoft.Network/publicIPAddresses | 4 | AzureCluster spec.networkSpec
""")
  void aQuotaThatLacksOneFails(String kind, String patch, String quota, int needed, String place) {
    limit(quota, needed - 1);
    assertFailed(check(kind, patch), place, "needs " + needed + " more");
  }

  @Test
  void runningMachinesUseUpTheQuotaWhichSpotMachinesDoNotNeed() {
    run(fixture.declared().toArray(HasMetadata[]::new)).create();
    limit("cores", 7);
    assertFailed(check(), "MachineDeployment spec.replicas", "only 3 are available");
    assertThat(check("AzureMachineTemplate", "spotVMOptions: {}")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
Microsoft.Authorization/permissions/read | rights
Microsoft.Compute/locations/usages/read | quota
Microsoft.Network/locations/usages/read | quota
""")
  void aQuestionWithoutItsRightIsNotChecked(String right, String subject) {
    withheld.add(right);
    assertUnknown(check(), subject, "Not checked", right, "--features check");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vmSize: Standard_D4s_v9 | vmSize | does not offer | such as Standard_D4s_v5
          vmSize: Standard_D2s_v6 | vmSize | generation V1 | such as Standard_D2s_v5
          image: {computeGallery: {gallery: %s, name: capi-ubun2-2404, version: 1.35.99}} | image | does not exist | 1.35.23, 1.35.22
          image: {computeGallery: {gallery: %s, name: capi-arm64, version: 1.35.7}} | vmSize | Arm64 | another size
          """)
  void anUnusableSizeOrImageGetsAlternatives(
      String patch, String field, String found, String advice) {
    List<Finding> findings =
        check(
            "AzureMachineTemplate",
            patch.formatted("ClusterAPI-f72ceb4f-5159-4c26-a0fe-2ea738f0d019"));

    assertFailed(findings, "AzureMachineTemplate spec.template.spec." + field, found);
    assertThat(findings.getFirst().remedy()).contains(advice).doesNotContain("_v3", "_v4");
  }

  @Test
  void theSizeOfAPoolMustBootItsImageToo() {
    assertFailed(
        check("AzureMachinePool", "template: {vmSize: Standard_D2s_v6}"),
        "AzureMachinePool spec.template.vmSize",
        "generation V1");
  }

  @Test
  void anImageWhoseDefinitionIsUnreadableStillPasses() {
    withheld.add("Microsoft.Compute/locations/communityGalleries/images/read");
    assertThat(check()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Standard_D2s_v3, standardDSv3Family, Azure grants no more quota.*such as Standard_D2s_v5.*",
    "Standard_D2s_v5, standardDSv5Family, .*ask Azure for a higher quota.*such as Standard_D2.s_v5.*"
  })
  void aQuotaRequestIsAdvisedOnlyIfItCanSucceed(String size, String family, String advice) {
    limit(family, 0);
    assertThat(check("AzureMachineTemplate", "vmSize: " + size))
        .map(Finding::remedy)
        .singleElement()
        .asString()
        .matches(advice);
  }
}
