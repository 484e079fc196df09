package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.ChildSettings;
import io.clusterapi.embedded.ProcessIdentity;
import io.clusterapi.embedded.ProcessRecord;
import io.clusterapi.local.Component;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.ProcessDescriptions;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.ExecScript;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Systemd;
import io.clusterapi.local.server.Membership;
import io.clusterapi.local.server.RestoreRecord;
import io.clusterapi.local.server.ServerFiles;
import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.local.terminal.Terminal;
import io.clusterapi.local.upgrade.UpgradeRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "run",
    description =
        "Runs one component of an installation in the foreground. The systemd units use this command.",
    mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Parameters(
      arity = "0..1",
      paramLabel = "COMPONENT",
      description = "Component name, such as machine-svc, gateway or kafka.")
  private String name = "";

  @Option(
      names = "--prepare",
      description =
          "Creates missing keys and certificates, without starting a component. capi install uses this option.")
  private boolean prepare;

  @Override
  public Integer call() throws IOException {
    Installation installation = capi.server();
    // The start script names its own process, which the component replaces.
    Optional<ProcessIdentity> script =
        Optional.ofNullable(Long.getLong("capi.script-pid"))
            .flatMap(ProcessHandle::of)
            .flatMap(ProcessIdentity::of);
    if (script.isEmpty() || !installation.host().user().equals(InstallLayout.USER)) {
      throw new Failure(
          "Only an installation's systemd units run this command, as the user capi.",
          "Start the units: sudo systemctl start capi.target");
    }
    UpgradeRecord.requireNoOpenRestore(installation.layout());
    Options options = installation.options();
    if (prepare) {
      prepareState(options);
      return 0;
    }
    Component component =
        Component.named(name)
            .filter(options.components()::contains)
            .orElseThrow(() ->
                new Failure(
                    "The installation has no component '%s'.".formatted(name),
                    "Choose from " + options.components() + "."));
    if (new StackRecords(options.state()).running().containsKey(component)) {
      throw new Failure(
          name + " is already running.",
          "Stop the running component first: sudo systemctl stop " + Systemd.unit(component));
    }
    // After an interrupted change of clouds, no provider may act on the other clouds' clusters.
    if (!SettingsFile.read(options.state().cloudChoice())
        .text()
        .strip()
        .equals(CloudChoice.of(options).name())) {
      throw new Failure(
          "The state directory %s has not been set up by capi install for %s clouds."
              .formatted(options.state().root(), CloudChoice.of(options).adjective()),
          "Check that the state directory's disk is mounted, and run: sudo capi install");
    }
    Optional<Failure> removal = new Membership(installation, Terminal::error).findRemoval();
    if (removal.isPresent()) {
      Terminal.error("error: " + removal.get().text());
      stopGateway(installation);
      return Systemd.NO_RESTART;
    }
    installation.findUnappliedChange().ifPresent(change -> Terminal.error("warning: " + change));
    ChildSettings process =
        new ProcessDescriptions(optionsOf(component, installation)).prepare(component);
    new ProcessRecord(process.name(), script.get(), process.port()).write(process.recordFile());
    capi.terminal().data(ExecScript.render(process));
    return 0;
  }

  /**
   * The gateway has no database, so it learns of a removal at its restart. The sandbox hides a
   * gateway with a privileged port from {@link ProcessHandle}, but lets a signal through.
   */
  private static void stopGateway(Installation installation) {
    new StackRecords(installation.layout().state())
        .read(Component.GATEWAY)
        .ifPresent(
            gateway -> installation.host().run("sh", "-c", "kill " + gateway.identity().pid()));
  }

  /** The installation's options, with the settings that depend on its files. */
  static Options optionsOf(Component component, Installation installation) {
    Options options = installation.options();
    Map<String, String> settings = new TreeMap<>(options.serviceSettings());
    if (component == Component.CONTROL_PLANE) {
      settings.putAll(new ServerFiles(installation).backupSetting());
    }
    // The old credentials already work, and a GitOps tool would create its clusters a second time.
    if (component == Component.GATEWAY && new RestoreRecord(installation).isOpen()) {
      settings.put("capi.http.host", "127.0.0.1");
    }
    return options.withServiceSettings(settings);
  }

  private static void prepareState(Options options) throws IOException {
    StateFolder state = options.state();
    Set<Component> running = new StackRecords(state).running().keySet();
    for (Component component : Component.values()) {
      if (!running.contains(component)) {
        Files.deleteIfExists(state.record(component));
      }
    }
    InstallCommand.steps().forEach(step -> step.prepareState(options));
    new ManagementPki(state).ensure(options, Instant.now());
    StoredCloudChoice.of(options).forRestart(CloudChoice.of(options));
  }
}
