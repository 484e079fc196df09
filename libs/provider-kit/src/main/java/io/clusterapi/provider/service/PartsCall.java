package io.clusterapi.provider.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.snapshot.StoredSnapshots;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.driver.AccountGuard;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/** Serves the {@link DeletionPreview} of a cluster. */
@ApplicationScoped
class PartsCall implements InternalCall {
  private final ServiceDefinition service;
  private final StoredSnapshots snapshots;
  private final PartDrivers drivers;
  private final AccountGuard guard;

  PartsCall(
      ServiceDefinition service,
      StoredSnapshots snapshots,
      PartDrivers drivers,
      AccountGuard guard) {
    this.service = service;
    this.snapshots = snapshots;
    this.drivers = drivers;
    this.guard = guard;
  }

  @Override
  public String name() {
    return "parts";
  }

  /** A standby may make no cloud calls. */
  @Override
  public boolean needsLeader() {
    return true;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    ClusterKey key =
        new ClusterKey(request.path("namespace").asText(), request.path("cluster").asText());
    return snapshots
        .read(key)
        .flatMap(stored ->
            new DeletionSurvey(service.controllers(), drivers.all(), guard, key, stored).run())
        .map(preview -> Mapper.json().valueToTree(preview));
  }
}
