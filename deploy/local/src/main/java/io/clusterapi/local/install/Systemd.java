package io.clusterapi.local.install;

import io.clusterapi.local.Component;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The installation's units in systemd. */
public record Systemd(InstallLayout layout, Host host) {
  /** Starts and stops all units together. */
  public static final String TARGET = "capi.target";

  /** The exit code after which a unit stays stopped. */
  public static final int NO_RESTART = 78;

  public static String unit(Component component) {
    return "capi-" + component.id() + ".service";
  }

  /** The components that have a unit. */
  public List<Component> components() {
    return Component.values().stream()
        .filter(each -> Files.exists(layout.units().resolve(unit(each))))
        .toList();
  }

  boolean hasTarget() {
    return Files.exists(layout.units().resolve(TARGET));
  }

  /** Whether exactly these units are installed. */
  boolean has(Map<String, String> units) {
    return units.keySet().containsAll(installedUnits())
        && units.entrySet().stream()
            .allMatch(
                unit -> SystemFiles.has(layout.units().resolve(unit.getKey()), unit.getValue()));
  }

  /** Writes the units, removes our others, and enables the start at boot. Drop-ins stay. */
  void install(Map<String, String> units) {
    SystemFiles files = new SystemFiles(host);
    installedUnits().stream().filter(name -> !units.containsKey(name)).forEach(this::delete);
    units.forEach((name, text) -> files.write(layout.units().resolve(name), text, "rw-r--r--"));
    systemctl("daemon-reload", List.of());
    systemctl("enable", List.of(TARGET));
  }

  /** Stops and deletes all units. */
  void remove() {
    stop();
    if (hasTarget()) {
      systemctl("disable", List.of(TARGET));
    }
    installedUnits().forEach(this::delete);
    systemctl("daemon-reload", List.of());
  }

  private void delete(String unit) {
    // This fails for a unit that systemd has already unloaded.
    host.run("systemctl", "reset-failed", unit);
    new SystemFiles(host).delete(layout.units().resolve(unit));
  }

  /** Starts the units that do not run. It does not wait until they are ready. */
  public void start() {
    systemctl("start", installedUnits());
  }

  public void start(Component component) {
    systemctl("start", List.of(unit(component)));
  }

  /** Returns when all processes have stopped. */
  public void stop() {
    if (!installedUnits().isEmpty()) {
      systemctl("stop", installedUnits());
    }
  }

  public void stop(Component component) {
    systemctl("stop", List.of(unit(component)));
  }

  /** Runs a temporary service to its end. If that fails, it returns the first lines of its log. */
  Optional<String> runOnce(String name, String text) {
    String unit = name + ".service";
    SystemFiles files = new SystemFiles(host);
    files.write(layout.temporaryUnits().resolve(unit), text, "rw-r--r--");
    try {
      Host.Result result = host.run("systemctl", "start", unit);
      if (result.succeeded()) {
        return Optional.empty();
      }
      host.run("journalctl", "--sync");
      String log = host.run("journalctl", "--quiet", "--output=cat", "--unit=" + unit).output();
      // The first line only announces the start.
      return Optional.of(
          Stream.concat(log.lines().skip(1), result.output().lines())
              .map(line -> line.replace(unit + ": ", ""))
              .limit(2)
              .collect(Collectors.joining("; ", "\"", "\".")));
    } finally {
      files.delete(layout.temporaryUnits().resolve(unit));
    }
  }

  /** The files by which the operator has changed the unit. */
  List<Path> dropIns(Component component) {
    String paths =
        host.run("systemctl", "show", "--property=DropInPaths", "--value", unit(component))
            .output();
    return Stream.of(paths.split("\\s+"))
        .filter(path -> path.startsWith("/"))
        .map(Path::of)
        .toList();
  }

  /** How often systemd has restarted the process since the last start by a command. */
  public int restarts(Component component) {
    String count =
        host.run("systemctl", "show", "--property=NRestarts", "--value", unit(component))
            .output()
            .strip();
    return count.matches("\\d{1,9}") ? Integer.parseInt(count) : 0;
  }

  /** The last lines of the unit's journal. */
  public List<String> log(Component component, int lines) {
    return host.require(journalCommand(component, "--lines=" + lines)).lines().toList();
  }

  /** The command that prints the unit's journal as the process wrote it. */
  public static List<String> journalCommand(Component component, String... options) {
    return Stream.concat(
            Stream.of(
                "journalctl", "--quiet", "--no-pager", "--output=cat", "--unit=" + unit(component)),
            Stream.of(options))
        .toList();
  }

  private List<String> installedUnits() {
    return Stream.concat(
            components().stream().map(Systemd::unit),
            hasTarget() ? Stream.of(TARGET) : Stream.empty())
        .toList();
  }

  private void systemctl(String verb, List<String> units) {
    host.require(Stream.concat(Stream.of("systemctl", verb), units.stream()).toList());
  }
}
