package io.clusterapi.local.server;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.move.BackupSummary;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallPlanner;
import io.clusterapi.local.install.InstallStep;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Preflight;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plans an installation from a backup's settings and keys (ADR 0099). */
public record ServerRestore(
    Installation installation, List<InstallStep> steps, Consumer<String> out) {
  private static final String UNCHANGED = " Nothing was changed.";

  /** What follows the checks. */
  public enum Mode {
    /** The unpacked files are removed again. */
    DRY_RUN,
    /** The objects are only compared with the clouds, so the restore stays open. */
    DRILL,
    RESTORE
  }

  /**
   * Unpacks the backup, checks the result, and records that the restore has begun. If a check
   * fails, it removes what it unpacked.
   *
   * @param flags the settings of the command line
   */
  public InstallPlan prepare(
      Release release, BackupSummary backup, Map<String, String> flags, Mode mode) {
    RestoreRecord record = new RestoreRecord(installation);
    if (installation.exists() && record.hasFinished(backup)) {
      return new InstallPlanner(installation, steps, out).plan(release, flags, Optional.empty());
    }
    RestoredConfiguration configuration =
        new RestoredConfiguration(
            installation.layout(),
            backup.installation().orElse(new InstallationFiles(Map.of())),
            out);
    boolean resumes = record.isOpenFor(backup);
    requireRelease(backup);
    if (!resumes) {
      requireNewServer(record, configuration.keys());
    }
    Map<String, String> overrides = complete(flags, backup, configuration.settings());
    if (!configuration.keys().containsKey(SharedKeys.IDENTITY)) {
      out.accept(
          "warning: The backup does not contain a server's settings or keys."
              + " Kubeconfigs and tokens for the management API that were issued before this restore will not work.");
    }
    UnpackedFiles files = new UnpackedFiles(installation);
    try {
      if (!resumes) {
        configuration.unpack(files);
      }
      if (!resumes || mode != Mode.DRY_RUN) {
        files.stage(configuration.keys());
      }
      List<InstallStep> checks = new ArrayList<>(steps);
      checks.addFirst(new EmptyDatabase(record));
      InstallPlan plan =
          new InstallPlanner(installation, checks, out).plan(release, overrides, Optional.empty());
      if (mode == Mode.DRY_RUN) {
        files.undo();
      } else {
        record.begin(backup, databaseUrl(plan), mode == Mode.DRILL);
      }
      return plan;
    } catch (RuntimeException e) {
      files.undo();
      throw e;
    }
  }

  /** Records that the objects are restored, and restarts the gateway on its external address. */
  public void finish() {
    RestoreRecord record = new RestoreRecord(installation);
    if (record.isOpen()) {
      installation.systemd().stop(Component.GATEWAY);
      record.finish();
      installation.systemd().start(Component.GATEWAY);
    }
  }

  private static void requireRelease(BackupSummary backup) {
    if (backup.isNewerThan(Clusterctl.version())) {
      throw new Failure(
          "The backup %s was taken with version %s, which is newer than this package (version %s)."
              .formatted(backup.file(), backup.version(), Clusterctl.version()),
          "Install a package of the backup's version or newer." + UNCHANGED);
    }
  }

  private void requireNewServer(RestoreRecord record, Map<String, String> keys) {
    record
        .findUnfinished()
        .ifPresent(other -> {
          throw new Failure(
              "This server has an unfinished restore of a different backup.", other.next());
        });
    InstallLayout layout = installation.layout();
    if (installation.exists()
        || Files.exists(layout.state().data(Component.POSTGRES))
        || new SharedKeys(layout.state().root()).findDifferent(keys).isPresent()) {
      throw new Failure(
          "This server already has an installation, or data or keys from an earlier installation.",
          ("Restore on a new server. To reuse this one, run sudo capi uninstall, and move the"
                      + " contents of %s and %s elsewhere.")
                  .formatted(layout.state().root(), layout.configuration())
              + UNCHANGED);
    }
  }

  /** The flags, with the clouds and the providers that the backup's clusters need. */
  private Map<String, String> complete(
      Map<String, String> flags, BackupSummary backup, SettingsFile saved) {
    Map<String, String> own = SettingsFile.read(installation.layout().settings()).values();
    Optional<String> chosen =
        find(flags, InstallPlanner.CLOUD).or(() -> find(own, InstallPlanner.CLOUD));
    Optional<String> former = find(saved.values(), InstallPlanner.CLOUD);
    if (chosen.isEmpty() && former.isEmpty()) {
      throw new Failure(
          "%s contains no settings, so it does not record whether its clusters are real or simulated."
              .formatted(backup.file()),
          "Add --cloud real or --cloud sim, and put your settings and credentials into %s."
                  .formatted(installation.layout().configuration())
              + UNCHANGED);
    }
    if (chosen.isPresent() && former.isPresent() && !chosen.equals(former)) {
      throw new Failure(
          "%s is %s, but the backup was taken with %s."
              .formatted(InstallPlanner.CLOUD, chosen.get(), former.get()),
          "Use --cloud %s.".formatted(former.get()) + UNCHANGED);
    }
    Set<String> providers = new TreeSet<>();
    Stream.of(flags, own, saved.values())
        .flatMap(values -> find(values, InstallPlanner.PROVIDERS).stream())
        .forEach(list -> providers.addAll(List.of(list.split("\\s*,\\s*"))));
    backup.services().stream()
        .flatMap(owner -> Component.named(owner.service()).stream())
        .forEach(service -> service.infrastructure().ifPresent(providers::add));
    Map<String, String> overrides = new TreeMap<>(flags);
    overrides.put(
        InstallPlanner.PROVIDERS, providers.contains("all") ? "all" : String.join(",", providers));
    return overrides;
  }

  private static Optional<String> find(Map<String, String> settings, String key) {
    return Optional.ofNullable(settings.get(key))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  private static String databaseUrl(InstallPlan plan) {
    return plan.setting(ExternalServers.POSTGRES_URL).orElse("");
  }

  /** With the backup's keys, the services would also start on the lost server's own database. */
  private record EmptyDatabase(RestoreRecord record) implements InstallStep {
    @Override
    public void check(InstallPlan plan, Preflight preflight) {
      if (!new ExternalServers(plan.options()).hasPostgres()
          || record.isOpenOn(databaseUrl(plan))) {
        return;
      }
      try (ExternalDatabase database = new ExternalDatabase(plan.options())) {
        if (database.holds("to_regclass('controlplane_svc.resource') is not null")) {
          preflight.problem(
              ("The database at %s is not empty."
                      + " A restore needs an empty database and an empty Kafka cluster: specify their addresses"
                      + " with --set, or in %s. To keep using this database instead, use capi server join.")
                  .formatted(ExternalServers.POSTGRES_URL, plan.layout().settings()));
        }
      }
    }
  }
}
