package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.persistence.recovery.RecoveryRows;
import io.clusterapi.loop.recovery.KafkaRecovery;
import io.clusterapi.model.recovery.RecoveryState;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/** Tells the gateway how far this service is with rebuilding Kafka, and takes its orders. */
@ApplicationScoped
class KafkaRecoveryCall implements InternalCall {
  private final KafkaRecovery recovery;
  private final RecoveryRows rows;

  KafkaRecoveryCall(KafkaRecovery recovery, RecoveryRows rows) {
    this.recovery = recovery;
    this.rows = rows;
  }

  @Override
  public String name() {
    return RecoveryState.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    Uni<Void> before = Uni.createFrom().voidItem();
    if (request.has("order")) {
      before = rows.obey(RecoveryState.of(request.get("order")));
    } else if (request.path("watch").asBoolean()) {
      before = recovery.watch(RecoveryState.WATCH);
    }
    return before.chain(rows::read).map(RecoveryState::toJson);
  }
}
