package io.clusterapi.http.fence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.move.SuccessorHolds;
import io.clusterapi.loop.operation.OperationGate;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.HeldCluster;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;

/** Each service's part of the fence between management planes. */
@ApplicationScoped
class FenceBeans {
  /**
   * @param local looked up late, because it depends on the operations
   */
  @Produces
  @Singleton
  OperationGate gate(Instance<FenceCheck> local, ServiceClient services, Clock clock) {
    return new FenceGate(
        local.isResolvable()
            ? question -> local.get().check(question)
            : question -> FenceGate.askClusterService(services, question),
        clock);
  }

  @Produces
  @Singleton
  InternalCall holdCall(SuccessorHolds holds) {
    return new InternalCall() {
      @Override
      public String name() {
        return FenceCheck.HOLD_CALL;
      }

      @Override
      public boolean needsLeader() {
        return true;
      }

      @Override
      public Uni<ObjectNode> answer(JsonNode request) {
        return Uni.createFrom()
            .item(Mapper.json().createObjectNode())
            .emitOn(Infrastructure.getDefaultWorkerPool())
            .invoke(
                () -> holds.hold(List.of(Mapper.value(request.get("held"), HeldCluster[].class))));
      }
    };
  }
}
