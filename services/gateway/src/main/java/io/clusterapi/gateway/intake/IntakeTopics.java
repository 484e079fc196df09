package io.clusterapi.gateway.intake;

import io.clusterapi.failure.ServerWait;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.common.annotation.Identifier;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Creates the topics for manifests and their results, and publishes the schemas, before the
 * channels connect.
 */
@ApplicationScoped
class IntakeTopics {
  private static final Logger LOG = Logger.getLogger(IntakeTopics.class);

  /** The API must start soon even without Kafka. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final Duration LONG_WAIT = Duration.ofMinutes(1);

  private final KafkaSetup setup;
  private final int maxBytes;
  private volatile boolean stopped;

  IntakeTopics(
      @Identifier("default-kafka-broker") Map<String, Object> client,
      @ConfigProperty(name = "capi.kafka.partitions", defaultValue = "6") int partitions,
      @ConfigProperty(name = "capi.kafka.replication", defaultValue = "-1") short replication,
      @ConfigProperty(name = "mp.messaging.incoming.manifests.group.id") String group,
      @ConfigProperty(name = "capi.http.max-body") int maxBytes) {
    this.maxBytes = maxBytes;
    this.setup = new KafkaSetup(client, partitions, replication, List.of(group));
  }

  void create(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event) {
    // Without clients, the channels would fail the start.
    if (!ServerWait.await(setup::findObstacle, LOG::warn)) {
      throw new ConfigurationException("stopped while waiting for Kafka");
    }
    try {
      setup.run(TIMEOUT);
      later(Duration.ZERO, () -> prepareForClients(false));
    } catch (WrongSetting e) {
      // Quarkus prints only the message of this exception.
      throw new ConfigurationException(e.getMessage());
    } catch (TimeoutException _) {
      LOG.warnf(
          "Kafka does not answer; until it does, manifests are accepted only through the HTTP API");
      tryAgain();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes no predecessor's place: the gateway's own consumer may have joined by now. */
  private void tryAgain() {
    later(
        TIMEOUT,
        () -> {
          try {
            setup.run(TIMEOUT, () -> false);
            prepareForClients(false);
          } catch (WrongSetting e) {
            LOG.error(e.getMessage());
          } catch (TimeoutException _) {
            tryAgain();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** A missing right does not stop the gateway. An upgrade may grant it a little later. */
  private void prepareForClients(boolean warned) {
    try {
      setup.prepareForClients(maxBytes, LONG_WAIT);
    } catch (WrongSetting e) {
      if (!warned) {
        LOG.warn(e.getMessage());
      }
      later(LONG_WAIT, () -> prepareForClients(true));
    } catch (TimeoutException _) {
      later(TIMEOUT, () -> prepareForClients(warned));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void later(Duration pause, Runnable step) {
    CompletableFuture.delayedExecutor(
            pause.toMillis(),
            TimeUnit.MILLISECONDS,
            work -> new Thread(work, "capi-topics").start())
        .execute(() -> {
          if (!stopped) {
            step.run();
          }
        });
  }

  @PreDestroy
  void stop() {
    stopped = true;
  }
}
