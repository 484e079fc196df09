package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Carries out a plan. Processes stop before their files change, so a command that was interrupted
 * at any point can be repeated.
 */
public record Installer(Installation installation, List<InstallStep> steps, Consumer<String> out) {
  static final List<String> COMMANDS = List.of("capi", "clusterctl");

  /** What {@link #apply} would do. It names no value, which may be a secret. */
  public List<String> describe(InstallPlan plan) {
    InstallLayout layout = plan.layout();
    if (plan.isApplied()) {
      return List.of("The installation is up to date. No process needs a restart.");
    }
    List<String> lines = new ArrayList<>();
    if (!ServiceUser.exists(installation.host())) {
      lines.add("Create the system user capi.");
    }
    if (!Files.exists(plan.release().directory(layout))) {
      lines.add("Copy the programs to %s.".formatted(plan.release().directory(layout)));
    }
    lines.add(
        plan.takeover()
            .map(each ->
                "Copy the state directory %s to %s, and disable the original so that capi up can no longer use it."
                    .formatted(each.source().root(), layout.state().root()))
            .orElse("Keep the data in %s.".formatted(layout.state().root())));
    describeChanges(
            layout.settings(),
            SettingsFile.read(layout.appliedSettings()).values(),
            plan.settings().values())
        .ifPresent(lines::add);
    describeChanges(
            layout.environment(),
            EnvironmentFile.read(layout.appliedEnvironment()).variables(),
            plan.environment().variables())
        .ifPresent(lines::add);
    lines.add(
        "%s %s, with a Java heap of up to %d MB per service: %s."
            .formatted(
                installation.exists() ? "Restart" : "Enable and start",
                Systemd.TARGET,
                plan.options().heapMegabytes(),
                plan.options().components().stream()
                    .map(Component::id)
                    .collect(Collectors.joining(", "))));
    return Collections.unmodifiableList(lines);
  }

  private static Optional<String> describeChanges(
      Path file, Map<String, String> before, Map<String, String> after) {
    Set<String> changed = new TreeSet<>(before.keySet());
    changed.addAll(after.keySet());
    changed.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of("Apply %s: %s.".formatted(file, String.join(", ", changed)));
  }

  /**
   * Configures and starts the installation. If that fails, it returns to the previous settings, or
   * removes the units of a first installation. It does not undo a change of the release.
   */
  public void apply(InstallPlan plan) {
    InstallLayout layout = plan.layout();
    SettingsFile edited = SettingsFile.read(layout.settings());
    SettingsFile applied = SettingsFile.read(layout.appliedSettings());
    EnvironmentFile environment = EnvironmentFile.read(layout.appliedEnvironment());
    boolean first = !installation.exists();
    boolean changed = !plan.isApplied() && !applied.text().isEmpty();
    try {
      configure(plan);
      start(plan);
    } catch (Failure failure) {
      if (!first && !changed) {
        throw failure;
      }
      String outcome;
      try {
        outcome =
            first
                ? withdraw(plan, edited, applied)
                : revert(
                    InstallPlan.of(installation, plan.release(), applied, environment), edited);
      } catch (Failure second) {
        outcome = "Undoing the change failed too: " + second.text();
      }
      throw new Failure(failure.text(), outcome);
    }
  }

  private String withdraw(InstallPlan plan, SettingsFile edited, SettingsFile applied) {
    installation.systemd().remove();
    if (plan.takeover().isPresent() && !plan.takeover().get().cancel()) {
      return ("The local management plane's data was imported, but the installation failed and its"
              + " systemd units were removed. Correct %s, and run: sudo capi install")
          .formatted(edited.path());
    }
    restore(edited);
    restore(applied);
    return "The installation failed, so its systemd units were removed. Fix the cause, and repeat the command.";
  }

  private String revert(InstallPlan previous, SettingsFile edited) {
    out.accept("The new settings could not be applied. Returning to the previous settings.");
    restore(edited);
    configureProcesses(previous);
    start(previous);
    return "The installation runs with its previous settings.";
  }

  private void restore(SettingsFile file) {
    if (file.text().isEmpty()) {
      installation.files().delete(file.path());
    } else {
      installation.files().write(file.path(), file.text(), "rw-r-----");
    }
  }

  /** Writes all files. If that changes anything for the processes, it leaves them stopped. */
  public void configure(InstallPlan plan) {
    InstallLayout layout = plan.layout();
    SystemFiles files = installation.files();
    ServiceUser.ensure(installation);
    // With the set-group-ID bit, new files get the group capi.
    files.directory(layout.configuration(), "root", InstallLayout.USER, "2750");
    files.directory(layout.applied(), "root", InstallLayout.USER, "2750");
    files.directory(layout.state().root(), InstallLayout.USER, InstallLayout.USER, "0700");
    UnitFiles.writableDirectories(plan.options()).values().stream()
        .filter(Preflight::isUnused)
        .filter(path -> !installation.canServiceUserWrite(path))
        .forEach(path -> files.directory(path, InstallLayout.USER, InstallLayout.USER, "0700"));
    plan.release().stage(layout, installation.host());
    plan.takeover().ifPresent(Takeover::copy);
    files.write(layout.settings(), plan.settings().text(), "rw-r-----");
    if (!Files.exists(layout.environment())) {
      files.write(layout.environment(), EnvironmentFile.TEMPLATE, "rw-r-----");
    }
    configureProcesses(plan);
    linkCommands();
  }

  private void configureProcesses(InstallPlan plan) {
    InstallLayout layout = plan.layout();
    SystemFiles files = installation.files();
    if (!plan.isApplied()) {
      installation.systemd().stop();
    }
    installation.activate(plan.release());
    files.write(layout.appliedSettings(), plan.settings().text(), "rw-r-----");
    files.write(layout.appliedEnvironment(), plan.environment().render(), "rw-r-----");
    steps.forEach(step -> step.configure(plan));
    installation
        .host()
        .require("chown", "-hR", "root:" + InstallLayout.USER, layout.configuration() + "/");
    installation.host().require("chmod", "-R", "g+rX,g-w,o=", layout.configuration() + "/");
    installation.runAsServiceUser("run", "--prepare");
    plan.takeover().ifPresent(Takeover::disableSource);
    installation.systemd().install(plan.units());
  }

  /** The .deb has links of its own, and upstream's clusterctl keeps its place. */
  private void linkCommands() {
    InstallLayout layout = installation.layout();
    for (String command : COMMANDS) {
      Path link = layout.root().resolve("usr/local/bin").resolve(command);
      if (Files.isWritable(link.getParent())
          && !Files.exists(link, LinkOption.NOFOLLOW_LINKS)
          && !Files.exists(layout.root().resolve("usr/bin").resolve(command))) {
        installation.files().link(link, layout.current().resolve("bin").resolve(command));
      }
    }
  }

  /** Starts the units, and waits until they are ready. */
  public void start(InstallPlan plan) {
    installation.systemd().start();
    new StartMonitor(installation, out).awaitReady(plan.options());
    steps.forEach(step -> step.started(plan));
    // The first start has unpacked programs, which a power cut must not leave half written.
    List.of(plan.layout().state().root(), plan.layout().units(), plan.layout().releases())
        .forEach(installation.files()::sync);
  }
}
