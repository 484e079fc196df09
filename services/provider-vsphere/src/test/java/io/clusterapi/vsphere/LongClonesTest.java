package io.clusterapi.vsphere;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.Background;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Clones that last longer than the provider searches for their virtual machine. */
class LongClonesTest extends OnSimulator<VSphereFixture> {
  /** Real time, longer than any test: a clone ends only when the test ends it. */
  private static final Duration CLONE = Duration.ofMinutes(9);

  /** Simulated time. */
  private static final Duration SEARCH = Duration.ofMinutes(10);

  /** So often the provider asks for the running clone before it ends. */
  private static final int READS = 3;

  LongClonesTest() {
    super(new VSphereFixture(CLONE));
  }

  @Test
  void aMachineDeletedDuringItsCloneLeavesNothing() {
    ProviderRun run = provisioned(VSphereFixture.cluster(), VSphereFixture.template());
    beginClone(run);
    run.deprovision("w-0");
    run.during(SEARCH);
    cloud.simulator().skip(CLONE);
    run.until("the machine is gone", () -> run.machines().isEmpty());
    nothingTurnsUp();
  }

  @Test
  void aMachineDeletedDuringItsCloneAfterARestartLeavesNothing() {
    ProviderRun run = provisioned(VSphereFixture.cluster(), VSphereFixture.template());
    beginClone(run);
    run.restart();
    run.deprovision("w-0");
    endCloneDuring(() -> run.during(SEARCH));
    run.until("the machine is gone", () -> run.machines().isEmpty());
    nothingTurnsUp();
  }

  @Test
  void aCloneWithALostAnswerIsNotRepeated() {
    ProviderRun run = provisioned(VSphereFixture.cluster(), VSphereFixture.template());
    beginClone(run);
    endCloneDuring(() -> run.during(SEARCH));
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    assertThat(made("virtual-machine")).isEqualTo(1);
    run.delete();
  }

  @Test
  void aTaskThatIsNotVisibleAtOnceDoesNotRestartItsClone() {
    ProviderRun run = provisioned(VSphereFixture.cluster(), VSphereFixture.template());
    faults(
        new Fault(
            "vsphere:RetrievePropertiesEx",
            Fault.Kind.STALE,
            null,
            0,
            null,
            150,
            null,
            null,
            null,
            null));
    run.provision("w-0", false, "");
    endCloneDuring(() -> run.until("the clone has ended", () -> !live().isEmpty()));
    assertThat(cloud.simulator().faults().calls()).containsEntry("vsphere:CloneVM_Task", 1);
    faults();
    run.until("the machine is provisioned", () -> run.provisioned("w-0"));
    run.delete();
  }

  private void beginClone(ProviderRun run) {
    faults(once("vsphere:CloneVM_Task", Fault.Kind.FAIL_AFTER));
    run.provision("w-0", false, "");
    run.until(
        "the clone has begun",
        () -> cloud.simulator().faults().list().stream().anyMatch(rule -> rule.hits() > 0));
    assertThat(live()).as("clones take a while").isEmpty();
  }

  /** An operation that follows the clone blocks the run, so another thread ends the clone. */
  private void endCloneDuring(Runnable steps) {
    CompletableFuture<Void> ended =
        Background.run(() -> {
          await().until(() -> countCalls("CloneVM_Task") > 0);
          int before = countCalls("RetrievePropertiesEx");
          await().until(() -> countCalls("RetrievePropertiesEx") >= before + READS);
          cloud.simulator().skip(CLONE);
        });
    steps.run();
    ended.join();
  }

  private int countCalls(String method) {
    return cloud.simulator().faults().calls().getOrDefault("vsphere:" + method, 0);
  }

  private void nothingTurnsUp() {
    cloud.simulator().skip(CLONE);
    assertThat(live()).isEmpty();
  }
}
