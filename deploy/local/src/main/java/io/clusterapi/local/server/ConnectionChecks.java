package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.postgres.DatabaseRefusal;
import io.clusterapi.postgres.JdbcConnector;
import io.clusterapi.postgres.Replication;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaSetup;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Connects to the user's own PostgreSQL and Kafka. A wrong setting throws a {@link Failure}.
 *
 * @param outage receives the message about a server that does not answer
 */
public record ConnectionChecks(Options options, Consumer<String> outage) {
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(15);

  /** Checks those of the two that are external. */
  public void run() {
    ExternalServers servers = new ExternalServers(options);
    if (servers.hasPostgres()) {
      checkPostgres();
    }
    if (servers.hasKafka()) {
      checkKafka();
    }
  }

  /** The warning for an external PostgreSQL whose failover may lose commits. */
  public Optional<String> findReplicationWarning() {
    if (!new ExternalServers(options).hasPostgres()) {
      return Optional.empty();
    }
    try (ExternalDatabase database = new ExternalDatabase(options)) {
      return database.query(Replication.FIND_ASYNCHRONOUS).stream()
          .findAny()
          .map(_ -> Replication.WARNING);
    } catch (Failure | WrongSetting _) {
      return Optional.empty();
    }
  }

  /** Returns whether it answers. */
  boolean checkPostgres() {
    JdbcConnector connector = new ExternalServers(options).postgres();
    try {
      connector.check();
      return true;
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    } catch (SQLException e) {
      String message = DatabaseRefusal.describe(e, connector.settings());
      if (!DatabaseRefusal.isOutage(e, connector.settings())) {
        throw new Failure(message, "");
      }
      outage.accept(message + ". Check that capi.postgres.url points to a running primary.");
      return false;
    }
  }

  /** Returns whether it is known to have records of clusters. */
  boolean checkKafka() {
    Map<String, String> client = new ExternalServers(options).kafka();
    String replicas = options.serviceSettings().getOrDefault("capi.kafka.replication", "").strip();
    try {
      return new KafkaSetup(
              client, 3, replicas.matches("\\d{1,3}") ? Short.parseShort(replicas) : -1, List.of())
          .inspect(KAFKA_TIMEOUT);
    } catch (WrongSetting e) {
      throw new Failure(e.getMessage(), "");
    } catch (TimeoutException e) {
      outage.accept(
          "Kafka at %s does not answer (%s). Check capi.kafka.bootstrap-servers, capi.kafka.security-protocol and the brokers' advertised.listeners."
              .formatted(client.get("bootstrap.servers"), e.getMessage()));
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("The check of Kafka was interrupted.", "");
    }
  }
}
