package io.clusterapi.gateway.routing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Builds;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.Future;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;

/**
 * Stops the gateway's start beside services of a build that it cannot work with (ADR 0050). The
 * gateway has no database session, so it asks them. It also starts while services are down.
 */
@Singleton
class MixedStart {

  /** Called before the topics are prepared. The Pod of a trial gets no requests or manifests. */
  void refuse(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent event,
      OwnerConnections connections,
      Config config) {
    if (!config.getOptionalValue("capi.leadership.candidate", Boolean.class).orElse(true)) {
      return;
    }
    List<String> older =
        findOlder(
            connections.owners().present(),
            owner ->
                connections
                    .client()
                    .call(owner, "feature-level", Mapper.json().createObjectNode()));
    if (!older.isEmpty()) {
      // Quarkus prints only the message of this exception.
      throw new ConfigurationException(Builds.describeMixedStart(older));
    }
  }

  /** Asks all services at once, and blocks until each call has ended. */
  static List<String> findOlder(Collection<Owner> owners, Function<Owner, Future<ObjectNode>> ask) {
    var answers =
        owners.stream()
            .map(owner ->
                ask.apply(owner)
                    .map(answer -> answer.path("build").asInt() < Builds.OLDEST_PEER)
                    .otherwise(false)
                    .map(older -> Optional.of(owner.service()).filter(_ -> older))
                    .toCompletionStage()
                    .toCompletableFuture())
            .toList();
    return answers.stream().flatMap(answer -> answer.join().stream()).toList();
  }
}
