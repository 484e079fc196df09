package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.protocol.WriteIds;
import io.clusterapi.loop.persistence.Inbox;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Stores and finds the ids of submitted writes for the gateway. */
@ApplicationScoped
class WriteIdsCall implements InternalCall {
  private final Inbox inbox;

  WriteIdsCall(Inbox inbox) {
    this.inbox = inbox;
  }

  @Override
  public String name() {
    return WriteIds.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    List<String> take = texts(request.path("take"));
    ObjectNode answer = Mapper.json().createObjectNode();
    JsonNode use = request.path("use");
    if (use.isObject()) {
      return inbox
          .register(
              use.path("id").asText(), use.path("content").asText(), use.path("record").asText())
          .map(generation -> answer.put("generation", generation));
    }
    // The insert waits for a running commit with the same id, so the search sees that commit.
    return (take.isEmpty() ? Uni.createFrom().voidItem() : inbox.take(take))
        .chain(() -> inbox.taken(texts(request.path("find"))))
        .invoke(found -> found.forEach(answer.putArray("found")::add))
        .replaceWith(answer);
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}
