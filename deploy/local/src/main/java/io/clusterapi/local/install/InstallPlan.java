package io.clusterapi.local.install;

import io.clusterapi.local.Options;
import io.clusterapi.local.settings.SettingsFile;
import java.util.Map;
import java.util.Optional;

/**
 * The wanted state of an installation.
 *
 * @param settings the new content of the operator's file
 * @param options those settings with the defaults
 */
public record InstallPlan(
    Installation installation,
    Release release,
    SettingsFile settings,
    EnvironmentFile environment,
    Options options,
    Optional<Takeover> takeover) {
  /** A plan without a takeover. It is not checked yet. */
  public static InstallPlan of(
      Installation installation,
      Release release,
      SettingsFile settings,
      EnvironmentFile environment) {
    return new InstallPlan(
        installation,
        release,
        settings,
        environment,
        installation.options(installation.settings(settings)),
        Optional.empty());
  }

  InstallPlan withTakeover(Optional<Takeover> source) {
    return new InstallPlan(installation, release, settings, environment, options, source);
  }

  public InstallLayout layout() {
    return installation.layout();
  }

  /** The operator's value or the installation's default; empty if there is none, or it is blank. */
  public Optional<String> setting(String key) {
    return Optional.ofNullable(options.serviceSettings().get(key))
        .filter(value -> !value.isBlank())
        .or(() -> options.launcher().find(key));
  }

  Map<String, String> units() {
    return new UnitFiles(layout(), options, installation.javaHome()).render();
  }

  /** Whether the processes already have these programs, settings and units. */
  boolean isApplied() {
    return installation.currentRelease().map(Release::name).equals(Optional.of(release.name()))
        && SettingsFile.read(layout().appliedSettings()).values().equals(settings.values())
        && SystemFiles.has(layout().appliedEnvironment(), environment.render())
        && installation.systemd().has(units());
  }
}
