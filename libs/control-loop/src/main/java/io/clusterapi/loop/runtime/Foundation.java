package io.clusterapi.loop.runtime;

import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.database.Outage;
import io.clusterapi.loop.leadership.Leadership;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.Consumers;
import io.clusterapi.loop.messaging.TopicSetup;
import io.clusterapi.loop.persistence.Migration;
import io.clusterapi.schemas.WrongSetting;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
  private final Leadership leadership;
  private final Ownership ownership;
  private final Migration migration;
  private final TopicSetup topics;
  private final Consumers consumers;
  private final boolean candidate;
  private boolean laid;

  Foundation(
      Database database,
      Leadership leadership,
      Ownership ownership,
      Migration migration,
      TopicSetup topics,
      Consumers consumers,
      @ConfigProperty(name = "capi.leadership.candidate", defaultValue = "true")
          boolean candidate) {
    this.candidate = candidate;
    this.database = database;
    this.leadership = leadership;
    this.ownership = ownership;
    this.migration = migration;
    this.topics = topics;
    this.consumers = consumers;
  }

  /** Called before the channels connect. */
  void lay(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event) {
    CompletableFuture<Boolean> leads = new CompletableFuture<>();
    CompletableFuture<Void> topicsThere =
        CompletableFuture.runAsync(() -> topics.run(PATIENCE, leads::join));
    try {
      database.retryWhileAway(database::check);
      if (candidate) {
        database.retryWhileAway(migration::refuseUnsafeRoll);
      }
      laid = candidate && leadership.seek(PREDECESSOR_ENDS);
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
        throw new IllegalStateException("the tables cannot be prepared", e);
      }
      LOG.warnf("the database went away during the start: %s", e.getMessage());
      return false;
    }
  }

  /** Whether this process is to work as one of several active replicas. */
  boolean isReplica() {
    return candidate && ownership.isDivided();
  }

  /** Whether this process leads from its start on. */
  boolean isLaid() {
    return laid;
  }

  /**
   * Lets the consumers start and calls once this process can lead: at once, or on a worker when
   * another process leads.
   */
  void whenLaid(Runnable lead) {
    if (laid) {
      consumers.start();
      try {
        lead.run();
      } catch (RuntimeException e) {
        if (!Outage.caused(e)) {
          throw e;
        }
        tryAgain(lead, e);
      }
      return;
    }
    LOG.info(
        isReplica()
            ? "another process of this service leads; this one works as an active replica if that one does"
            : "another process of this service leads; this one waits, and forwards requests to it");
    leadership.onceTaken(() -> takeOver(lead));
  }

  private void takeOver(Runnable lead) {
    LOG.info("this process takes over");
    CompletableFuture<Void> places = CompletableFuture.runAsync(() -> topics.takePlaces(PATIENCE));
    tryToLead(
        () -> {
          lead.run();
          places.thenRun(consumers::start);
        });
  }

  private void tryToLead(Runnable lead) {
    try {
      prepareTables();
      lead.run();
    } catch (WrongSetting e) {
      LOG.error(e.getMessage());
      Quarkus.asyncExit(1);
    } catch (SQLException | RuntimeException e) {
      tryAgain(lead, e);
    }
  }

  private void tryAgain(Runnable lead, Exception failure) {
    LOG.warnf("this process cannot lead yet: %s", failure.getMessage());
    Executor later = CompletableFuture.delayedExecutor(TRY_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
    later.execute(() -> leadership.held().subscribe().with(held -> tryToLead(lead)));
  }

  /** The term comes first, so that no predecessor writes to tables that are being changed. */
  private void prepareTables() throws SQLException {
    boolean raised = leadership.raise();
    migration.apply();
    if (!raised) {
      leadership.raise();
    }
    leadership.share(ownership.isDivided());
  }
}
