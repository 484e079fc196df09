package io.clusterapi.local.server;

import io.clusterapi.embedded.EmbeddedPostgres;
import io.clusterapi.local.Component;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.install.InstallPlan;
import io.clusterapi.local.install.InstallStep;
import io.clusterapi.local.install.Preflight;
import io.clusterapi.local.install.SystemFiles;
import io.clusterapi.schemas.Topics;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks that the database, Kafka and the keys of an installation work and belong together. */
public final class StorageChecks implements InstallStep {
  private static final String MOVE = "Follow \"Move the data\" in docs/guide/high-availability.md.";

  @Override
  public void check(InstallPlan plan, Preflight preflight) {
    List<String> references =
        plan.settings().values().entrySet().stream()
            .filter(each ->
                each.getKey().matches("(capi\\.postgres|(capi\\.)?kafka)\\..*")
                    && each.getValue().contains("${"))
            .map(Map.Entry::getKey)
            .toList();
    if (!references.isEmpty()) {
      preflight.problem(
          ("The capi command cannot resolve the variable references in %s."
                  + " Use a literal value, or a password file.")
              .formatted(String.join(", ", references)));
      return;
    }
    Options options =
        plan.takeover()
            .map(takeover -> beforeTakeover(plan.options(), takeover.source()))
            .orElse(plan.options());
    ExternalServers servers = new ExternalServers(options);
    ConnectionChecks connections = new ConnectionChecks(options, preflight::problem);
    AtomicBoolean emptyDatabase = new AtomicBoolean();
    preflight.attempt(() ->
        emptyDatabase.set(
            servers.hasPostgres()
                ? connections.checkPostgres() && checkExternal(plan, options, preflight)
                : checkEmbedded(plan, options.state(), preflight)));
    connections.findReplicationWarning().ifPresent(preflight::warning);
    Path embedded = options.state().data(Component.KAFKA);
    boolean records =
        servers.hasKafka()
            ? connections.checkKafka()
            : emptyDatabase.get() && hasClusterRecords(embedded);
    if (records && emptyDatabase.get()) {
      preflight.problem(
          ("The database is empty, but %s contains records that belong to another database."
                  + " Correct capi.postgres.url, or start with an empty Kafka. %s")
              .formatted(
                  servers.hasKafka() ? "the Kafka cluster at " + ExternalServers.BROKERS : embedded,
                  MOVE));
    }
  }

  /** The files that the takeover will copy are still in its source. */
  private static Options beforeTakeover(Options options, StateFolder source) {
    Map<String, String> settings = new TreeMap<>(options.serviceSettings());
    settings.replaceAll(
        (_, value) -> value.replace(options.state().root() + "/", source.root() + "/"));
    return options.withState(source).withServiceSettings(settings);
  }

  /** Returns whether the database is empty. */
  private static boolean checkEmbedded(InstallPlan plan, StateFolder state, Preflight preflight) {
    EmbeddedPostgres.requireSameMajor(state.data(Component.POSTGRES));
    boolean empty = Files.notExists(state.data(Component.POSTGRES));
    if (empty
        && plan.installation().exists()
        && new ExternalServers(plan.installation().options()).hasPostgres()) {
      preflight.problem(
          "Without capi.postgres.url, the installation would start on an empty database."
              + " Restore that setting, or run capi uninstall first.");
    }
    return empty;
  }

  /** Returns whether the database is empty. */
  private static boolean checkExternal(InstallPlan plan, Options options, Preflight preflight) {
    StateFolder state = options.state();
    try (ExternalDatabase database = new ExternalDatabase(options)) {
      if (database.holds("current_setting('server_version_num')::int < 130000")) {
        preflight.problem(
            "capi.postgres.url points to PostgreSQL %s. Use version 13 or newer."
                .formatted(database.query("show server_version").getFirst()));
      }
      if (database.holds(
          "to_regnamespace('controlplane_svc') is null and not has_database_privilege(current_database(), 'create')")) {
        preflight.problem(
            "The PostgreSQL user in capi.postgres.username cannot create schemas. Run: "
                + database
                    .query(
                        "select format('GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user)")
                    .getFirst());
      }
      boolean empty = database.holds("to_regclass('controlplane_svc.resource') is null");
      if (empty && Files.exists(state.data(Component.POSTGRES))) {
        preflight.problem(
            "The database at capi.postgres.url is empty, but this server has existing data in %s. %s"
                .formatted(state.data(Component.POSTGRES), MOVE));
      }
      if (!empty
          && Files.notExists(state.secretsKey())
          && plan.setting("capi.secrets.key-file").isEmpty()
          && Files.notExists(SharedKeys.staging(plan.layout()))) {
        preflight.problem(
            "The database at capi.postgres.url belongs to another management plane, and this server"
                + " does not have its keys. Use capi server join, or an empty database.");
      }
      return empty;
    }
  }

  private static boolean hasClusterRecords(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
        ? SystemFiles.list(path).stream().anyMatch(StorageChecks::hasClusterRecords)
        : path.getParent().getFileName().toString().contains(Topics.CLUSTER_DESIRED.name())
            && path.toString().endsWith(".log")
            && path.toFile().length() > 0;
  }
}
