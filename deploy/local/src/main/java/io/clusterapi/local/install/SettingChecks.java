package io.clusterapi.local.install;

import io.clusterapi.local.Component;
import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.settings.SettingCatalog;
import io.clusterapi.local.settings.SettingType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks the files that settings name, and the settings that need or exclude each other. */
public final class SettingChecks implements InstallStep {
  /** The settings that cannot work on an installation, with the alternative. */
  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "capi.local.state",
              "The data is always in /var/lib/capi. To use another disk, mount it there.",
          "capi.http.port",
              "Each process has its own port setting, such as capi.local.gateway.port.",
          "capi.simulator.port", "Use capi.local.simulator.port.",
          "capi.installation.files",
              "Backups automatically include every file that a setting refers to.",
          "capi.installation.server-address", "Use capi.local.server-address.",
          "capi.postgres.schema", "Each service always uses its own PostgreSQL schema.",
          "capi.log.rotated-directory",
              "The services log to the systemd journal, which rotates the logs itself.");

  private static final Map<String, String> NEEDS =
      Map.of(
          "capi.oidc.issuer", "capi.oidc.client-id",
          "capi.oidc.client-id", "capi.oidc.issuer",
          "capi.vsphere.username", "capi.vsphere.password",
          "capi.extensions.client-certificate", "capi.extensions.client-key",
          "capi.extensions.client-key", "capi.extensions.client-certificate");

  private static final Pattern SERVICE_VARIABLE =
      Pattern.compile(
          "(?i)AWS_(ACCESS_KEY_ID|PROFILE)|AZURE_FEDERATED_TOKEN_FILE|DOCKER_HOST|HTTPS?_PROXY");

  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    plan.settings()
        .values()
        .forEach((key, value) -> {
          if (!value.isBlank()) {
            checkSetting(key, value.strip(), plan, preflight);
          }
        });
    UnitFiles.writableDirectories(plan.options())
        .forEach((key, path) -> preflight.requireWritable(key, path, mayBeShared(plan, path)));
    if (plan.options().replicas() > 1) {
      preflight.problem(
          ("capi.local.replicas is %d, but a server runs only one process of each service."
                  + " Remove that setting, set capi.kafka.partitions=6, and add servers for high availability.")
              .formatted(plan.options().replicas()));
    }
    checkEnvironment(plan, preflight);
  }

  /** The server whose backup is being restored may still run, as it does in a drill. */
  private static boolean mayBeShared(InstallPlan plan, Path directory) {
    return plan.setting(ServiceNetwork.ADDRESS).isPresent()
        || (Files.exists(plan.layout().staging())
            && !plan.installation().files().owner(directory).orElse("").startsWith("0:"));
  }

  private static void checkSetting(
      String key, String value, InstallPlan plan, Preflight preflight) {
    if (UNSUPPORTED.containsKey(key)) {
      preflight.problem(
          "The setting %s does not work on an installation. Remove it. %s"
              .formatted(key, UNSUPPORTED.get(key)));
    }
    if (NEEDS.containsKey(key) && plan.setting(NEEDS.get(key)).isEmpty()) {
      preflight.problem("%s also needs %s. Set both or neither.".formatted(key, NEEDS.get(key)));
    }
    if (key.startsWith("capi.simulator.")
        && !plan.options().components().contains(Component.SIMULATOR)) {
      preflight.warning(key + " has no effect with real clouds.");
    }
    if (SettingCatalog.is(key, SettingType.Kind.FILE)) {
      Path file = Path.of(value);
      boolean createdLater =
          file.equals(plan.layout().backupPassphrase())
              || plan.takeover().filter(takeover -> takeover.provides(file)).isPresent();
      if (!createdLater) {
        preflight.requireReadable(key, file);
      }
    }
  }

  private static void checkEnvironment(InstallPlan plan, Preflight preflight) {
    Path file = plan.layout().environment();
    Map<String, String> variables = plan.environment().variables();
    variables.forEach((name, value) -> {
      if (name.startsWith("CAPI_")) {
        preflight.problem(
            "%s sets %s. Move that setting to %s.".formatted(file, name, plan.layout().settings()));
      } else if (value.chars().anyMatch(Character::isISOControl)) {
        preflight.problem(
            "The value of %s in %s has a line break or another control character. Remove that character."
                .formatted(name, file));
      } else if (name.startsWith("MP_MESSAGING_INCOMING_")) {
        SettingCatalog.findProblem(name.toLowerCase(Locale.ROOT).replace('_', '.'), value)
            .ifPresent(
                problem -> preflight.problem("%s sets %s. %s".formatted(file, name, problem)));
      } else if (name.endsWith("_FILE") && !value.isEmpty()) {
        preflight.requireReadable(name, Path.of(value));
      }
    });
    boolean real = !plan.options().isOnlySimulated();
    for (String name : new TreeSet<>(plan.installation().host().environment().keySet())) {
      boolean setting = name.startsWith("CAPI_");
      if (setting
          || (real && SERVICE_VARIABLE.matcher(name).matches() && !variables.containsKey(name))) {
        preflight.warning(
            "The services do not inherit %s from your shell. Set it in %s."
                .formatted(name, setting ? plan.layout().settings() : file));
      }
    }
  }
}
