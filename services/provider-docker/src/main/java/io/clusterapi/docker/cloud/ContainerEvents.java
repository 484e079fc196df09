package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Follows the engine's events, so that a container that stops is noticed at once and not at the
 * next observation. A provider without clusters does not call the engine.
 */
public final class ContainerEvents implements WatchRequestListener {
  private static final Logger LOG = Logger.getLogger(ContainerEvents.class);
  private static final int RECONNECT_SECONDS = 5;

  /** The events that change a container's state, in Docker's and in Podman's words. */
  private static final Set<String> CHANGES =
      Set.of("start", "die", "died", "pause", "unpause", "destroy", "remove");

  private final Engine engine;
  private final ScheduledExecutorService scheduler;
  private final Consumer<String> changed;
  private final Set<String> owners = new HashSet<>();
  private boolean following;

  /**
   * @param changed gets the UID of the owner whose container has changed
   */
  public ContainerEvents(
      Engine engine, ScheduledExecutorService scheduler, Consumer<String> changed) {
    this.engine = engine;
    this.scheduler = scheduler;
    this.changed = changed;
  }

  @Override
  public synchronized void observe(
      ClusterKey clusterKey, String ownerUid, Map<String, Object> watchRequests) {
    if (watchRequests.isEmpty()) {
      owners.remove(ownerUid);
    } else if (owners.add(ownerUid) && !following) {
      follow();
    }
  }

  private synchronized void follow() {
    following = !owners.isEmpty();
    if (following) {
      engine
          .followEvents(this::take)
          .subscribe()
          .with(
              _ -> followLater(),
              failure -> {
                // Observations go on without events, and operations report a missing engine.
                LOG.debugf("The engine's events have ended: %s", failure.getMessage());
                followLater();
              });
    }
  }

  private void followLater() {
    scheduler.schedule(this::follow, RECONNECT_SECONDS, TimeUnit.SECONDS);
  }

  private void take(JsonNode event) {
    JsonNode owner = event.path("Actor").path("Attributes").path(Labels.OWNER);
    if (owner.isTextual() && CHANGES.contains(event.path("Action").asText())) {
      changed.accept(owner.asText());
    }
  }
}
