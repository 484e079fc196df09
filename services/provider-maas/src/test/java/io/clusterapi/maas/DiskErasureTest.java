package io.clusterapi.maas;

import static io.clusterapi.simulator.maas.MaasCloud.API_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Releases that take as long as real erasures do. */
class DiskErasureTest extends MaasOnSimulator {
  private static final Duration ERASURE = Duration.ofHours(5);

  private ProviderRun run;
  private String id;

  DiskErasureTest() {
    super(new MaasFixture(ERASURE));
  }

  @Test
  void aDeletionWaitsForOneErasureDespiteALostAnswerAndARestart() {
    deployWorker();
    faults(once("maas:ReleaseMachine", Fault.Kind.FAIL_AFTER));
    run.deprovision("w-0");
    untilSaid(run, "erasing the disks of machine " + id);
    run.restart();
    run.during(Duration.ofMinutes(5));
    assertThat(reason()).isEqualTo("ErasingDisks");
    assertThat(disk()).isNotEmpty();

    finishRelease();

    assertThat(disk()).isEmpty();
    assertThat(calls("ReleaseMachine")).isEqualTo(1);
  }

  @Test
  void aFailedErasureStaysReportedWhileItIsRepeated() {
    failErasure();
    run.during(Duration.ofMinutes(3));
    assertThat(reason()).isEqualTo("DeletionFailed");

    rest("POST", "tags/faulty/?op=update_nodes", "remove=" + id);
    finishRelease();

    assertThat(disk()).isEmpty();
  }

  @Test
  void theDeletionEndsWhenAMachineThatCannotBeErasedIsMarkedBroken() {
    failErasure();

    operate(API_KEY, id, "mark_broken");

    run.until("the machine is gone", () -> run.machines().isEmpty());
    assertThat(rest("GET", "machines/" + id + "/")).contains("\"status_name\":\"Broken\"");
  }

  @Test
  void aMachineThatNeverGotItsBootstrapDataIsNotErased() {
    run = provisioned();
    faults(fault("maas:DeployMachine", Fault.Kind.ERROR, 1, 0));
    run.provision("w-0", false, "");
    run.until("its deployment is refused", () -> calls("DeployMachine") > 0);
    id = live().stream().filter(fixture::host).findFirst().orElseThrow().id();

    assertReleasedWithoutErasure();
  }

  @Test
  void theSettingKeepsTheDisks() {
    fixture.keepDisks();
    deployWorker();

    assertReleasedWithoutErasure();

    assertThat(disk()).isNotEmpty();
  }

  private void assertReleasedWithoutErasure() {
    run.deprovision("w-0");
    run.until("it is being released", () -> calls("ReleaseMachine") > 0);
    assertThat(rest("GET", "machines/" + id + "/")).contains("\"status_name\":\"Releasing\"");
    assertThat(reason()).isEqualTo("Deleting");
    finishRelease();
  }

  private void deployWorker() {
    run = requestWorker(_ -> {});
    id = untilProvisioned(run, "w-0");
  }

  private void failErasure() {
    deployWorker();
    rest("POST", "tags/faulty/?op=update_nodes", "add=" + id);
    run.deprovision("w-0");
    untilSaid(run, "erasing the disks");
    run.during(Duration.ofMinutes(3));
    cloud.simulator().skip(ERASURE);
    untilSaid(run, "again", "Failed to erase disks", "mark it broken");
  }

  private void finishRelease() {
    cloud.simulator().skip(ERASURE);
    run.until("the machine is gone", () -> run.machines().isEmpty());
  }

  private String reason() {
    return Conditions.reason(machine(run, "w-0").getStatus().conditions, "Ready");
  }

  private String disk() {
    return cloud.simulator().resources().stream()
        .filter(resource -> resource.id().equals(id))
        .findFirst()
        .orElseThrow()
        .secret("disk");
  }
}
