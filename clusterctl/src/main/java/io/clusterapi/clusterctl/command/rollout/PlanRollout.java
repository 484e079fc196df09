package io.clusterapi.clusterctl.command.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.FleetOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.rollout.Fleet;
import io.clusterapi.clusterctl.rollout.FleetPlan;
import io.clusterapi.clusterctl.rollout.FleetProposal;
import io.clusterapi.model.conversion.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rollout plan}: reads, and asks the API only for dry runs. */
@Command(
    name = "plan",
    description =
        "Shows which clusters a rollout will change, in what order, and the earliest time at"
            + " which each change can start.",
    footer = {
      "",
      "Examples:",
      "  clusterctl rollout plan",
      "  clusterctl rollout plan -f class.yaml -f policy.yaml --each 20m"
    })
final class PlanRollout implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private FleetOptions options;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "Manifests whose changes are included in the plan, without being applied; - reads"
              + " standard input. Default: the plan covers only the changes that are already pending.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--each",
      paramLabel = "DURATION",
      defaultValue = "0s",
      description =
          "Estimated duration of one cluster's rollout, such as 20m, used to calculate the start times."
              + " Default: 0s.")
  private String each;

  @Option(names = "--all", description = "Lists all clusters, even in large stages.")
  private boolean all;

  PlanRollout(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    Duration duration =
        Durations.parse(each)
            .filter(seconds -> seconds >= 0)
            .map(Duration::ofSeconds)
            .orElseThrow(() ->
                new Failure(
                    "--each is \"%s\", which is not a valid duration.".formatted(each),
                    "Use a value such as 20m."));
    List<ObjectNode> manifests = PlanTopology.read(terminal, files);
    ApiClient api = options.management.connect(terminal);
    manifests.forEach(one ->
        one.withObject("/metadata")
            .putIfAbsent("namespace", one.textNode(options.management.namespace(api))));
    Fleet fleet = Fleet.read(api, options.namespace(api), terminal::warn);
    Instant now = terminal.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    FleetPlan plan = FleetProposal.of(api, fleet, manifests, terminal::warn).plan(now, duration);
    List<String> text = new ArrayList<>(plan.lines(now, FleetOptions.mostClusters(all)));
    if (duration.isZero()
        && plan.steps().stream().anyMatch(step -> step.wave() != null && step.wave() > 1)) {
      text.add(
          "The times exclude the duration of each cluster's rollout; to include it,"
              + " add --each 20m.");
    }
    if (!files.isEmpty()) {
      text.add("Nothing was applied.");
    }
    options.render(plan, text).forEach(options.out(terminal)::println);
    return plan.unplanned().isEmpty() ? 0 : ExitCodes.FAILED;
  }
}
