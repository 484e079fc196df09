package io.clusterapi.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Builds;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

class MixedStartTest {
  @Test
  void aServiceIsOlderIfItNamesNoBuildOrOneThatIsRuledOut() {
    assertThat(findOlder(Future.succeededFuture(answer()))).containsExactly("machine-svc");
    assertThat(findOlder(Future.succeededFuture(answer().put("build", Builds.OLDEST_PEER - 1))))
        .containsExactly("machine-svc");
    assertThat(findOlder(Future.succeededFuture(answer().put("build", Builds.OLDEST_PEER))))
        .isEmpty();
  }

  @Test
  void aServiceThatIsDownDoesNotStopTheGateway() {
    assertThat(findOlder(Future.failedFuture("connection refused"))).isEmpty();
  }

  private static List<String> findOlder(Future<ObjectNode> answer) {
    return MixedStart.findOlder(List.of(Owner.MACHINE), _ -> answer);
  }

  private static ObjectNode answer() {
    return Mapper.json().createObjectNode().put("level", 5).put("highest", 5);
  }
}
