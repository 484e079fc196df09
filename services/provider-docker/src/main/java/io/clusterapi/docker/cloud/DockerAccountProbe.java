package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Knows an engine by its address and its description of itself. */
public final class DockerAccountProbe implements AccountProbe {
  /** An engine has no session that would end when another one takes over its socket. */
  private static final Duration KEPT = Duration.ofSeconds(2);

  private static final Origin ORIGIN =
      Origin.settings("provider-docker", "the setting capi.docker.host or DOCKER_HOST");

  private final Engine engine;
  private final Clock clock;
  private Uni<AccountIdentity> identity;
  private String host;
  private long expiresAt;

  /**
   * @param clock a monotonic one
   */
  public DockerAccountProbe(Engine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
  }

  @Override
  public synchronized Uni<AccountIdentity> identify(Account account) {
    String address = engine.host();
    if (!address.equals(host) || clock.millis() >= expiresAt) {
      host = address;
      expiresAt = Long.MAX_VALUE;
      identity =
          engine
              .readInfo()
              .map(info -> new AccountIdentity(name(address, info), ORIGIN, true))
              .onItemOrFailure()
              .invoke((_, failure) -> keepFor(failure == null ? KEPT : Duration.ZERO))
              .plug(SharedAnswer::of);
    }
    return identity;
  }

  private synchronized void keepFor(Duration time) {
    expiresAt = clock.millis() + time.toMillis();
  }

  /** Podman, which also reports a BuildahVersion, invents a new ID for each answer. */
  static String name(String address, JsonNode info) {
    String id =
        info.has("BuildahVersion")
            ? info.path("Name").asText() + ":" + info.path("DockerRootDir").asText()
            : info.path("ID").asText();
    return ("the container engine " + id).strip() + " at " + address;
  }

  @Override
  public List<List<String>> witnessKinds() {
    return List.of(List.of(PartKinds.NETWORK, PartKinds.LOAD_BALANCER, PartKinds.CONTAINER));
  }
}
