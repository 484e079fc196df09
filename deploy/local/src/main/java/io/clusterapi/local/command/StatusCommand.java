package io.clusterapi.local.command;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.ComponentStatus;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Replica;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StackStatus;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.install.Systemd;
import io.clusterapi.local.server.Membership;
import io.clusterapi.local.server.RestoreRecord;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.local.upgrade.UpgradeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "status",
    description =
        "Shows the status of each component. Exits with 0 if all started components are healthy, otherwise with 1.",
    mixinStandardHelpOptions = true)
final class StatusCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Override
  public Integer call() {
    List<ComponentStatus> all = StackStatus.of(capi.state());
    if (capi.installation().isPresent()) {
      return showInstallation(capi.server(), all) ? 0 : 1;
    }
    if (all.stream().allMatch(each -> each.condition() == ComponentStatus.Condition.STOPPED)) {
      capi.terminal()
          .line(
              capi.lacksInstallation()
                  ? capi.notRunning().text()
                  : "Nothing is running. Start the management plane: ./capi up --detach");
      return 1;
    }
    boolean anyRuns =
        all.stream()
            .anyMatch(each ->
                each.condition() != ComponentStatus.Condition.STOPPED
                    && each.condition() != ComponentStatus.Condition.ENDED);
    if (!anyRuns) {
      capi.terminal()
          .line(
              "Nothing is running: the management plane stopped without ./capi down."
                  + " Start it again: ./capi up --detach");
      return 1;
    }
    capi.terminal().line(table(all));
    List<ComponentStatus> trouble = all.stream().filter(ComponentStatus::isTrouble).toList();
    for (ComponentStatus each : trouble) {
      String name = each.component().id();
      each.troubles().forEach(why -> capi.terminal().line(name + ": " + why));
      capi.terminal().line("See its log: ./capi logs " + name);
    }
    return showReplicas() && trouble.isEmpty() ? 0 : 1;
  }

  /** Returns whether every unit is healthy. */
  private boolean showInstallation(Installation installation, List<ComponentStatus> all) {
    Terminal terminal = capi.terminal();
    Systemd systemd = installation.systemd();
    List<Component> installed = systemd.components();
    List<ComponentStatus> units =
        all.stream().filter(each -> installed.contains(each.component())).toList();
    terminal.line(
        "Release %s, with %s clouds"
            .formatted(
                installation.currentRelease().map(Release::name).orElse("unknown"),
                CloudChoice.of(installation.options()).adjective()));
    UpgradeRecord.findUnfinished(installation.layout())
        .ifPresent(text -> terminal.line("warning: " + text));
    installation.findUnappliedChange().ifPresent(change -> terminal.line("warning: " + change));
    List<String> problems = new ArrayList<>(installation.findUnwritableDirectories());
    new RestoreRecord(installation).findUnfinished().map(Failure::text).ifPresent(problems::add);
    problems.forEach(problem -> terminal.line("warning: " + problem));
    Membership membership = new Membership(installation, terminal::line);
    Optional<Failure> removal = membership.findRemoval();
    if (removal.isPresent()) {
      terminal.line(removal.get().text());
      return false;
    }
    if (new StackRecords(capi.state()).running().isEmpty()) {
      terminal.line(capi.notRunning().text());
      return false;
    }
    terminal.line(table(units));
    for (ComponentStatus each : units) {
      String name = each.component().id();
      int restarts = systemd.restarts(each.component());
      if (restarts > 0) {
        terminal.line("%s: restarts by systemd: %d".formatted(name, restarts));
      }
      each.troubles().forEach(why -> terminal.line(name + ": " + why));
      if (each.condition() != ComponentStatus.Condition.READY) {
        terminal.line("See its log: sudo capi logs " + name);
      }
    }
    if (membership.isEnabled()) {
      membership.show();
    }
    return problems.isEmpty()
        && units.stream().allMatch(each -> each.condition() == ComponentStatus.Condition.READY);
  }

  /** Answers whether all further replicas run and are healthy. */
  private boolean showReplicas() {
    boolean all = true;
    for (Component service : Component.services()) {
      for (Replica replica : Replica.further(service, Replica.MOST)) {
        Optional<ProcessRecord> record = replica.read(capi.state());
        if (record.flatMap(ProcessRecord::running).isPresent()) {
          capi.terminal()
              .line(
                  "%s runs as process %s at %s."
                      .formatted(replica.id(), pid(record.get()), address(record.get())));
          List<String> troubles = troublesOf(service, record.get().port());
          troubles.forEach(why -> capi.terminal().line(replica.id() + ": " + why));
          all &= troubles.isEmpty();
        } else if (record.isPresent()) {
          all = false;
          capi.terminal()
              .line(
                  "%s has exited. See its log: %s"
                      .formatted(replica.id(), replica.log(capi.state())));
        }
      }
    }
    return all;
  }

  private List<String> troublesOf(Component service, int port) {
    ManagementPki pki = new ManagementPki(capi.state());
    return StackStatus.isReady(service, port, pki)
        ? StackStatus.troubles(service, port, pki)
        : List.of();
  }

  private static String table(List<ComponentStatus> all) {
    return AsciiTable.getTable(
        AsciiTable.NO_BORDERS,
        all,
        List.of(
            column("COMPONENT").with(each -> each.component().id()),
            column("STATE").with(each -> each.condition().words()),
            column("PID").with(each -> each.record().map(StatusCommand::pid).orElse("-")),
            column("ADDRESS").with(each -> each.record().map(StatusCommand::address).orElse("-")),
            column("MEMORY").with(StatusCommand::memory)));
  }

  private static Column column(String name) {
    return new Column()
        .header(name)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT);
  }

  private static String pid(ProcessRecord record) {
    return Long.toString(record.identity().pid());
  }

  private static String address(ProcessRecord record) {
    return "127.0.0.1:" + record.port();
  }

  private static String memory(ComponentStatus status) {
    return status.memoryBytes().isEmpty()
        ? "-"
        : String.format(Locale.ROOT, "%d MB", status.memoryBytes().getAsLong() / (1024 * 1024));
  }
}
