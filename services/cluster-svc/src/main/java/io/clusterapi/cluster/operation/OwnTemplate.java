package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.topology.TemplateClaims;
import io.clusterapi.cluster.planning.topology.TemplateClaims.Request;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.topology.plan.CurrentTopology;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.stream.Stream;

/** Adds a ClusterClass to the owners of a template. It replaces an earlier class of its name. */
@ApplicationScoped
class OwnTemplate implements OperationHandler {
  private static final Kind CLASS = Kinds.of(ClusterClass.class);

  private final ServiceClient objects;

  OwnTemplate(ServiceClient services) {
    this.objects = services.as("system:capi:topology");
  }

  @Override
  public String type() {
    return TemplateClaims.OPERATION;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = readRequest(attempt);
    Kind kind = CurrentTopology.kind(request.kind());
    return objects
        .find(kind, kind.storageVersion(), request.namespace(), request.name())
        .call(found ->
            found
                .filter(template -> lacksOwner(template, request))
                .map(template ->
                    objects.patchMetadata(
                        kind, template, "ownerReferences", withClass(template, request)))
                .orElseGet(() -> Uni.createFrom().voidItem()))
        .replaceWith(OperationResult.of(""))
        .onFailure(ServiceClient.Failure.class)
        .transform(ApplyTopology::classify);
  }

  private static boolean lacksOwner(ObjectNode template, Request request) {
    return template.at("/metadata/uid").asText().equals(request.uid())
        && template
            .at("/metadata/ownerReferences")
            .valueStream()
            .noneMatch(owner -> owner.path("uid").asText().equals(request.classUid()));
  }

  private static List<JsonNode> withClass(ObjectNode template, Request request) {
    JsonNode reference =
        template
            .objectNode()
            .put("apiVersion", CLASS.apiVersion())
            .put("kind", CLASS.kind())
            .put("name", request.className())
            .put("uid", request.classUid());
    return Stream.concat(
            template
                .at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner ->
                    !owner.path("kind").equals(reference.get("kind"))
                        || !owner.path("name").equals(reference.get("name"))),
            Stream.of(reference))
        .toList();
  }

  private static Request readRequest(OperationTry attempt) {
    try {
      return Mapper.json().readValue(attempt.intent().request(), Request.class);
    } catch (JsonProcessingException _) {
      throw OperationFailure.terminal(
          "BadRequest", "internal error: the stored parameters of this operation cannot be parsed");
    }
  }
}
