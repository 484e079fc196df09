package io.clusterapi.provider.contract;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootWatch;
import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What every provider with a {@link BootWatch} does for a host whose Node does not join. */
public abstract class BootFailureContract extends OnSimulator<ProviderFixture> {
  private static final String TOKEN = "abcdef.0123456789abcdef";
  private static final String FAILING =
      "#cloud-config\nruncmd:\n- /opt/missing/setup " + TOKEN + "\n";
  private static final Duration OVERDUE = Duration.ofMinutes(11);

  private final String call;
  private final String lastLine;

  /**
   * @param call the call that reads the log, {@code service:Action}
   * @param lastLine a text among the last lines when the program /opt/missing/setup does not exist
   */
  protected BootFailureContract(ProviderFixture fixture, String call, String lastLine) {
    super(fixture);
    this.call = call;
    this.lastLine = lastLine;
  }

  @Test
  void theReadyConditionHasTheFailedStepUntilTheNodeJoins() {
    ProviderRun run = withFailedBoot();
    assertThat(ready(run).getStatus())
        .as("before the host is overdue")
        .isEqualTo(ConditionStatus.TRUE);

    run.until("the failure is known", () -> ready(run).getStatus() == ConditionStatus.FALSE);
    run.restart();
    run.during(OVERDUE);

    assertThat(ready(run).getReason()).isEqualTo(BootFailure.REASON);
    assertThat(ready(run).getMessage())
        .startsWith("A command of cloud-init's runcmd failed")
        .contains(lastLine);
    assertThat(run.known() + ready(run)).doesNotContain(TOKEN);
    assertThat(readings()).isEqualTo(1);

    run.joined("w-0");
    run.until("it is ready again", () -> ready(run).getStatus() == ConditionStatus.TRUE);
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  @Test
  void theLogOfAHostThatJoinsIsNeverRead() {
    ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());
    run.create();

    run.during(OVERDUE);

    assertThat(readings()).isZero();
  }

  @Test
  void aMissingPermissionDoesNoHarm() {
    ProviderRun run = withFailedBoot();
    faults(
        new Fault(
            call, Fault.Kind.ERROR, null, 0, null, 0, 403, "UnauthorizedOperation", null, null));

    run.during(OVERDUE);

    assertThat(readings()).isBetween(1L, 3L);
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  private ProviderRun withFailedBoot() {
    ProviderRun run = ProviderRun.of(fixture, cloud, fixture.declared());
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.provision("w-0", false, "");
    run.surroundings()
        .secrets()
        .put(ProviderCluster.KEY.namespace(), "w-0", Map.of("value", FAILING));
    run.until("the host runs", () -> run.provisioned("w-0"));
    await()
        .until(() ->
            cloud.simulator().machines().all().stream()
                .anyMatch(host -> cloud.simulator().machines().bootFailed(host.id())));
    return run;
  }

  private long readings() {
    return cloud.simulator().faults().calls().getOrDefault(call, 0);
  }

  private static Condition ready(ProviderRun run) {
    return run.machine("w-0").getConditions().stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .findFirst()
        .orElseThrow();
  }
}
