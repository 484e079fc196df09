package io.clusterapi.local.install;

import io.clusterapi.local.Component;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Proves that the services can run their Java: systemd starts it once, in their sandbox. */
public final class JavaCheck implements InstallStep {
  private static final String VARIABLE = "JAVA_HOME";
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^\\s*Environment\\s*=.*\\bJAVA_HOME=[\"']?([^\\s\"']+)");

  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    Installation installation = plan.installation();
    // ServerChecks reports a server without systemd.
    if (!Files.isDirectory(plan.layout().temporaryUnits())) {
      return;
    }
    Path own = installation.javaHome();
    findProblem(installation, own)
        .ifPresent(problem ->
            preflight.problem(
                problem
                    + " Install Java 25 or newer in /usr/lib/jvm, where every user can read it,"
                    + " and run the command with sudo JAVA_HOME=DIRECTORY."));
    findOverrides(plan)
        .forEach((file, home) ->
            findProblem(installation, home)
                .ifPresent(problem ->
                    preflight.problem(
                        "%s Remove JAVA_HOME from %s, so that they use %s."
                            .formatted(problem, file, own))));
  }

  /** The operator's files that replace the units' JAVA_HOME, each with its value. */
  private static Map<Path, Path> findOverrides(InstallPlan plan) {
    Map<Path, Path> overrides = new LinkedHashMap<>();
    Optional.ofNullable(plan.environment().variables().get(VARIABLE))
        .filter(home -> !home.isEmpty())
        .ifPresent(home -> overrides.put(plan.layout().environment(), Path.of(home)));
    for (Component component : plan.options().components()) {
      for (Path file : plan.installation().systemd().dropIns(component)) {
        ASSIGNMENT
            .matcher(SettingsFile.read(file).text())
            .results()
            .forEach(match -> overrides.put(file, Path.of(match.group(1))));
      }
    }
    return overrides;
  }

  private static Optional<String> findProblem(Installation installation, Path home) {
    // Until it exists, the service user may use what every user may.
    String user = ServiceUser.exists(installation.host()) ? InstallLayout.USER : "nobody";
    return installation
        .systemd()
        .runOnce("java-check-" + UUID.randomUUID(), UnitFiles.renderJavaCheck(user, home))
        .map(cause ->
            ("The services cannot run Java 25 from %s. They run as the user capi, and cannot"
                    + " see /home, /root or /tmp. systemd reports: %s")
                .formatted(home, cause));
  }
}
