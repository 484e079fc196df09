package io.clusterapi.http.serving.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.recovery.DatabaseRecovery;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.recovery.DatabaseOrder;
import io.clusterapi.model.recovery.DatabaseState;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/** Tells the gateway whether this service's database has lost commits, and takes its orders. */
@ApplicationScoped
class DatabaseRecoveryCall implements InternalCall {
  private final DatabaseRecovery recovery;

  DatabaseRecoveryCall(DatabaseRecovery recovery) {
    this.recovery = recovery;
  }

  @Override
  public String name() {
    return DatabaseState.CALL;
  }

  @Override
  public boolean needsLeader() {
    return true;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    return recovery
        .obey(Mapper.value(request, DatabaseOrder.class))
        .map(state -> Mapper.json().valueToTree(state));
  }
}
