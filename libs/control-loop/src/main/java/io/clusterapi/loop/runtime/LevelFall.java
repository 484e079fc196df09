package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Plans all clusters when the feature level falls. A rollback follows, and the planners must first
 * remove the metadata that the older build misreads.
 */
@ApplicationScoped
class LevelFall {
  private static final Logger LOG = Logger.getLogger(LevelFall.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int MOST_TRIES = 30;

  void follow(@Observes StartupEvent event, FeatureLevel level, ClusterRows rows, WorkQueue queue) {
    level.onFall(() ->
        Uni.createFrom()
            .deferred(rows::keys)
            .onFailure()
            .retry()
            .withBackOff(PAUSE, PAUSE)
            .atMost(MOST_TRIES)
            .subscribe()
            .with(
                keys -> keys.forEach(queue::replan),
                failure ->
                    LOG.errorf(
                        "cannot reconcile the clusters after the feature level was lowered; restart this service: %s",
                        failure.getMessage())));
  }
}
