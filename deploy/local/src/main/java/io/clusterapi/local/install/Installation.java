package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.Options;
import io.clusterapi.local.ProgramFiles;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The installation on a server, whether or not it exists yet. */
public record Installation(InstallLayout layout, Host host) {
  public static Installation onThisServer() {
    return new Installation(new InstallLayout(Path.of("/")), new LinuxHost());
  }

  public Systemd systemd() {
    return new Systemd(layout, host);
  }

  public SystemFiles files() {
    return new SystemFiles(host);
  }

  /** Every user can tell. */
  public boolean exists() {
    return systemd().hasTarget();
  }

  /** The release that the units run. */
  public Optional<Release> currentRelease() {
    return Optional.of(layout.current())
        .filter(Files::isSymbolicLink)
        .filter(Files::isDirectory)
        .map(link -> Release.of(link, layout));
  }

  /** Points the units to a staged release. Stop them first. */
  public void activate(Release release) {
    files().link(layout.current(), release.directory(layout));
  }

  /**
   * Whether the commands of that package act on the installation, and not on a stack of its own.
   */
  public boolean isManagedFrom(Path project) {
    if (!ProgramFiles.isPackage(project)
        || !exists()
        || host.environment().containsKey("CAPI_LOCAL_STATE")) {
      return false;
    }
    Path real = SystemFiles.resolve(project);
    return real.equals(SystemFiles.resolve(layout.systemPackage()))
        || real.startsWith(SystemFiles.resolve(layout.releases()))
        || (isRoot()
            && !Files.isDirectory(LocalSettings.read(project, Map.of()).state().resolve("data")));
  }

  public boolean isRoot() {
    return host.user().equals("root");
  }

  public void requireRoot() {
    if (!isRoot()) {
      throw new Failure(
          "This command needs root, and you are %s.".formatted(host.user()), "Run it with sudo.");
    }
  }

  /** Keeps a second command from changing the installation at the same time. */
  public StackRecords.Lock lock() {
    Path directory = layout.root().resolve("run/capi-install");
    files().directory(directory, "root", "root", "0700");
    return new StackRecords(new StateFolder(directory)).lock();
  }

  /** The settings with which the processes run. */
  public SettingsFile appliedSettings() {
    if (!Files.isReadable(layout.appliedSettings())) {
      throw exists() && !isRoot()
          ? new Failure(
              "Only root can manage this server's installation.",
              "Run the command with sudo. To run your own local management plane, set CAPI_LOCAL_STATE"
                  + " to a directory.")
          : new Failure(layout.appliedSettings() + " is missing.", "Run: sudo capi install");
    }
    return SettingsFile.read(layout.appliedSettings());
  }

  /** Says so if the operator's files differ from the applied ones. */
  public Optional<String> findUnappliedChange() {
    try {
      boolean same =
          SettingsFile.read(layout.settings()).values().equals(appliedSettings().values())
              && EnvironmentFile.read(layout.environment())
                  .equals(EnvironmentFile.read(layout.appliedEnvironment()));
      return same
          ? Optional.empty()
          : Optional.of(
              layout.configuration()
                  + " has changes that are not applied. Apply them: sudo capi install");
    } catch (Failure unreadable) {
      return Optional.of(unreadable.getMessage());
    }
  }

  /** Names each directory of the settings in which the services can no longer write. */
  public List<String> findUnwritableDirectories() {
    if (!isRoot()) {
      // Only root can ask in the name of another user.
      return List.of();
    }
    return UnitFiles.writableDirectories(options()).entrySet().stream()
        .filter(each -> !canServiceUserWrite(each.getValue()))
        .map(each ->
            "The user capi cannot write to %s (%s). Check its mount and its owner."
                .formatted(each.getValue(), each.getKey()))
        .toList();
  }

  boolean canServiceUserWrite(Path path) {
    return host.run("runuser", "-u", InstallLayout.USER, "--", "test", "-w", path.toString())
        .succeeded();
  }

  /**
   * The file's settings with an installation's defaults. The caller's environment has no effect.
   */
  public LocalSettings settings(SettingsFile file) {
    Map<String, String> values = InstallDefaults.complete(file.values(), layout);
    long jvms =
        options(LocalSettings.of(layout.root(), values, Map.of())).components().stream()
            .filter(each -> each != Component.POSTGRES)
            .count();
    InstallDefaults.heaps(host.memoryMegabytes(), jvms).forEach(values::putIfAbsent);
    return LocalSettings.of(layout.root(), values, Map.of());
  }

  /** The options with which the processes run. */
  public Options options() {
    return options(settings(appliedSettings()));
  }

  public Options options(LocalSettings settings) {
    // A JVM opens some jars late, so it must not find them through the link.
    Options options =
        Options.of(SystemFiles.resolve(layout.current()), settings).withEndsWithThisJvm(false);
    return settings.launcher().cloud().equals(Optional.of("real"))
        ? options.withRealClouds()
        : options;
  }

  /**
   * Runs a command of the current release as the service user, and returns its output. Root itself
   * writes nothing into the state directory, where a compromised service could plant links.
   */
  public String runAsServiceUser(String... arguments) {
    return runAsServiceUser(layout.current(), arguments);
  }

  /** The same with the programs of another staged release. */
  public String runAsServiceUser(Path release, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "runuser",
                "-u",
                InstallLayout.USER,
                "--",
                "env",
                "-i",
                "PATH=/usr/bin:/bin",
                "HOME=" + layout.state().root(),
                "JAVA_HOME=" + System.getProperty("java.home"),
                release.resolve("capi").toString()));
    command.addAll(List.of(arguments));
    Host.Result result = host.run(command);
    if (!result.succeeded()) {
      throw new Failure(result.output().strip().replaceFirst("^error: ", ""), "");
    }
    return result.output();
  }

  /**
   * The units' JAVA_HOME, which has the Java of this program. It is {@code /usr} for the system's
   * Java, whose own directory may change with an update.
   */
  Path javaHome() {
    Path home = Path.of(System.getProperty("java.home"));
    Path system = layout.root().resolve("usr");
    return SystemFiles.resolve(system.resolve("bin/java")).startsWith(home)
        ? system
        : Optional.ofNullable(host.environment().get("JAVA_HOME"))
            .map(Path::of)
            .filter(Path::isAbsolute)
            .orElse(home);
  }
}
