package io.clusterapi.loop.persistence;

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
import org.flywaydb.core.api.MigrationVersion;

/**
 * Migrates the service's database schema to the version of this program, before anything uses it.
 */
@ApplicationScoped
public class Migration {
  /** A statement of a migration may rewrite a large table. */
  private static final Duration LONGEST_STATEMENT = Duration.ofMinutes(5);

  private final Database database;

  @Inject
  public Migration(Database database) {
    this.database = database;
  }

  /** For a database without TLS. */
  public Migration(String url, String username, String password, String schema) {
    this(
        new Database(
            key ->
                Optional.ofNullable(
                    Map.of(
                            "capi.postgres.url",
                            url,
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
   * @throws WrongSetting when a newer build wrote the tables
   */
  public void apply() {
    Flyway usual = flyway(database.jdbc());
    MigrationInfoService migrations = usual.info();
    refuseNewer(migrations);
    // Without a pending migration, this call only compares the checksums.
    (migrations.pending().length == 0 ? usual : flyway(database.jdbc(LONGEST_STATEMENT))).migrate();
  }

  /**
   * Changes nothing, for a process that does not lead. Blocks.
   *
   * @throws WrongSetting when a newer build wrote the tables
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

  /** An older build would write rows that the newer one cannot read, or the reverse. */
  private void refuseNewer(MigrationInfoService migrations) {
    MigrationInfo current = migrations.current();
    MigrationVersion newest =
        Arrays.stream(migrations.all())
            .filter(migration -> migration.getState().isResolved())
            .map(MigrationInfo::getVersion)
            // The entry for the creation of the schema has no version.
            .filter(Objects::nonNull)
            .max(MigrationVersion::compareTo)
            .orElseThrow();
    if (current != null
        && current.getVersion() != null
        && current.getVersion().compareTo(newest) > 0) {
      throw new WrongSetting(
          "The tables in schema %s (capi.postgres.schema) are of version %s; this program knows them up to version %s. Start the newer program again, or restore the backup from before the upgrade."
              .formatted(database.schema(), current.getVersion(), newest));
    }
  }
}
