package io.clusterapi.maas;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hosts of one cluster. */
class MachinesOnSimulatorTest extends MaasOnSimulator {
  @Test
  void deploysOneHostPerMachineAndReleasesEverything() {
    ProviderRun run = provisioned();
    run.provision("cp-0", true, "az2");
    run.provision("w-0", false, "");
    run.until("both are ready", () -> attached(run, "cp-0") && run.provisioned("w-0"));
    MaasMachine controlPlane = machine(run, "cp-0");
    String systemId = controlPlane.getSpec().systemID;
    assertThat(controlPlane.getSpec().providerID).isEqualTo("maas:///az2/" + systemId);
    assertThat(controlPlane.getStatus().machineState).isEqualTo("Deployed");
    assertThat(controlPlane.getStatus().machinePowered).isTrue();
    assertThat(controlPlane.getStatus().addresses)
        .extracting(address -> address.type)
        .containsExactly("ExternalDNS", "InternalDNS", "ExternalIP", "InternalIP");
    assertThat(count("machine")).isEqualTo(2);
    run.until("both Nodes have their names", () -> fixture.nodes().size() == 2);
    assertThat(fixture.nodes())
        .containsEntry(controlPlane.getStatus().hostname, controlPlane.getSpec().providerID);
    assertThat(behindTheName(run)).containsExactly(systemId + "-1");
    run.delete();
    assertThat(run.snapshot().list(MaasMachineTemplate.class))
        .as("templates, which the running service removes if no other cluster uses them")
        .allMatch(template -> template.getMetadata().getLabels().containsKey(UsageMarks.RETAINED));
  }

  @Test
  void aNoteSaysThatTheZoneOfTheMachineOverridesTheTemplate() {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.failureDomain = "az2";
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("other", false, "az3");
    run.provision("same", false, "az2");
    run.provision("none", false, "");
    untilSaid(run, "spec.failureDomain is az2, but Machine other specifies the zone az3");
    run.until("all are provisioned", () -> run.machines().stream().allMatch(run::provisioned));

    assertThat(machine(run, "other").getSpec().providerID).startsWith("maas:///az3/");
    var conditions = machine(run, "other").getStatus().conditions;
    assertThat(conditions).allMatch(condition -> condition.getStatus().equals("True"));
    assertThat(Conditions.message(conditions, "Ready"))
        .containsOnlyOnce("other specifies the zone az3");
    for (String name : List.of("same", "none")) {
      assertThat(Conditions.message(machine(run, name).getStatus().conditions, "Ready")).isEmpty();
    }
  }

  @Test
  void ignitionIsRefusedByNameAndTheHostIsReleased() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.surroundings()
        .secrets()
        .put(
            run.snapshot().namespace(),
            "w-0",
            Map.of("value", "{\"ignition\":{\"version\":\"2.3.0\"}}"));
    untilFailed(run, "w-0");
    assertThat(machine(run, "w-0").getStatus().failureMessage).contains("format ignition");
    assertThat(count("machine")).isZero();
  }

  @Test
  void aHostReleasedByOthersFailsItsMachineAndIsNotReplaced() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    String id = machine(run, "w-0").getSpec().systemID;
    rest("POST", "machines/" + id + "/?op=release");
    untilFailed(run, "w-0");
    assertThat(machine(run, "w-0").getStatus().failureMessage).contains(id, "not by this provider");
    assertThat(Conditions.reason(machine(run, "w-0").getStatus().conditions, "MachineDeployed"))
        .isEqualTo("MachineNotFound");
    run.tick();
    assertThat(count("machine")).isZero();
  }

  @Test
  void aHostThatFailedToDeployIsMarkedBrokenOnDeletion() {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.resourcePool = "spare";
    template.getSpec().template.spec.tags = List.of("faulty");
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    untilFailed(run, "w-0");
    assertThat(machine(run, "w-0").getStatus().failureMessage)
        .contains("Failed deployment", "no disk answers");
    String id = machine(run, "w-0").getSpec().systemID;
    run.deprovision("w-0");
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(rest("GET", "machines/" + id + "/")).contains("\"status_name\":\"Broken\"");
    assertThat(count("machine")).isZero();
  }

  /** MAAS leaves it in use with its owner data, but removes its agent_name. */
  @Test
  void aHostThatCouldNotBeSwitchedOffIsReleasedAgain() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    String id = machine(run, "w-0").getSpec().systemID;
    rest("POST", "machines/" + id + "/?op=release");
    rest("POST", "machines/?op=allocate", "system_id=" + id);
    rest(
        "POST",
        "machines/" + id + "/?op=set_owner_data",
        "capi-owner-uid=" + machine(run, "w-0").getMetadata().getUid());
    run.deprovision("w-0");
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(count("machine")).isZero();
  }

  /** MAAS leaves a machine allocated if it could not switch it on. */
  @Test
  void anAbortedDeploymentIsRepeated() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    String id = machine(run, "w-0").getSpec().systemID;
    String uid = machine(run, "w-0").getMetadata().getUid();
    rest("POST", "machines/" + id + "/?op=release");
    rest("POST", "machines/?op=allocate", "system_id=" + id, "agent_name=" + uid);
    rest("POST", "machines/" + id + "/?op=set_owner_data", "capi-owner-uid=" + uid);
    run.until(
        "the provider will deploy it again",
        () -> rest("GET", "machines/" + id + "/").contains("\"status_name\":\"Deployed\""));
    assertThat(run.machines()).containsExactly("w-0");
  }

  @Test
  void aRefusedDeploymentIsReportedAndItsHostReleased() {
    ProviderRun run = provisioned();
    faults(refusedDeployments(1, "{\"license_key\": [\"Invalid license key.\"]}"));
    run.provision("w-0", false, "");
    untilFailed(run, "w-0");
    assertThat(machine(run, "w-0").getStatus().failureMessage).contains("Invalid license key");
    assertThat(count("machine")).isZero();
  }

  @Test
  void aMissingImageIsReportedAndTakesNoHost() {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.image = "custom/nothing";
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    untilSaid(run, "MachineDeployed", "spec.image: MAAS has no image nothing");
    assertThat(machine(run, "w-0").getStatus().failureReason).isNull();
    assertThat(made("machine")).isZero();
    run.deprovision("w-0");
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(count("machine")).isZero();
  }

  /** MAAS completes the name, which would boot another version of Kubernetes. */
  @Test
  void noOtherImageWithTheSamePrefixIsDeployed() {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.image = "ubuntu-2204-kube-v1.35.1";
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    untilSaid(run, "MachineDeployed", "spec.image: MAAS has no image ubuntu-2204-kube-v1.35.1 and");
    assertThat(cloud.simulator().faults().calls()).doesNotContainKey("maas:DeployMachine");
    run.delete();
  }

  /** MAAS ignores the system, and searches the series in all of them. */
  @ParameterizedTest
  @CsvSource({"custom/noble, ubuntu/noble", "rhel/8, centos/8", "rhel/9, rhel/9.4"})
  void noImageOfAnotherSystemOrSeriesIsDeployed(String wanted, String other) {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.image = wanted;
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    run.during(Duration.ofSeconds(5));
    assertThat(cloud.simulator().faults().calls()).doesNotContainKey("maas:DeployMachine");
    untilSaid(run, "MachineDeployed", "spec.image", other);
    run.delete();
  }

  @Test
  void aMachineIsDeployedOnceItsImageExists() {
    ProviderRun run = provisioned();
    faults(refusedDeployments(3, "{\"distro_series\": [\"'x' is not a valid distro_series.\"]}"));
    run.provision("w-0", false, "");
    untilSaid(run, "MachineDeployed", "not a valid distro_series");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    assertThat(made("machine")).as("machines taken").isEqualTo(1);
    assertThat(List.of(calls("SetOwnerData"), calls("UpdateMachine")))
        .as("a retry skips the finished steps")
        .containsOnly(1);
  }

  @Test
  void aMachineWaitsForItsUploadAndItsTagAndGetsTheArchitectureOfItsImage() {
    String image =
        "boot-resources/"
            + new JsonObject(
                    rest(
                        "POST", "boot-resources/", "name=custom/new", "architecture=arm64/generic"))
                .getInteger("id");
    ProviderRun run =
        requestWorker(spec -> {
          spec.image = "new";
          spec.tags = List.of("late");
        });
    untilSaid(run, "spec.image", "incomplete");
    rest("PUT", image + "/upload/1/", "content");
    untilSaid(run, "No such tag(s): 'late'", "create");
    assertThat(made("machine")).isZero();

    String arm = systemId("node-002");
    rest("PUT", "machines/" + arm + "/", "architecture=arm64/generic");
    rest("POST", "tags/", "name=late");
    rest("POST", "tags/late/?op=update_nodes", "add=" + systemId("node-001"), "add=" + arm);
    assertThat(untilProvisioned(run, "w-0")).isEqualTo(arm);
  }

  private String systemId(String hostname) {
    return new JsonArray(rest("GET", "machines/?hostname=" + hostname))
        .getJsonObject(0)
        .getString("system_id");
  }

  @Test
  void aMaasWithoutWorkloadAnnotationsGetsOwnerData() {
    faults(
        new Fault(
            "maas:SetOwnerData",
            Fault.Kind.ERROR,
            null,
            0,
            1,
            0,
            400,
            "Unrecognised signature: method=POST op=set_workload_annotations",
            null,
            null));
    String id = untilProvisioned(requestWorker(_ -> {}), "w-0");
    assertThat(rest("GET", "machines/" + id + "/")).contains("capi-owner-uid");
  }

  private static Fault refusedDeployments(int count, String answer) {
    return new Fault(
        "maas:DeployMachine", Fault.Kind.ERROR, null, 0, count, 0, 400, answer, null, null);
  }

  @Test
  void aMissingMatchIsReportedAndAwaited() {
    MaasMachineTemplate template = MaasFixture.template();
    template.getSpec().template.spec.minCPU = 400;
    ProviderRun run = provisioned(MaasFixture.cluster(), template);
    run.provision("w-0", false, "");
    untilSaid(
        run,
        "MachineDeployed",
        "No available machine matches",
        "amd64 with 400 CPUs and 8192 MB, pool default");
    assertThat(Conditions.reason(machine(run, "w-0").getStatus().conditions, "MachineDeployed"))
        .isEqualTo("InsufficientCapacity");
    assertThat(run.snapshot().operations()).hasSize(1);
    assertThat(count("machine")).isZero();
  }

  /** A refused call proves nothing about the machine, however often it is repeated. */
  @Test
  void aStaleListAfterManyRefusedCallsDoesNotCountAsARelease() {
    ProviderRun run = provisioned();
    run.provision("w-0", false, "");
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    faults(fault("maas:*", Fault.Kind.ERROR, 1, 0));
    run.deprovision("w-0");
    run.until("many tries failed", () -> removalTries(run) > 5);
    faults(new Fault("maas:*", Fault.Kind.STALE, null, 0, 2, 100_000, null, null, null, null));
    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(count("machine")).isZero();
  }

  private static int removalTries(ProviderRun run) {
    return run.snapshot().operations().values().stream()
        .filter(operation -> operation.type().endsWith(":delete"))
        .mapToInt(OperationState::attempt)
        .max()
        .orElse(0);
  }
}
