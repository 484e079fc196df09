package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.LogFile;
import io.clusterapi.local.Component;
import io.clusterapi.local.LogFollower;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.JournalFollower;
import io.clusterapi.local.install.Systemd;
import io.clusterapi.local.log.LogEntry;
import io.clusterapi.local.log.LogFilter;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "logs",
    description = "Shows a service's log, or the recent warnings of all services if you name none.",
    mixinStandardHelpOptions = true)
final class LogsCommand implements Callable<Integer> {
  private static final int OF_ALL = 10;
  private static final int JOURNAL_LINES = 20_000;

  @ParentCommand private Capi capi;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SERVICE",
      description = "Component name, such as machine-svc, gateway or kafka.")
  private String service;

  @Option(
      names = {"-f", "--follow"},
      description = "Streams new lines until you press Ctrl-C.")
  private boolean follow;

  @Option(names = "--tail", paramLabel = "LINES", description = "Number of recent lines to show.")
  private Integer tail;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      description =
          "Minimum log level: ${COMPLETION-CANDIDATES}. Default: INFO for a single service or with --follow, otherwise WARN.")
  private LogEntry.Level level;

  @Option(names = "--traces", description = "Includes stack traces.")
  private boolean traces;

  @Override
  public Integer call() throws Exception {
    StateFolder state = capi.state();
    List<Component> chosen = service == null ? Component.values() : List.of(named());
    Optional<Systemd> systemd = capi.installation().map(Installation::systemd);
    List<Component> present =
        chosen.stream()
            .filter(each ->
                systemd.isPresent()
                    ? systemd.get().components().contains(each)
                    : Files.exists(state.log(each)))
            .toList();
    if (present.isEmpty() && systemd.isPresent()) {
      throw new Failure(
          "The installation has no component %s.".formatted(service),
          "To list the installation's components: sudo capi status");
    }
    if (present.isEmpty()) {
      throw new Failure(
          "There is no log yet%s.".formatted(service == null ? "" : " of " + service),
          "Start the management plane: ./capi up --detach");
    }
    boolean several = chosen.size() > 1;
    Map<Component, LogFilter> filters = new TreeMap<>();
    present.forEach(each -> filters.put(each, new LogFilter(least(several), traces)));
    long shown = 0;
    for (Component component : present) {
      int lines = tail != null ? tail : several ? OF_ALL : Integer.MAX_VALUE;
      List<String> written =
          systemd.isPresent()
              ? systemd.get().log(component, JOURNAL_LINES)
              : LogFile.tail(state.log(component), Integer.MAX_VALUE).lines().toList();
      List<String> last = filters.get(component).last(written, lines);
      last.forEach(line -> capi.terminal().line(prefix(component, several) + line));
      shown += last.size();
    }
    if (shown == 0 && !follow) {
      capi.terminal()
          .line(
              "No log entries at level %s or above. For more, add --level INFO"
                  .formatted(least(several)));
    }
    if (follow) {
      BiConsumer<Component, String> show =
          (component, line) ->
              filters
                  .get(component)
                  .shown(line)
                  .ifPresent(text -> capi.terminal().line(prefix(component, several) + text));
      if (systemd.isPresent()) {
        JournalFollower.follow(present, show);
      } else {
        LogFollower.follow(state, present, show);
      }
    }
    return 0;
  }

  private LogEntry.Level least(boolean several) {
    if (level != null) {
      return level;
    }
    return several && !follow ? LogEntry.Level.WARN : LogEntry.Level.INFO;
  }

  private String prefix(Component component, boolean several) {
    return several ? capi.terminal().faint("%-17s".formatted(component.id())) : "";
  }

  private Component named() {
    return Component.named(service)
        .orElseThrow(() ->
            new Failure(
                "There is no service '%s'.".formatted(service),
                "Choose from: "
                    + Component.values().stream()
                        .map(Component::id)
                        .collect(Collectors.joining(", "))));
  }
}
