package io.clusterapi.local.install;

import io.clusterapi.local.Component;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.local.terminal.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Combines the operator's files and flags into a checked plan. It changes nothing.
 *
 * @param out receives the warnings
 */
public record InstallPlanner(
    Installation installation, List<InstallStep> steps, Consumer<String> out) {
  public static final String CLOUD = "capi.local.cloud";
  public static final String PROVIDERS = "capi.local.providers";

  private static final String TEMPLATE =
      """
      # The settings of this installation. Apply changes with: sudo capi install
      # All settings: /opt/capi/current/docs/reference/settings.md
      """;

  /**
   * Plans the installation of a release.
   *
   * @param overrides settings to write into the operator's file
   * @throws Failure with all problems that the checks found
   */
  public InstallPlan plan(Release release, Map<String, String> overrides, Optional<Takeover> from) {
    InstallLayout layout = installation.layout();
    Preflight preflight = new Preflight(installation);
    Optional<Takeover> takeover = from.filter(each -> !each.isDone());
    SettingsFile settings =
        Files.exists(layout.settings())
            ? SettingsFile.read(layout.settings())
            : new SettingsFile(layout.settings(), TEMPLATE);
    if (takeover.isPresent()) {
      takeover.get().check(preflight);
      settings = takeover.get().addSettingsTo(settings, preflight);
    } else if (Files.exists(Takeover.marker(layout))) {
      preflight.problem(
          "The takeover of a local management plane's data was interrupted. Repeat the command with --from "
              + ShellWord.of(SettingsFile.read(Takeover.marker(layout)).text().strip()));
    } else if (!installation.exists()
        && Files.exists(release.source().resolve("capi.properties"))) {
      preflight.warning(
          ("The installation will not use the settings in %s."
                  + " Add --from to import both the settings and the data of the local management plane, or"
                  + " copy the settings to %s.")
              .formatted(release.source().resolve("capi.properties"), layout.settings()));
    }
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      settings = settings.with(override.getKey(), override.getValue());
    }
    settings.findSlips().forEach(preflight::warning);
    for (String problem : settings.findProblems()) {
      boolean inherited =
          takeover.filter(each -> each.settings().findProblems().contains(problem)).isPresent();
      boolean inFile = SettingsFile.read(layout.settings()).findProblems().contains(problem);
      preflight.problem(
          (inFile ? layout.settings() : inherited ? takeover.get().settings() : "The command line")
              + ": "
              + problem);
    }
    // The other checks go on without the invalid settings, to name their problems in the same run.
    for (Map.Entry<String, String> entry : settings.values().entrySet()) {
      if (SettingCatalog.findProblem(entry.getKey(), entry.getValue()).isPresent()) {
        settings = settings.without(entry.getKey());
      }
    }
    StateFolder state = takeover.map(Takeover::source).orElse(layout.state());
    settings = withProviders(withCloud(settings, state, preflight), state, preflight);
    InstallPlan plan =
        InstallPlan.of(installation, release, settings, EnvironmentFile.read(layout.environment()))
            .withTakeover(takeover);
    steps.forEach(step -> preflight.attempt(() -> step.check(plan, preflight)));
    preflight.warnings().forEach(warning -> out.accept("warning: " + warning));
    preflight.requirePassed();
    return plan;
  }

  private static SettingsFile withCloud(
      SettingsFile settings, StateFolder state, Preflight preflight) {
    if (!settings.values().getOrDefault(CLOUD, "").isBlank()) {
      return settings;
    }
    Optional<String> stored = storedCloud(state);
    if (stored.isEmpty() && Files.exists(state.data(Component.POSTGRES))) {
      preflight.problem(
          "%s does not record whether its clusters are real or simulated. Add --cloud real or --cloud sim."
              .formatted(state.root()));
    }
    return settings.with(CLOUD, stored.orElse("sim"));
  }

  private static Optional<String> storedCloud(StateFolder state) {
    return Optional.of(SettingsFile.read(state.cloudChoice()).text().strip())
        .filter(Set.of("sim", "real")::contains);
  }

  /** A provider that has run may have Machines. A change of clouds requires that there are none. */
  private SettingsFile withProviders(
      SettingsFile settings, StateFolder state, Preflight preflight) {
    LocalSettings wanted = installation.settings(settings);
    Path applied = installation.layout().appliedSettings();
    Set<String> kept =
        new TreeSet<>(
            Files.exists(applied)
                ? installation.settings(SettingsFile.read(applied)).providers()
                : state.infrastructures());
    if (storedCloud(state).isPresent() && !storedCloud(state).equals(wanted.launcher().cloud())) {
      kept.removeAll(Component.infrastructures());
    }
    kept.removeAll(wanted.providers());
    if (kept.isEmpty()) {
      return wanted.providers().isEmpty() ? settings.with(PROVIDERS, "aws") : settings;
    }
    if (!wanted.providers().isEmpty()) {
      preflight.warning(
          ("The setting %s still includes %s."
                  + " Your new list omits these providers, but they are kept because they may still have clusters.")
              .formatted(PROVIDERS, String.join(", ", kept)));
    }
    kept.addAll(wanted.providers());
    return settings.with(PROVIDERS, String.join(",", kept));
  }
}
