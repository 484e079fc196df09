package io.clusterapi.provider.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;

/** Lists the parts that would go with a cluster, from the store. It does not call the cloud. */
@ApplicationScoped
class PartsCall implements InternalCall {
  private final ClusterRows rows;

  PartsCall(ClusterRows rows) {
    this.rows = rows;
  }

  @Override
  public String name() {
    return "parts";
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    ClusterKey key =
        new ClusterKey(request.path("namespace").asText(), request.path("cluster").asText());
    return rows.read(key, Set.of())
        .map(
            stored -> {
              ObjectNode answer = Mapper.json().createObjectNode();
              ArrayNode parts = answer.putArray("parts");
              stored.objects().forEach(owner -> addParts(owner, parts));
              return answer;
            });
  }

  private static void addParts(ClusterRows.ObjectRow row, ArrayNode parts) {
    StoredResource owner = row.resource();
    if (row.memory() == null
        || !row.memory().has("parts")
        || Marks.managedElsewhere(Mapper.fromTree(owner.object(), owner.kind().type()))) {
      return;
    }
    for (PartState part : Mapper.value(row.memory(), Parts.class).parts().values()) {
      if (part.exists() && !part.adopted() && part.id() != null) {
        parts
            .addObject()
            .put("type", part.kind())
            .put("id", part.id())
            .put("ownerKind", owner.kind().kind())
            .put("ownerName", owner.name());
      }
    }
  }
}
