package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** Faults of the simulated cloud during a run. */
final class Trouble {
  /** The delay with which clouds show new resources. The provider waits twice as long. */
  private static final Duration STALE = Duration.ofSeconds(5);

  private final ProviderRun run;
  private final Faults faults;
  private final List<Fault> rules = new ArrayList<>();
  private boolean staleAfterwards;
  private boolean aMoment;
  private boolean struck;
  private Instant struckAt;
  private Instant actedAt = Instant.EPOCH;
  private Instant hiddenSince;

  private Trouble(ProviderRun run) {
    this.run = run;
    this.faults = run.surroundings().simulator().faults();
    run.beforeEachAct(this::beforeEachAct);
  }

  static Trouble in(ProviderRun run) {
    return new Trouble(run);
  }

  Trouble once(String call, Fault.Kind kind) {
    return rule(new Fault(call, kind, null, 0, 1, 0, null, null, null, null));
  }

  /** The call fails as often as one try repeats it, so the try fails. */
  Trouble throughATry(String call, Fault.Kind kind) {
    int times = run.fixture().callsWithinTry();
    return rule(new Fault(call, kind, null, 0, times, 0, null, null, null, null));
  }

  /**
   * Four server errors, then throttling. One try makes up to four calls, so three errors would not
   * fail it.
   */
  Trouble refuse(String call) {
    rule(new Fault(call, Fault.Kind.ERROR, null, 0, 4, 0, null, null, null, null));
    return rule(new Fault(call, Fault.Kind.THROTTLE, 0.99, 1, 2, 0, null, null, null, null));
  }

  /** Some answers of this call show the state before the run. */
  Trouble stale(String call) {
    return rule(new Fault(call, Fault.Kind.STALE, null, 0, 3, 100_000, null, null, null, null));
  }

  Trouble conflict(String call, String code) {
    return rule(new Fault(call, Fault.Kind.ERROR, null, 0, 3, 0, 409, code, null, null));
  }

  /** Every such call is an invalid request. */
  Trouble reject(String call) {
    return rule(
        new Fault(
            call, Fault.Kind.ERROR, null, 0, null, 0, 400, "InvalidParameterValue", null, null));
  }

  /** The first such call passes, and the second is an invalid request. */
  Trouble rejectSecond(String call) {
    long seed =
        LongStream.iterate(0, next -> next + 1)
            .filter(candidate -> {
              Random draws = new Random(candidate);
              return draws.nextDouble() >= 0.5 && draws.nextDouble() < 0.5;
            })
            .findFirst()
            .orElseThrow();
    return rule(
        new Fault(
            call, Fault.Kind.ERROR, 0.5, seed, 1, 0, 400, "InvalidParameterValue", null, null));
  }

  Trouble throttle(String call) {
    return rule(new Fault(call, Fault.Kind.THROTTLE, null, 0, null, 0, null, null, null, null));
  }

  Trouble refuseForEver(String call) {
    return rule(new Fault(call, Fault.Kind.ERROR, null, 0, null, 0, null, null, null, null));
  }

  /** After its first stale answer, this call shows the state before the run for some seconds. */
  Trouble staleForAMoment(String call) {
    aMoment = true;
    return rule(new Fault(call, Fault.Kind.STALE, null, 0, null, 100_000, null, null, null, null));
  }

  Trouble quota(String type, int limit) {
    return rule(
        new Fault(null, Fault.Kind.QUOTA, null, 0, null, 0, null, null, type, Math.max(0, limit)));
  }

  /** After the fault, all reads show for some seconds the state before that call. */
  Trouble staleAfterwards() {
    staleAfterwards = true;
    return this;
  }

  private Trouble rule(Fault fault) {
    rules.add(fault);
    faults.replace(rules);
    return this;
  }

  private void beforeEachAct() {
    // Not earlier: the resources of preceding calls must stay visible.
    Instant now = Instant.now();
    if (aMoment && struckAt == null && struck()) {
      struckAt = run.now();
    }
    if (aMoment && struckAt != null && run.now().isAfter(struckAt.plus(STALE))) {
      over();
    }
    if (!staleAfterwards) {
      return;
    }
    if (struckAt == null && struck()) {
      struckAt = run.now();
      hiddenSince = actedAt;
    }
    actedAt = now;
    if (struckAt == null) {
      return;
    }
    if (run.now().isAfter(struckAt.plus(STALE))) {
      faults.replace(List.of());
      staleAfterwards = false;
      return;
    }
    faults.replace(List.of());
    faults.show(hiddenSince);
  }

  boolean struck() {
    struck |= faults.list().stream().anyMatch(rule -> rule.hits() > 0);
    return struck;
  }

  /** How often the first fault has occurred. */
  int hits() {
    return faults.list().getFirst().hits();
  }

  void hasStruck() {
    assertThat(struck()).as("the fault has struck").isTrue();
  }

  void over() {
    staleAfterwards = false;
    aMoment = false;
    struck();
    faults.replace(List.of());
  }
}
