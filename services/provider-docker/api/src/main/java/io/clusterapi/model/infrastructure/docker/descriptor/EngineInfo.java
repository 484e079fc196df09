package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Reads an engine's answer to {@code GET /info}. */
public final class EngineInfo {
  private EngineInfo() {}

  /** Why the engine cannot serve a cluster, as words after "the engine"; empty if it may. */
  public static Optional<String> findObstacle(JsonNode info) {
    String hides = " and hides the containers' addresses from the host";
    if (info.path("OSType").asText().equals("windows")) {
      return Optional.of("runs Windows containers");
    }
    if (info.path("OperatingSystem").asText().startsWith("Docker Desktop")) {
      return Optional.of("is Docker Desktop" + hides);
    }
    return info.path("SecurityOptions")
            .valueStream()
            .anyMatch(option -> List.of(option.asText().split(",")).contains("name=rootless"))
        ? Optional.of("is rootless" + hides)
        : Optional.empty();
  }
}
