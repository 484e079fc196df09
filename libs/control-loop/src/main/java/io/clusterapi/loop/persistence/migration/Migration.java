package io.clusterapi.loop.persistence.migration;

import io.clusterapi.loop.database.Database;
import io.clusterapi.schemas.WrongSetting;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;

/**
 * Migrates the service's database schema to the version of this program, before anything uses it.
 */
@ApplicationScoped
public class Migration {
  /** A statement of a migration may rewrite a large table. */
  private static final Duration LONGEST_STATEMENT = Duration.ofMinutes(5);

  private final Database database;
  private final Compatibility compatibility;

  @Inject
  public Migration(Database database) {
    this.database = database;
    this.compatibility = new Compatibility(database);
  }

  /** For a database without TLS. */
  public Migration(String url, String username, String password, String schema) {
    this(
        new Database(key ->
            Optional.ofNullable(
                Map.of(
                        "capi.postgres.url",
                        url,
                        "capi.postgres.tls.mode",
                        "disable",
                        "capi.postgres.username",
                        username,
                        "capi.postgres.password",
                        password,
                        "capi.postgres.schema",
                        schema)
                    .get(key))));
  }

  /**
   * Checks the settings and applies the missing migrations. Blocks.
   *
   * @throws WrongSetting when the settings do not lead to a usable database, or a newer build wrote
   *     it
   */
  public void run() {
    database.check();
    apply();
  }

  /**
   * Applies the missing migrations. Blocks.
   *
   * @throws WrongSetting when the tables rule this build out, or this build a running process
   */
  public void apply() {
    Flyway usual = flyway(database.jdbc());
    MigrationInfoService migrations = usual.info();
    refuseNewer(migrations);
    if (migrations.pending().length == 0) {
      // This call only compares the checksums.
      usual.migrate();
    } else {
      refuseOlderProcesses();
      flyway(database.jdbc(LONGEST_STATEMENT)).migrate();
      // A process that has started meanwhile saw the old tables. Any later one sees the new ones.
      refuseOlderProcesses();
    }
    compatibility.recordBuild();
  }

  /**
   * Changes nothing. Blocks.
   *
   * @throws WrongSetting when a process runs that this build rules out
   */
  public void refuseOlderProcesses() {
    compatibility.refuseOlderProcesses();
  }

  /**
   * Changes nothing, for a process that does not lead. Blocks.
   *
   * @throws WrongSetting when the tables rule this build out
   */
  public void refuseNewer() {
    refuseNewer(flyway(database.jdbc()).info());
  }

  private Flyway flyway(DataSource connections) {
    return Flyway.configure()
        .dataSource(connections)
        .schemas(database.schema())
        .createSchemas(true)
        .locations("classpath:db/capi")
        .loggers("slf4j")
        .load();
  }

  /** Migrations only add, so this build runs on newer tables until a migration rules it out. */
  private void refuseNewer(MigrationInfoService migrations) {
    int newest =
        Arrays.stream(migrations.all())
            .filter(migration -> migration.getState().isResolved())
            .map(MigrationInfo::getVersion)
            // The entry for the creation of the schema has no version.
            .filter(Objects::nonNull)
            .mapToInt(version -> version.getMajor().intValue())
            .max()
            .orElseThrow();
    MigrationInfo current = migrations.current();
    if (current != null
        && current.getVersion() != null
        && current.getVersion().getMajor().intValue() > newest) {
      compatibility.refuseIfTooOld(current.getVersion().toString(), newest);
    }
  }
}
