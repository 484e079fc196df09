package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.store.PersonDirectory;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Lets the gateways store and search the display names of users. */
@ApplicationScoped
class PeopleCall implements InternalCall {
  private final PersonDirectory directory;

  PeopleCall(PersonDirectory directory) {
    this.directory = directory;
  }

  @Override
  public String name() {
    return "people";
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    Uni<List<ObjectNode>> people =
        switch (request.path("action").asText()) {
          case "put" ->
              directory.put(
                  request.path("user").asText(),
                  request.path("displayName").asText(),
                  request.path("email").asText());
          case "search" -> directory.search(request.path("text").asText());
          default -> throw ApiFailure.badRequest("action: expected put or search");
        };
    return people.map(found -> {
      ObjectNode answer = Mapper.json().createObjectNode();
      answer.putArray("people").addAll(found);
      return answer;
    });
  }
}
