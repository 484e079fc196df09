package io.clusterapi.http;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.schemas.kafka.ChannelPermissions;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/** Names the ACLs that the incoming channels lack, in the log, and reports that as bad health. */
@Singleton
public class ChannelAccess implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(ChannelAccess.class);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration CHECK_EVERY = Duration.ofMinutes(1);

  private final ChannelPermissions permissions;
  private final Set<String> topics = ConcurrentHashMap.newKeySet();
  private final Set<String> groups = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean started = new AtomicBoolean();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile List<String> denied = List.of();

  ChannelAccess(@Identifier("default-kafka-broker") Map<String, Object> client) {
    permissions = new ChannelPermissions(client);
  }

  /** Adds a channel, by its names without the prefix. */
  void follow(List<String> channelTopics, String group) {
    topics.addAll(channelTopics);
    groups.add(group);
    if (permissions.canBeDenied() && started.compareAndSet(false, true)) {
      Thread thread = new Thread(this::run, "capi-kafka-acls");
      thread.setDaemon(true);
      thread.start();
    }
  }

  void stop(@Observes ShutdownEvent event) {
    stopped.countDown();
  }

  @Override
  public Optional<Trouble> trouble() {
    return denied.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Trouble(
                "kafka-acls",
                "The service cannot read records, because a Kafka ACL is missing. Its log names"
                    + " the ACL."));
  }

  @Override
  public boolean delaysChanges() {
    return true;
  }

  private void run() {
    try {
      Duration pause = SOON;
      while (!stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        List<String> found = permissions.findDenied(topics, groups, SOON);
        if (!found.isEmpty() && !found.equals(denied)) {
          LOG.warnf(
              "An ACL is missing: Kafka does not permit %s. To list all required ACLs, run: capi topics",
              String.join(", ", found));
        }
        denied = found;
        pause = found.isEmpty() ? CHECK_EVERY : SOON;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
