package io.clusterapi.loop.database;

import io.clusterapi.failure.ServerWait;
import io.clusterapi.postgres.DatabaseRefusal;
import io.clusterapi.postgres.DatabaseSettings;
import io.clusterapi.postgres.JdbcConnector;
import io.clusterapi.schemas.WrongSetting;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.DurationConverter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** The service's database as {@code capi.postgres.*} describes it. */
@ApplicationScoped
public class Database {
  private static final Logger LOG = Logger.getLogger(Database.class);
  private static final String PREFIX = "capi.postgres.";

  /** A statement that fails on a server that takes no writes. */
  public static final String REQUIRE_PRIMARY = DatabaseSettings.REQUIRE_PRIMARY;

  private final DatabaseSettings settings;
  private final Optional<String> serverAddress;
  private final PoolConnections poolConnections;

  /** The server does not answer, is starting, or is not the primary. */
  public static final class Away extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Away(String message, SQLException cause) {
      super(message, cause);
    }
  }

  @Inject
  Database(Config config) {
    this(key -> config.getOptionalValue(key, String.class));
  }

  /**
   * @param settings the value of a key, empty when it is not set
   * @throws ConfigurationException when a setting cannot work
   */
  public Database(Function<String, Optional<String>> settings) {
    try {
      Function<String, Optional<String>> set =
          key -> settings.apply(key).map(String::strip).filter(value -> !value.isEmpty());
      Duration timeout = callTimeout(set.apply(PREFIX + "call-timeout").orElse("10S"));
      this.settings = DatabaseSettings.of(set, timeout);
      this.serverAddress = set.apply("capi.installation.server-address");
    } catch (WrongSetting e) {
      throw new ConfigurationException(e.getMessage());
    }
    this.poolConnections = new PoolConnections(this.settings.callTimeout());
  }

  PoolConnections poolConnections() {
    return poolConnections;
  }

  /** Closes the pool's connections at rest, since they may lead to a former primary. */
  public void closeIdleConnections() {
    poolConnections.closeIdle();
  }

  DatabaseSettings settings() {
    return settings;
  }

  /** The schema of this service's tables. */
  public String schema() {
    return settings.schema();
  }

  /** The address under which the database lists this server, if it is one of several. */
  public Optional<String> serverAddress() {
    return serverAddress;
  }

  /** The statements a session has to begin with. */
  public String preparation() {
    return settings.preparation() + "; " + BuildMarks.mark(settings.schema());
  }

  /** Connections by JDBC, whose calls have the usual deadline. */
  public DataSource jdbc() {
    return jdbc(settings.callTimeout());
  }

  /** Connections by JDBC, whose calls fail after this time without an answer. */
  public DataSource jdbc(Duration callTimeout) {
    return new JdbcConnector(settings).source(callTimeout);
  }

  /**
   * Connects once and makes sure that a session is this service's own. Blocking.
   *
   * @throws WrongSetting when this cannot work until somebody changes a setting
   * @throws Away when it may work later
   */
  public void check() {
    try {
      new JdbcConnector(settings).check();
    } catch (SQLException e) {
      String message = DatabaseRefusal.describe(e, settings);
      throw DatabaseRefusal.isOutage(e, settings)
          ? new Away(message, e)
          : new WrongSetting(message, e);
    }
  }

  /**
   * Runs a step of the service's start, again and again while the database is away. Blocking.
   *
   * @throws WrongSetting when the step cannot work until somebody changes a setting
   */
  public void retryWhileAway(Runnable step) {
    if (!ServerWait.await(
        () -> attempt(step),
        why ->
            LOG.warnf(
                "%s. Check capi.postgres.url, and check that the PostgreSQL server is running",
                why))) {
      throw new ConfigurationException("stopped while waiting for the database");
    }
  }

  /** Runs a step, and returns the message of the outage that made it fail. */
  private static Optional<String> attempt(Runnable step) {
    try {
      step.run();
      return Optional.empty();
    } catch (RuntimeException e) {
      if (e instanceof WrongSetting || !Outage.caused(e)) {
        throw e;
      }
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Duration callTimeout(String text) {
    Duration timeout;
    try {
      timeout = DurationConverter.parseDuration(text);
    } catch (IllegalArgumentException _) {
      timeout = Duration.ZERO;
    }
    if (timeout.toSeconds() < 1 || timeout.toHours() > 0) {
      throw new WrongSetting(
          "capi.postgres.call-timeout is %s; it must be between 1S and 59M, such as 10S."
              .formatted(text));
    }
    return timeout;
  }
}
