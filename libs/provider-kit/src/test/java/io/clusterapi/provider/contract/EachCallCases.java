package io.clusterapi.provider.contract;

import io.clusterapi.simulator.cloud.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.DynamicTest;

/**
 * A kill, a lost answer and a conflict at each call of a managed cluster's creation, change and
 * deletion. Reads count too.
 */
final class EachCallCases {
  private record Stage(String name, Consumer<ProviderRun> act) {
    /** Each stage ends at rest, so that no call falls into the next stage by chance. */
    void play(ProviderRun run) {
      act.accept(run);
      if (!run.gone()) {
        run.during(Duration.ofSeconds(90));
      }
    }
  }

  private final ManagedFixture fixture;
  private final ContractCases cases;
  private final List<Stage> stages;

  EachCallCases(ManagedFixture fixture, ContractCases cases) {
    this.fixture = fixture;
    this.cases = cases;
    this.stages =
        List.of(
            new Stage("creation", ProviderRun::create),
            new Stage("change", fixture::change),
            new Stage("deletion", ProviderRun::delete));
  }

  List<DynamicTest> all() {
    ProviderRun run = cases.run(fixture.declared());
    List<DynamicTest> all = new ArrayList<>();
    for (Stage stage : stages) {
      Map<String, Integer> before = CallLog.calls(run);
      stage.play(run);
      for (String call : CallLog.more(before, CallLog.calls(run))) {
        all.add(
            troubled(
                stage,
                call + " meets a conflict",
                next -> Trouble.in(next).conflict(call, fixture.conflict())));
        all.add(
            troubled(
                stage,
                call + " loses its answer",
                next -> Trouble.in(next).throughATry(call, Fault.Kind.FAIL_AFTER)));
        all.add(
            troubled(
                stage,
                call + " ends in a kill",
                next -> {
                  Trouble trouble = Trouble.in(next).once(call, Fault.Kind.FAIL_AFTER);
                  next.killWhen(trouble::struck);
                  return trouble;
                }));
      }
    }
    return all;
  }

  private DynamicTest troubled(Stage chosen, String name, Function<ProviderRun, Trouble> begin) {
    return cases.named(
        chosen.name + ": " + name,
        run -> {
          for (Stage stage : stages) {
            Optional<Trouble> trouble =
                Optional.of(run).filter(_ -> stage.equals(chosen)).map(begin);
            stage.play(run);
            trouble.ifPresent(Trouble::hasStruck);
            trouble.ifPresent(Trouble::over);
          }
        });
  }
}
