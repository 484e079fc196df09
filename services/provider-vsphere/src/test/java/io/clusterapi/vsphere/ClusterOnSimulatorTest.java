package io.clusterapi.vsphere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentity;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentitySpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.lifecycle.UpstreamObjects;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The whole provider, from planners to SOAP client, with a simulated vCenter. */
class ClusterOnSimulatorTest extends OnSimulator<VSphereFixture> {
  ClusterOnSimulatorTest() {
    super(new VSphereFixture());
  }

  private ProviderRun provisioned() {
    return provisioned(VSphereFixture.cluster(), VSphereFixture.template());
  }

  private static VSphereCluster cluster(ProviderRun run) {
    return run.object(VSphereCluster.class, VSphereFixture.NAME);
  }

  private static VSphereMachine machine(ProviderRun run, String name) {
    return run.object(VSphereMachine.class, name);
  }

  private static VSphereMachineTemplate template(ProviderRun run) {
    return run.object(VSphereMachineTemplate.class, VSphereFixture.NAME);
  }

  @Test
  void aClusterIsProvisionedOnceVCenterAnswers() {
    ProviderRun run = provisioned();
    assertThat(cluster(run).getStatus().vCenterVersion).isEqualTo("8.0.3.0");
    assertThat(Conditions.isTrue(cluster(run).getStatus().conditions, "Ready")).isTrue();
    assertThat(live()).isEmpty();
  }

  @Test
  void wrongCredentialsAreReportedAndWorkOnceCorrected() {
    fixture.password("guessed");
    ProviderRun run = run(VSphereFixture.cluster(), VSphereFixture.template());
    untilSaid(run, "incorrect");
    assertThat(run.complaints()).noneMatch(text -> text.contains("guessed"));
    assertThat(run.cluster().getProvisioned()).isFalse();

    fixture.password("simulated-password");
    run.credentialsChanged("Secret default/demo");
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
  }

  @Test
  void anEditedIdentityIsTriedAtOnceAndItsRevertConverges() {
    ProviderRun run = provisioned();
    String secret = cluster(run).getSpec().identityRef.name;

    fixture.password("guessed");
    run.edit(cluster(run), next -> next.getSpec().identityRef.name = "other");
    run.during(Duration.ofSeconds(2));
    assertThat(Conditions.message(cluster(run).getStatus().conditions, "VCenterAvailable"))
        .contains("incorrect");

    fixture.password("simulated-password");
    run.edit(cluster(run), next -> next.getSpec().identityRef.name = secret);
    run.until("the login has ended", () -> run.clusterParts().size() == 1);
    run.until("it is ready", () -> Conditions.isTrue(cluster(run).getStatus().conditions, "Ready"));
  }

  private static VSphereClusterIdentity everybody() {
    VSphereClusterIdentity identity = new VSphereClusterIdentity();
    identity.setMetadata(new ObjectMetaBuilder().withName("everybody").build());
    identity.setSpec(new VSphereClusterIdentitySpec());
    identity.getSpec().secretName = "everybody";
    identity.getSpec().allowedNamespaces = new VSphereClusterIdentitySpec.AllowedNamespaces();
    identity.getSpec().allowedNamespaces.selector = new LabelSelector();
    return identity;
  }

  private static VSphereCluster ofEverybody() {
    VSphereCluster cluster = VSphereFixture.cluster();
    cluster.getSpec().identityRef.kind = "VSphereClusterIdentity";
    cluster.getSpec().identityRef.name = "everybody";
    return cluster;
  }

  /** The provider's own account may not see the virtual machine, which would then count as gone. */
  @Test
  void aDeletionWaitsForItsMissingIdentity() {
    ProviderRun run = provisioned(everybody(), ofEverybody(), VSphereFixture.template());
    run.provision("w-0", false, "");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    fixture.identities(false);
    run.snapshot().delete(run.object(VSphereClusterIdentity.class, "everybody"));
    run.deprovision("w-0");
    untilSaid(run, "VirtualMachineProvisioned", "VSphereClusterIdentity everybody does not exist");
    assertThat(count("virtual-machine")).isEqualTo(1);

    fixture.identities(true);
    run.snapshot().add(everybody());
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(live()).isEmpty();
    run.delete();
  }

  @Test
  void anIdentityThatNoLongerAllowsTheNamespaceMakesNoMachine() {
    ProviderRun run = run(everybody(), ofEverybody(), VSphereFixture.template());
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.edit(
        run.object(VSphereClusterIdentity.class, "everybody"),
        next -> next.getSpec().allowedNamespaces = null);
    run.provision("cp-0", true, "");
    run.until(
        "the machine says so",
        () ->
            run.complaints().stream()
                .anyMatch(text ->
                    text.startsWith("VirtualMachineProvisioned")
                        && text.contains("does not allow")));
    assertThat(run.surroundings().judge().hosts()).isZero();
    run.delete();
  }

  @Test
  void anIdentityThatNeverAllowedTheNamespaceMakesNoCall() {
    VSphereClusterIdentity closed = everybody();
    closed.getSpec().allowedNamespaces = null;
    ProviderRun run = provisioned(closed, VSphereFixture.cluster(), VSphereFixture.template());
    run.create();
    run.machines().forEach(machine -> untilFinished(run, machine));
    var calls = Map.copyOf(cloud.simulator().faults().calls());

    run.edit(
        (VSphereCluster) run.clusterObject(),
        next -> next.getSpec().identityRef = ofEverybody().getSpec().identityRef);
    run.deprovision("w-0");
    run.during(Duration.ofSeconds(2));

    assertThat(cloud.simulator().faults().calls()).isEqualTo(calls);
    untilSaid(run, "VirtualMachineProvisioned", "does not allow");
    assertThatThrownBy(
            () -> UpstreamObjects.of(run.machineObject("cp-0"), fixture.service(), run.snapshot()))
        .as("a takeover")
        .hasMessageContaining("does not allow");
  }

  @Test
  void anIdentityThatNoLongerAllowsTheNamespaceStillDeletes() {
    ProviderRun run = provisioned(everybody(), ofEverybody(), VSphereFixture.template());
    run.create();
    // Released builds stored no identity with the parts.
    run.snapshot().forget(run.machineObject("w-0"), "identity");

    run.edit(
        run.object(VSphereClusterIdentity.class, "everybody"),
        next -> next.getSpec().allowedNamespaces = null);

    run.delete();
  }

  @Test
  void anIdentityShowsWhetherVCenterAcceptsIt() {
    fixture.password("guessed");
    ProviderRun run = run(everybody(), ofEverybody(), VSphereFixture.template());
    run.until("it is refused", () -> Boolean.FALSE.equals(ready(run)));
    fixture.password("simulated-password");
    run.credentialsChanged("Secret default/demo");
    run.until("it is taken", () -> Boolean.TRUE.equals(ready(run)));
    run.delete();
  }

  private static Boolean ready(ProviderRun run) {
    var status = run.object(VSphereClusterIdentity.class, "everybody").getStatus();
    return status == null ? null : status.ready;
  }

  @Test
  void clonesOneVirtualMachinePerMachineInOneSession() {
    ProviderRun run = provisioned();
    run.create();
    VSphereMachine controlPlane = machine(run, "cp-0");
    assertThat(controlPlane.getSpec().providerID).startsWith("vsphere://");
    assertThat(controlPlane.getStatus().addresses)
        .extracting(address -> address.type)
        .containsExactly("ExternalIP", "InternalDNS");
    assertThat(controlPlane.getStatus().network).hasSize(1);
    assertThat(count("virtual-machine")).isEqualTo(2);
    assertThat(cloud.simulator().machines().all())
        .extracting(one -> one.hostname())
        .containsExactlyInAnyOrder("cp-0", "w-0");
    assertThat(cloud.simulator().faults().calls())
        .as("one session for everything")
        .containsEntry("vsphere:Login", 1);
    run.delete();
    assertThat(run.snapshot().list(VSphereMachineTemplate.class))
        .as("templates, which the running service removes if no other cluster uses them")
        .allMatch(template -> template.getMetadata().getLabels().containsKey(UsageMarks.RETAINED));
  }

  @Test
  void theMachineIsLabelledWithItsEsxiHost() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("it is provisioned", () -> run.provisioned("w-0"));
    run.until("its host is known", () -> run.machine("w-0").getMachineLabels().size() == 1);
    assertThat(run.machine("w-0").getMachineLabels())
        .hasEntrySatisfying(
            "node.cluster.x-k8s.io/esxi-host",
            host -> assertThat(host).matches("esxi-\\d\\d\\.example\\.internal"));
    run.delete();
  }

  @Test
  void createsEverythingOnceDespiteLostAnswersAndEndedSessions() {
    ProviderRun run = run(VSphereFixture.cluster(), VSphereFixture.template());
    faults(
        fault("vsphere:CloneVM_Task", Fault.Kind.FAIL_AFTER, 0.6, 7),
        fault("vsphere:*_Task", Fault.Kind.FAIL_AFTER, 0.2, 11),
        fault("vsphere:*", Fault.Kind.THROTTLE, 0.05, 5),
        new Fault(
            "vsphere:Find*",
            Fault.Kind.ERROR,
            0.1,
            3,
            null,
            0,
            500,
            "NotAuthenticated",
            null,
            null),
        fault("vsphere:*", Fault.Kind.ERROR, 0.05, 9));
    run.create();
    run.delete();
    assertThat(made("virtual-machine")).as("never a second one").isEqualTo(2);
  }

  /** A clone needs a dozen questions, and each failed one would restart it. */
  @Test
  void aFailedQuestionIsRepeatedWithoutRestartingTheClone() {
    ProviderRun run = provisioned();
    int usual = searchesFor(run, "w-0");
    faults(
        new Fault(
            "vsphere:RetrievePropertiesEx",
            Fault.Kind.ERROR,
            null,
            0,
            2,
            0,
            500,
            null,
            null,
            null));
    assertThat(searchesFor(run, "w-1")).as("searches for the virtual machine").isEqualTo(usual);
    assertThat(cloud.simulator().faults().list()).allMatch(rule -> rule.hits() == 2);
    run.delete();
  }

  private int searchesFor(ProviderRun run, String machine) {
    int before = cloud.simulator().faults().calls().getOrDefault("vsphere:FindByUuid", 0);
    run.provision(machine, false, "");
    untilFinished(run, machine);
    return cloud.simulator().faults().calls().get("vsphere:FindByUuid") - before;
  }

  private static void untilFinished(ProviderRun run, String machine) {
    run.until(
        "it is provisioned, and its bootstrap data is removed",
        () ->
            run.provisioned(machine)
                && run.machineParts(machine).values().stream().allMatch(PartState::ready));
  }

  @Test
  void anotherVirtualMachineOfTheSameNameStaysUntouched() {
    ProviderRun first = provisioned();
    first.create();
    List<LedgerEntry> foreign = live();
    // Another cluster of the same name, in the same folder.
    ProviderRun second = provisioned();
    second.provision("cp-0", true, "");
    untilSaid(second, "rename or delete it");
    second.delete();
    assertThat(live()).isEqualTo(foreign);
  }

  @Test
  void aMissingTemplateIsNamedAndAwaited() {
    ProviderRun run = provisioned();
    template(run).getSpec().template.spec.template = "nowhere";
    run.provision("w-0", false, "");
    untilSaid(run, "spec.template: vCenter has no virtual machine nowhere below /dc-1/vm/");
    assertThat(run.snapshot().operations()).as("is tried again").hasSize(1);
    assertThat(machine(run, "w-0").getStatus().deprecated).isNull();
    assertThat(live()).isEmpty();
  }

  @Test
  void aVirtualMachineDeletedByOthersFailsItsMachineAndIsNotReplaced() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    new VimByHand(cloud.simulator().uri()).remove(live().getFirst().id());
    run.until("it is a failure", () -> machine(run, "w-0").getStatus().deprecated != null);
    assertThat(machine(run, "w-0").getStatus().deprecated.v1beta1.failureMessage).contains("w-0");
    assertThat(
            Conditions.reason(
                machine(run, "w-0").getStatus().conditions, "VirtualMachineProvisioned"))
        .isEqualTo("NotFoundByBIOSUUID");
    run.tick();
    assertThat(live()).isEmpty();
  }

  @Test
  void refusesUnsupportedFieldsBeforeMakingAnything() {
    ProviderRun run = provisioned();
    template(run).getSpec().template.spec.cryptoKeyID = "key";
    run.provision("w-0", false, "");
    untilSaid(run, "spec.cryptoKeyID: Forbidden: not supported");
    assertThat(run.snapshot().operations()).isEmpty();
  }
}
