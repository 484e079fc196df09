package io.clusterapi.clusterctl.command.rollout;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.FleetOptions;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.rollout.Fleet;
import io.clusterapi.clusterctl.rollout.FleetStatus;
import io.clusterapi.clusterctl.rollout.FleetWaits;
import io.clusterapi.clusterctl.rollout.RolloutClient;
import io.clusterapi.clusterctl.rollout.StatusText;
import io.clusterapi.clusterctl.rollout.Steering;
import io.clusterapi.model.Mapper;
import io.clusterapi.rollout.PolicyState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rollout status}. */
@Command(
    name = "status",
    description =
        "Shows the stages of each rollout, and what each cluster with a pending change is waiting for.",
    footer = {
      "",
      "Exit codes: 0 complete, 3 in progress, 4 stopped by a failure,",
      "5 paused or awaiting an approval."
    })
final class RolloutStatus implements Callable<Integer> {
  private static final int STOPPED = 4;
  private static final int NEEDS_A_PERSON = 5;
  private static final Duration REFRESH = Duration.ofMillis(500);

  /** An edit takes a moment to show, so a watch believes only an end that lasts this long. */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  private final Terminal terminal;
  private List<String> shown = List.of();
  private FleetWaits waits;
  private boolean failing;

  @Mixin private FleetOptions options;

  @Parameters(
      arity = "0..1",
      defaultValue = "",
      paramLabel = "POLICY",
      description =
          "Name of a RolloutPolicy. Default: all policies, and the clusters that have none.")
  private String policy;

  @Option(names = "--all", description = "Lists every cluster that is not up to date.")
  private boolean all;

  @Option(
      names = {"-w", "--watch"},
      description =
          "Follows the rollout until it is complete or stopped. With -o json, prints one line for each change.")
  private boolean watch;

  @Option(
      names = "--keep-going",
      description =
          "Keeps watching even if a failure has stopped the rollout."
              + " Use it, for example, to wait for recovery after you revert the failed change.")
  private boolean keepGoing;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description = "Stops watching after this time. Default: no timeout.")
  private Integer timeout;

  RolloutStatus(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!watch && (keepGoing || timeout != null)) {
      throw new Failure("--keep-going and --timeout require --watch.", "Add --watch.");
    }
    policy = Steering.findPolicyName(policy).orElse(policy);
    ApiClient api = options.management.connect(terminal);
    String namespace = options.namespace(api);
    Fleet fleet = Fleet.read(api, namespace, terminal::warn);
    RolloutClient rollouts = new RolloutClient(api);
    FleetStatus status = judge(rollouts, fleet, namespace);
    waits = new FleetWaits(api, terminal.clock());
    if (watch) {
      List<Watch> watches = fleet.follow(api);
      try {
        status = follow(api, rollouts, fleet, namespace);
      } finally {
        watches.forEach(Watch::close);
      }
    }
    show(status, fleet, true);
    return switch (status.state()) {
      case Complete -> 0;
      case InProgress -> ExitCodes.NOT_AVAILABLE;
      case Stopped -> STOPPED;
      case Paused, AwaitingApproval -> NEEDS_A_PERSON;
    };
  }

  private FleetStatus judge(RolloutClient rollouts, Fleet fleet, String namespace) {
    FleetStatus status = FleetStatus.of(rollouts.read(fleet), namespace, policy);
    if (!policy.isEmpty() && status.policies().isEmpty()) {
      throw Steering.noPolicy(namespace, policy);
    }
    return status;
  }

  private FleetStatus follow(ApiClient api, RolloutClient rollouts, Fleet fleet, String namespace)
      throws InterruptedException {
    long start = System.nanoTime();
    long unsettled = start;
    while (true) {
      Optional<FleetStatus> status = poll(rollouts, fleet, namespace);
      long now = System.nanoTime();
      if (status.isEmpty() || !hasEnded(status.get())) {
        status.ifPresent(current -> show(current, fleet, false));
        unsettled = now;
      }
      boolean late = timeout != null && now - start >= TimeUnit.SECONDS.toNanos(timeout);
      if (late || now - unsettled >= SETTLING.toNanos()) {
        // A broken watch is silent, so the exit code comes from a new read.
        FleetStatus read =
            judge(new RolloutClient(api), Fleet.read(api, namespace, _ -> {}), namespace);
        if (late || hasEnded(read)) {
          return read;
        }
        unsettled = now;
      }
      Thread.sleep(REFRESH.toMillis());
    }
  }

  /** Empty after a failure. A watch outlasts a gateway that is busy or restarts. */
  private Optional<FleetStatus> poll(RolloutClient rollouts, Fleet fleet, String namespace) {
    try {
      FleetStatus status = FleetStatus.of(rollouts.read(fleet), namespace, policy);
      failing = false;
      return Optional.of(status);
    } catch (Failure failure) {
      if (!failing) {
        terminal.warn("The status may be out of date: " + failure.getMessage());
      }
      failing = true;
      return Optional.empty();
    }
  }

  private boolean hasEnded(FleetStatus status) {
    return status.state() == PolicyState.State.Complete
        || (status.state() == PolicyState.State.Stopped && !keepGoing);
  }

  private void show(FleetStatus status, Fleet fleet, boolean last) {
    List<String> lines =
        watch && options.format == FleetOptions.Format.json
            ? List.of(Mapper.valueToTree(status).toString())
            : options.render(status, describe(status, fleet));
    if (watch && terminal.interactive() && options.format == FleetOptions.Format.text) {
      draw(lines, last);
    } else if (!lines.equals(shown)) {
      if (!shown.isEmpty() && options.format != FleetOptions.Format.json) {
        terminal.out().println("---");
      }
      lines.forEach(options.out(terminal)::println);
      shown = lines;
    }
  }

  private List<String> describe(FleetStatus status, Fleet fleet) {
    return options.format == FleetOptions.Format.text
        ? StatusText.of(
            status, waits.find(status, fleet), FleetOptions.mostClusters(all), terminal.columns())
        : List.of();
  }

  /** The last picture stays, so it is not cut to the terminal's size. */
  private void draw(List<String> lines, boolean last) {
    List<String> fitting = last ? List.of() : terminal.fitting(lines);
    if (!fitting.equals(shown)) {
      terminal.redraw(shown, fitting);
      shown = fitting;
    }
    if (last) {
      lines.forEach(terminal.out()::println);
    }
  }
}
