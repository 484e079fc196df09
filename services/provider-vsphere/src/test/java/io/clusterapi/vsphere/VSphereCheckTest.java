package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.CheckContract;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.vsphere.cloud.VSphereReader;
import io.clusterapi.vsphere.planning.VSphereCheck;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VSphereCheckTest extends CheckContract<VSphereFixture> {
  private static final String KIND = "VSphereMachineTemplate";
  private static final String SPEC = KIND + " spec.template.spec.";

  VSphereCheckTest() {
    super(
        new VSphereFixture(), "vsphere:(Login|Logout|(Pbm)?(Retrieve|Query|Find|Has|List|Get).*)");
  }

  @Override
  protected CloudCheck cloudCheck(Surroundings around) {
    return new CloudCheck(new VSphereCheck(), (_, _) -> new VSphereReader(fixture.calls()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
VirtualMachine.Provisioning.DeployTemplate on VirtualMachine | template
VirtualMachine.Inventory.CreateFromExisting on Folder | folder
VirtualMachine.Interact.PowerOn | folder
Resource.AssignVMToPool on ResourcePool | resourcePool
Datastore.AllocateSpace on Datastore | datastore
Network.Assign on Network | network.devices[0].networkName
""")
  void aMissingPrivilegeIsNamedWithItsObject(String privilege, String field) {
    withheld.add(privilege);
    assertFailed(check(), SPEC + field, privilege.replaceFirst(" on .*", ""));
  }

  @Test
  void aPrivilegeThatIsNeedlessOrComesFromThePoolMayBeMissing() {
    withheld.add("VirtualMachine.Provisioning.Clone");
    withheld.add("VirtualMachine.Interact.PowerOn on Folder");
    assertThat(check()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"folder", "storagePolicyName"})
  void aWrongNameHasOneFinding(String field) {
    assertFailed(check(KIND, field + ": lost"), SPEC + field, "lost");
  }

  @Test
  void aStoragePolicyIsNotCheckedWithoutItsPrivilege() {
    assertThat(check(KIND, "storagePolicyName: kubernetes")).isEmpty();
    withheld.add("StorageProfile.View");
    assertUnknown(
        check(KIND, "storagePolicyName: kubernetes"),
        Subjects.DATASTORE,
        "Not checked",
        "generate policy");
  }

  @Test
  void privilegesAreNotCheckedIfVCenterRefusesToTell() {
    faults(
        new Fault(
            "vsphere:HasPrivilegeOnEntity",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            500,
            "NoPermission",
            null,
            null));
    assertUnknown(check(), Subjects.RIGHTS, "Not checked", "lack permission");
  }

  @Test
  void aZoneOfHostsNeedsAPrivilegeOnItsComputeCluster() {
    List<HasMetadata> objects = new ArrayList<>(fixture.overFailureDomains().orElseThrow());
    objects.addAll(
        List.of(FailureDomainsTest.rack("rack-a"), FailureDomainsTest.rackZone("rack-a")));
    domains.add("rack-a");
    withheld.add("Host.Inventory.EditCluster on ClusterComputeResource");
    assertFailed(check(objects), "VSphereFailureDomain spec.topology.hosts", "EditCluster");
  }

  @Test
  void aMissingTemplateGetsAlternatives() {
    List<Finding> findings = check(KIND, "template: ubuntu-2404-kube-v1.35.77");

    assertFailed(findings, SPEC + "template", "v1.35.77");
    assertThat(findings.getFirst().remedy()).contains("ubuntu-2404-kube-v1.35.7, ");
  }

  @Test
  void theCsiDriverNeedsAUserWithADomain() {
    assertFailed(checkWithCsiUser("storage"), "HelmChartProxy spec.valuesFrom", "domain");
    assertThat(checkWithCsiUser("storage@vsphere.local")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Administrator@vsphere.local", "VSPHERE.LOCAL\\\\administrator"})
  void aSharedAccountNeedsThePrivilegesOfTheAddonsToo(String user) {
    List<Finding> findings = checkWithCsiUser(user);

    assertThat(findings).allMatch(finding -> finding.result() == Finding.Result.FAILED);
    assertThat(findings.toString())
        .contains("Cns.Searchable", "Datastore.FileManagement", "AddExistingDisk")
        .doesNotContain("AddRemoveDevice", "dministrator");
  }

  private List<Finding> checkWithCsiUser(String user) {
    byte[] values =
        "global: {config: {vcenter: {vc: {user: '%s'}}}}"
            .formatted(user)
            .getBytes(StandardCharsets.UTF_8);
    String chart =
        "{metadata: {name: storage}, spec: {chartName: vsphere-csi, valuesFrom: [{secretName: addons}]}}";
    List<HasMetadata> objects = new ArrayList<>(fixture.declared());
    objects.add(Mapper.value(Manifests.value(chart, Limits.DEFAULT), HelmChartProxy.class));
    objects.add(
        new SecretBuilder()
            .withNewMetadata()
            .withName("addons")
            .endMetadata()
            .addToData("values.yaml", Base64.getEncoder().encodeToString(values))
            .build());
    return check(objects);
  }
}
