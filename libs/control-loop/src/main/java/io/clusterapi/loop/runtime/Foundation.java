package io.clusterapi.loop.runtime;

import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.database.Outage;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.loop.messaging.TopicSetup;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.schemas.WrongSetting;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Prepares a process to lead: the lock of its service, tables and topics. A process that finds the
 * lock taken checks its settings, and does the rest once the lock is free.
 */
@ApplicationScoped
class Foundation {
  private static final Logger LOG = Logger.getLogger(Foundation.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration TRY_AGAIN = Duration.ofMillis(300);

  /** The lock of a process that was stopped a moment ago may not be free yet. */
  private static final Duration PREDECESSOR_ENDS = Duration.ofSeconds(1);

  private final Database database;
  private final Locks locks;
  private final Migration migration;
  private final TopicSetup topics;
  private final boolean candidate;
  private boolean laid;

  Foundation(
      Database database,
      Locks locks,
      Migration migration,
      TopicSetup topics,
      @ConfigProperty(name = "capi.leadership.candidate", defaultValue = "true")
          boolean candidate) {
    this.candidate = candidate;
    this.database = database;
    this.locks = locks;
    this.migration = migration;
    this.topics = topics;
  }

  /** Called before the channels connect. */
  void lay(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event) {
    CompletableFuture<Boolean> leads = new CompletableFuture<>();
    CompletableFuture<Void> topicsThere;
    try {
      database.retryWhileAway(database::check);
      if (candidate) {
        // This comes before the first write to Kafka or to the tables.
        database.retryWhileAway(migration::refuseOlderProcesses);
      }
      topicsThere =
          CompletableFuture.runAsync(
              () -> topics.run(PATIENCE, leads::join), TopicSetup.OWN_THREAD);
      // This comes before the lock, so that a process that finds Kafka can lead meanwhile.
      topics.awaitClients();
      laid = candidate && locks.seek(PREDECESSOR_ENDS);
      leads.complete(laid);
      laid = laid && tryToPrepareTables();
      if (!laid) {
        database.retryWhileAway(migration::refuseNewer);
      }
    } catch (WrongSetting e) {
      // Quarkus prints only the message of this exception.
      throw new ConfigurationException(e.getMessage());
    } finally {
      leads.complete(false);
    }
    topicsThere.join();
  }

  /** False when the database went away. This process then takes over as a waiting one does. */
  private boolean tryToPrepareTables() {
    try {
      prepareTables();
      return true;
    } catch (SQLException | RuntimeException e) {
      if (e instanceof WrongSetting wrong) {
        throw wrong;
      }
      if (!Outage.caused(e)) {
        throw new IllegalStateException("the database tables cannot be prepared", e);
      }
      LOG.warnf("the database became unavailable during startup: %s", e.getMessage());
      return false;
    }
  }

  /** Whether this process leads from its start on. */
  boolean isLaid() {
    return laid;
  }

  /** Prepares the tables on a worker, once the leader's lock is free. */
  void awaitTurn() {
    LOG.info("another process of this service is the leader; this one is on standby");
    locks.leaderLock().thenRunAsync(this::takeOver, Infrastructure.getDefaultWorkerPool());
  }

  private void takeOver() {
    LOG.info("this process is taking over as leader");
    topics.takePlaces(PATIENCE);
    tryToTakeOver();
  }

  private void tryToTakeOver() {
    try {
      prepareTables();
    } catch (WrongSetting e) {
      LOG.error(e.getMessage());
      Quarkus.asyncExit(1);
    } catch (SQLException | RuntimeException e) {
      LOG.warnf("this process cannot become the leader yet: %s", e.getMessage());
      CompletableFuture.delayedExecutor(
              TRY_AGAIN.toMillis(), TimeUnit.MILLISECONDS, Infrastructure.getDefaultWorkerPool())
          .execute(() ->
              locks
                  .leaderLock()
                  .thenRunAsync(this::tryToTakeOver, Infrastructure.getDefaultWorkerPool()));
    }
  }

  /** The term comes first, so that no predecessor writes to tables that are being changed. */
  private void prepareTables() throws SQLException {
    boolean raised = locks.raise();
    migration.apply();
    if (!raised) {
      locks.raise();
    }
    locks.takeOffice();
  }
}
