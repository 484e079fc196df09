package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.Surroundings;
import io.fabric8.kubernetes.api.model.HasMetadata;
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
  void onlyPoolsNeedToReadScaleSets() {
    String action = "Microsoft.Compute/virtualMachineScaleSets/read";
    withheld.add(action);
    assertThat(check()).isEmpty();
    assertFailed(check("AzureMachinePool", ""), "AzureCluster spec.identityRef", action);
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
    assertFailed(check(), "MachineDeployment spec.replicas", "leaves 3");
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
}
