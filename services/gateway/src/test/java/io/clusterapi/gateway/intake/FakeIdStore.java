package io.clusterapi.gateway.intake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Answers the gateway's calls for ids as a service does, from memory. */
final class FakeIdStore implements WriteOnce.IdStore {
  private record Use(String content, String generation) {}

  private final Set<String> inbox;
  private final Map<String, Use> latest = new HashMap<>();
  private final Map<String, Use> byRecord = new HashMap<>();

  FakeIdStore(Set<String> inbox) {
    this.inbox = inbox;
  }

  @Override
  public synchronized Future<Answer> call(Owner owner, ObjectNode request) {
    request.path("take").forEach(id -> inbox.add(id.asText()));
    Answer answer = WriteOnce.empty(200);
    request
        .path("find")
        .valueStream()
        .map(JsonNode::asText)
        .filter(inbox::contains)
        .forEach(answer.body().putArray("found")::add);
    if (request.has("use")) {
      answer.body().put("generation", register(request.path("use")).generation());
    }
    return Future.succeededFuture(answer);
  }

  private Use register(JsonNode use) {
    String content = use.path("content").asText();
    return byRecord.computeIfAbsent(
        use.path("record").asText(),
        record ->
            latest.merge(
                use.path("id").asText(),
                new Use(content, ""),
                (last, _) -> last.content().equals(content) ? last : new Use(content, record)));
  }
}
