package io.clusterapi.vsphere;

import static io.clusterapi.vsphere.ZoneObjects.domain;
import static io.clusterapi.vsphere.ZoneObjects.overZones;
import static io.clusterapi.vsphere.ZoneObjects.zone;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.FailureDomain;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZoneSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomain;
import io.clusterapi.model.infrastructure.vsphere.VSphereFailureDomainSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.LookedUpDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.vsphere.planning.DeploymentZones;
import io.clusterapi.vsphere.planning.PartKinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Deployment zones, from their declaration to the hosts of machines. */
class FailureDomainsTest extends OnSimulator<VSphereFixture> {
  private final VSphereMachineTemplate template = VSphereFixture.template();

  FailureDomainsTest() {
    super(new VSphereFixture());
  }

  private ProviderRun declared(HasMetadata... zones) {
    List<HasMetadata> all = new ArrayList<>(overZones(VSphereFixture.cluster()));
    all.add(template);
    all.addAll(List.of(zones));
    return run(all.toArray(HasMetadata[]::new));
  }

  private static void untilProvisioned(ProviderRun run) {
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
  }

  private static VSphereDeploymentZone shown(ProviderRun run, String name) {
    return run.object(VSphereDeploymentZone.class, name);
  }

  private static List<String> domains(ProviderRun run) {
    return run.cluster().getFailureDomains().stream().map(FailureDomain::getName).toList();
  }

  private String host(String machine) {
    String moref =
        live().stream().filter(one -> one.name().equals(machine)).findFirst().orElseThrow().id();
    return new VimByHand(cloud.simulator().uri()).host(moref);
  }

  private void placed(ProviderRun run, String machine, String zone) {
    run.provision(machine, false, zone);
    run.until("it is provisioned", () -> run.provisioned(machine));
    assertThat(run.machine(machine).getFailureDomain()).isEqualTo(zone);
  }

  @Test
  void correctZonesBecomeReadyAndMachinesRunInThem() {
    ProviderRun run = declared();
    untilProvisioned(run);
    assertThat(domains(run)).containsExactly("zone-a", "zone-b");
    for (String zone : List.of("zone-a", "zone-b")) {
      var status = shown(run, zone).getStatus();
      assertThat(status.ready).isTrue();
      assertThat(Conditions.isTrue(status.conditions, "Ready")).isTrue();
    }
    // The template's resource pool belongs to cluster-1.
    placed(run, "w-0", "zone-a");
    placed(run, "w-1", "zone-b");
    assertThat(host("w-0")).isIn("host-12", "host-13");
    assertThat(host("w-1")).isIn("host-22", "host-23");
    run.delete();
  }

  @Test
  void withoutAPoolAZoneUsesThatOfItsComputeCluster() {
    VSphereDeploymentZone zone = zone("zone-c", "zone-b");
    zone.getSpec().placementConstraint = null;
    ProviderRun run = declared(zone);
    untilProvisioned(run);
    placed(run, "w-0", "zone-c");
    assertThat(host("w-0")).isIn("host-22", "host-23");
    run.delete();
  }

  @Test
  void hostGroupsBindMachinesToTheirHosts() {
    ProviderRun run =
        declared(rack("rack-a"), rackZone("rack-a"), rack("rack-b"), rackZone("rack-b"));
    untilProvisioned(run);
    assertThat(domains(run)).contains("rack-a", "rack-b");
    for (int i = 0; i < 3; i++) {
      placed(run, "a-" + i, "rack-a");
      placed(run, "b-" + i, "rack-b");
      assertThat(host("a-" + i)).isEqualTo("host-12");
      assertThat(host("b-" + i)).isEqualTo("host-13");
    }
    run.delete();
  }

  static VSphereFailureDomain rack(String name) {
    VSphereFailureDomain rack = domain(name, "cluster-1", name);
    rack.getSpec().zone.type = "HostGroup";
    rack.getSpec().topology.hosts = new VSphereFailureDomainSpec.Hosts();
    rack.getSpec().topology.hosts.hostGroupName = name + "-hosts";
    rack.getSpec().topology.hosts.vmGroupName = name + "-machines";
    return rack;
  }

  static VSphereDeploymentZone rackZone(String name) {
    VSphereDeploymentZone zone = zone(name, name);
    zone.getSpec().placementConstraint = null;
    return zone;
  }

  @Test
  void anIncorrectZoneIsReportedAndOfferedOnceItIsCorrected() {
    VimByHand somebody = new VimByHand(cloud.simulator().uri());
    somebody.tag("domain-c20", 3, false);
    ProviderRun run = declared();
    untilProvisioned(run);
    assertThat(domains(run)).containsExactly("zone-a");
    assertThat(shown(run, "zone-b").getStatus().ready).isFalse();
    assertThat(
            Conditions.reason(
                shown(run, "zone-b").getStatus().conditions, "FailureDomainValidated"))
        .isEqualTo("ZoneMisconfigured");
    assertThat(run.complaints())
        .anyMatch(text -> text.contains("zone-b of category k8s-zone is not attached"));

    somebody.tag("domain-c20", 3, true);
    run.until("it is offered", () -> domains(run).contains("zone-b"));
    assertThat(shown(run, "zone-b").getStatus().ready).isTrue();
    somebody.tag("domain-c20", 3, false);
    run.until("it is offered no more", () -> !domains(run).contains("zone-b"));
    assertThat(run.cluster().getProvisioned()).isTrue();
    run.delete();
  }

  @Test
  void everyObjectThatAZoneNamesMustExist() {
    misses(
        "ResourcePoolNotFound",
        (zone, _) -> zone.placementConstraint.resourcePool = "cluster-2/none");
    misses(
        "ResourcePoolNotFound",
        (zone, _) -> zone.placementConstraint.resourcePool = "cluster-1/Resources");
    misses("FolderNotFound", (zone, _) -> zone.placementConstraint.folder = "none");
    misses("ComputeClusterNotFound", (_, domain) -> domain.topology.computeCluster = "none");
    misses(
        "ResourcePoolNotFound", (zone, _) -> zone.placementConstraint.resourcePool = "cluster-2");
    misses(
        "FolderNotFound",
        (zone, _) -> zone.placementConstraint.folder = "ubuntu-2404-kube-v1.35.3");
    misses(
        "ComputeClusterNotFound",
        (_, domain) -> domain.topology.computeCluster = "cluster-2/Resources");
    misses("DatastoreNotFound", (_, domain) -> domain.topology.datastore = "none");
    misses(
        "NetworkNotFound", (_, domain) -> domain.topology.networks = List.of("VM Network", "none"));
    misses("DatacenterNotFound", (_, domain) -> domain.topology.datacenter = "none");
    misses("RegionMisconfigured", (_, domain) -> domain.region.name = "region-2");
    misses("ZoneMisconfigured", (_, domain) -> domain.zone.tagCategory = "purpose");
    misses("FailureDomainNotFound", (zone, _) -> zone.failureDomain = "none");
    misses(
        "HostsMisconfigured",
        (_, domain) -> {
          domain.topology.hosts = new VSphereFailureDomainSpec.Hosts();
          domain.topology.hosts.hostGroupName = "rack-a-hosts";
          domain.topology.hosts.vmGroupName = "rack-b-machines";
        });
    misses(
        "HostsAffinityMisconfigured",
        (zone, domain) -> {
          zone.placementConstraint.resourcePool = null;
          domain.topology.computeCluster = "cluster-1";
          domain.topology.hosts = new VSphereFailureDomainSpec.Hosts();
          domain.topology.hosts.hostGroupName = "rack-b-hosts";
          domain.topology.hosts.vmGroupName = "spare-machines";
        });
  }

  private interface Mistake {
    void in(VSphereDeploymentZoneSpec zone, VSphereFailureDomainSpec domain);
  }

  private void misses(String reason, Mistake mistake) {
    VSphereFailureDomain domain = domain("broken", "cluster-2", "zone-b");
    VSphereDeploymentZone zone = zone("broken", "broken");
    mistake.in(zone.getSpec(), domain.getSpec());
    ProviderRun run = declared(domain, zone);
    untilProvisioned(run);
    assertThat(domains(run)).as(reason).containsExactly("zone-a", "zone-b");
    assertThat(shown(run, "broken").getStatus().conditions)
        .as(reason)
        .anyMatch(one -> one.getReason().equals(reason) && one.getStatus().equals("False"));
    run.delete();
  }

  @Test
  void aMachineWaitsForAZoneThatTheClusterHasNotSelected() {
    VSphereDeploymentZone other = zone("zone-x", "zone-a");
    other.getMetadata().setLabels(Map.of("use", "somebody else"));
    ProviderRun run = declared(other);
    untilProvisioned(run);
    run.provision("w-0", false, "zone-x");
    untilSaid(run, "Failure domain zone-x does not belong to cluster demo");
    run.during(Duration.ofMinutes(1));
    assertThat(live()).isEmpty();
    other.getMetadata().setLabels(ZoneObjects.LABELS);
    run.snapshot().add(other);
    run.until("it is made", () -> run.provisioned("w-0"));
    run.delete();
  }

  @Test
  void aZoneIsDeletedAfterItsLastMachine() {
    ProviderRun run = declared();
    untilProvisioned(run);
    placed(run, "w-0", "zone-a");
    run.snapshot().delete(shown(run, "zone-a"));
    run.during(Duration.ofMinutes(2));
    assertThat(domains(run)).as("it takes no more machines").containsExactly("zone-b");
    assertThat(
            Conditions.reason(
                shown(run, "zone-a").getStatus().conditions, "FailureDomainValidated"))
        .isEqualTo("Deleting");
    assertThat(run.provisioned("w-0")).isTrue();
    run.deprovision("w-0");
    run.until(
        "the zone is gone",
        () -> run.snapshot().lookUp(VSphereDeploymentZone.class, "zone-a").isEmpty());
    run.delete();
  }

  @Test
  void aMachineStaysWhenItsZoneIsNoLongerSelected() {
    ProviderRun run = declared();
    untilProvisioned(run);
    placed(run, "w-1", "zone-b");
    String parameters = run.machineParts("w-1").get("virtual-machine").parameters();
    run.edit(
        run.object(VSphereCluster.class, VSphereFixture.NAME),
        next ->
            next.getSpec().failureDomainSelector =
                new LabelSelector(List.of(), Map.of("use", "nobody")));
    run.restart();
    run.until("it is offered no more", () -> domains(run).isEmpty());
    untilSaid(run, "no VSphereDeploymentZone of server");
    run.during(Duration.ofMinutes(5));
    assertThat(run.machineParts("w-1").get("virtual-machine").parameters()).isEqualTo(parameters);
    run.delete();
  }

  @Test
  void aFailureDomainMayGiveADeviceItsOnlyWayToAnAddress() {
    VSphereFailureDomain domain = domain("leased", "cluster-2", "zone-b");
    var network = new VSphereFailureDomainSpec.NetworkConfiguration();
    network.networkName = "Guest Network";
    network.dhcp4 = true;
    domain.getSpec().topology.networks = null;
    domain.getSpec().topology.networkConfigurations = List.of(network);
    template.getSpec().template.spec.network.devices.getFirst().dhcp4 = null;
    ProviderRun run = declared(domain, zone("leased", "leased"));
    untilProvisioned(run);

    placed(run, "w-0", "leased");
    run.provision("w-1", false, "zone-a");
    run.provision("w-2", false, "");
    untilSaid(run, "In failure domain zone-a", "no source of IP addresses");
    untilSaid(run, "Provisioned: spec.network.devices[0] has no source of IP addresses");
    assertThat(live()).hasSize(1);
  }

  @Test
  void aTemplateMayNameTheVCenterOfItsZoneByAnAlias() {
    template.getSpec().template.spec.server = "alias.example.internal";
    ProviderRun run = declared();
    untilProvisioned(run);
    placed(run, "w-0", "zone-b");
    runUncheckedInZoneA(run, "w-1");
    run.restart();
    run.during(Duration.ofMinutes(2));

    assertThat(host("w-0")).isIn("host-22", "host-23");
    assertThat(run.complaints()).isEmpty();
    assertThat(made("virtual-machine")).isEqualTo(2);
    run.delete();
  }

  @Test
  void aTemplateOfAnotherVCenterGetsNoHostInAZone() {
    template.getSpec().template.spec.server = "second.example.internal";
    ProviderRun run = declared();
    untilProvisioned(run);
    runUncheckedInZoneA(run, "w-1");
    run.during(Duration.ofMinutes(2));

    // All names lead to one simulator, so the cluster's vCenter gets another identity.
    fixture.replaceDrivers(
        driver -> driver.kind().equals(PartKinds.VCENTER) ? new AnotherVCenter() : driver);
    run.restart();
    untilSaid(run, "its instance runs on vCenter second.example.internal");
    run.provision("w-0", false, "zone-a");
    untilSaid(run, "spec.server is second.example.internal", "zone-a", "vcenter.example.internal");
    assertThat(made("virtual-machine")).isEqualTo(1);
    assertThat(run.complaints()).filteredOn(text -> text.startsWith("Ready")).hasSize(1);

    fixture.replaceDrivers(driver -> driver);
    run.restart();
    run.until("both names lead to one vCenter again", () -> run.provisioned("w-0"));
    assertThat(run.complaints()).isEmpty();
    assertThat(made("virtual-machine")).isEqualTo(2);
  }

  private static final class AnotherVCenter extends LookedUpDriver {
    @Override
    public String kind() {
      return PartKinds.VCENTER;
    }

    @Override
    public Uni<Optional<String>> find(PartTry attempt) {
      return Uni.createFrom().item(Optional.of("another"));
    }

    @Override
    public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
      Map<String, String> identity = Map.of(PartKinds.VCENTER_UUID, "another");
      return Uni.createFrom()
          .item(List.of(Sighting.of(parts.getFirst().id(), Sighting.Presence.READY, identity)));
    }
  }

  /** Release 0.5 did not compare the vCenters. */
  private static void runUncheckedInZoneA(ProviderRun run, String machine) {
    run.provision(machine, false, "");
    run.until("it is provisioned", () -> run.provisioned(machine));
    run.edit(
        run.machineObject(machine), next -> Marks.annotate(next, Marks.FAILURE_DOMAIN, "zone-a"));
  }

  @Test
  void aWarningFollowsTheEsxiHostsOfTheZone() {
    ProviderRun run = declared(rack("rack-a"), rackZone("rack-a"));
    untilProvisioned(run);
    placed(run, "w-0", "rack-a");
    run.during(Duration.ofMinutes(2));

    observeHosts(run, "rack-a", "host-13");
    assertThat(run.complaints())
        .singleElement()
        .asString()
        .contains("is rack-a", "esxi-11.example.internal");
    observeHosts(run, "rack-a", "host-12,host-13");
    assertThat(run.complaints()).isEmpty();
  }

  private static void observeHosts(ProviderRun run, String zone, String hosts) {
    PartState part = DeploymentZones.find(new Parts(run.clusterParts()), zone).orElseThrow();
    String uid = run.clusterObject().getMetadata().getUid();
    run.snapshot()
        .notice(
            Sighting.observationKey(uid, part.key()),
            new Sighting(
                zone,
                Sighting.Presence.READY,
                Map.of("hosts", hosts),
                false,
                null,
                null,
                run.now().toEpochMilli(),
                part.asOf(),
                uid,
                Set.of()));
    run.snapshot().settle();
  }

  @Test
  void aClusterThatSelectsAllZonesIsReadyWithoutAny() {
    VSphereCluster cluster = VSphereFixture.cluster();
    cluster.getSpec().failureDomainSelector = new LabelSelector();
    assertThat(provisioned(cluster, template).complaints()).isEmpty();
  }

  @Test
  void aWrongNameInAFailureDomainNeedsANewOne() {
    untilSaid(
        declared(domain("typo", "cluster-9", "zone-b"), zone("typo", "typo")),
        "cluster-9",
        "in a new VSphereFailureDomain");
  }
}
