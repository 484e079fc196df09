package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Builds;
import io.clusterapi.model.feature.Features;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Tells and sets the feature level of this service. The gateway asks all services before it sets
 * the level of any.
 */
@ApplicationScoped
class FeatureLevelCall implements InternalCall {

  private final FeatureLevel level;

  FeatureLevelCall(FeatureLevel level) {
    this.level = level;
  }

  @Override
  public String name() {
    return "feature-level";
  }

  /**
   * A request may have {@code set}, a new level, or {@code usersAbove}, a level. The answer has the
   * stored {@code level}, the {@code highest} that all processes know, the {@code users}, and the
   * {@code build} of this process.
   */
  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    ObjectNode answer = Mapper.json().createObjectNode().put("build", Builds.CURRENT);
    Features above = Features.BUILT_IN.above(request.path("usersAbove").asInt(Integer.MAX_VALUE));
    Uni<Void> written =
        request.has("set") ? level.set(request.get("set").asInt()) : Uni.createFrom().voidItem();
    return written
        .chain(level::read)
        .invoke(stored -> answer.put("level", stored))
        .chain(level::readHighestPossible)
        .invoke(highest -> answer.put("highest", highest))
        .chain(() -> level.findUsers(above))
        .invoke(users -> users.forEach(answer.putArray("users")::add))
        .replaceWith(answer);
  }
}
