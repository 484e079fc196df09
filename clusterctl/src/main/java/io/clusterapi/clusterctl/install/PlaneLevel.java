package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.model.feature.Features;

/** The feature level of a management plane, however it was installed. */
public record PlaneLevel(ApiClient api) {

  /**
   * The stored level and its limit.
   *
   * @param highest the highest level that all running processes know
   */
  public record State(int level, int highest) {}

  public State read() {
    return call(JsonNodeFactory.instance.objectNode(), "read the feature level");
  }

  /**
   * @param force whether to lower the level although objects use its kinds or fields
   */
  public State set(int level, boolean force) {
    return call(
        JsonNodeFactory.instance.objectNode().put("level", level).put("force", force),
        "set the feature level");
  }

  /**
   * The features of this build above the stored level. Fails below the first level of this build,
   * which cannot tell what such a management plane would ignore.
   */
  public Features findSwitchedOff() {
    int level = read().level();
    if (level < Features.FIRST_LEVEL) {
      throw Text.failure(
          "The target has feature level %d, but this clusterctl needs at least level %d."
              .formatted(level, Features.FIRST_LEVEL),
          "Upgrade the target first. Start with clusterctl upgrade plan.");
    }
    return Features.BUILT_IN.above(level);
  }

  private State call(ObjectNode request, String action) {
    try {
      JsonNode answer = api.post(Features.PATH, request, action);
      return new State(answer.path("level").asInt(), answer.path("highest").asInt());
    } catch (ApiFailure refusal) {
      if (refusal.code() == 404) {
        throw Text.failure(
            "This management plane's release is too old to support feature levels.",
            "To upgrade the management plane, start with clusterctl upgrade plan.");
      }
      // The usual advice for these codes is about manifests; the message has its own.
      throw refusal.code() == 400 || refusal.code() == 409
          ? Text.failure(refusal.getMessage(), "")
          : refusal;
    }
  }
}
