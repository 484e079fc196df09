package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.ProviderGrant;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.WorkerKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Marks a Cluster, class or template that a user changes who may not read the namespace's Secrets.
 * Only a plan shows which Secrets a topology names, and its inputs change one by one. So
 * cluster-svc checks each plan against the marks. Only a reader of the Secrets can remove a mark.
 */
public final class TopologyWriters implements UserReview {
  private final Authorization authorization;

  public TopologyWriters(Authorization authorization) {
    this.authorization = authorization;
  }

  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    String kind = write.kind().kind();
    boolean isInput =
        kind.equals("Cluster") || kind.equals("ClusterClass") || kind.endsWith("Template");
    if (!isInput || !write.storesWholeObject()) {
      return Future.succeededFuture(Optional.empty());
    }
    return authorization
        .allows(write.user(), Source.secret(write.namespace(), "").rightToRead())
        .map(reads -> reads ? Optional.empty() : Optional.of(new Marking()));
  }

  private static final class Marking implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Change> mutate(Change change) {
      return Future.succeededFuture(
          findWriter(change).map(writer -> mark(change, writer)).orElse(change));
    }

    private static Optional<String> findWriter(Change change) {
      JsonNode old = change.oldObject() == null ? MissingNode.getInstance() : change.oldObject();
      if (changesInputs(change)) {
        return Optional.of(change.call().user().name());
      }
      return Optional.ofNullable(
          old.at("/metadata/annotations").path(UsedSecrets.RESTRICTED_BY).textValue());
    }

    private static Change mark(Change change, String writer) {
      ObjectNode marked = change.object().deepCopy();
      marked.withObject("/metadata/annotations").put(UsedSecrets.RESTRICTED_BY, writer);
      return change.withObject(marked);
    }
  }

  /** Whether a write changes a field from which a topology is planned. */
  static boolean changesInputs(WriteReview.Change change) {
    JsonNode old = change.oldObject() == null ? MissingNode.getInstance() : change.oldObject();
    JsonNode inputs = readInputs(change.object());
    return !inputs.isMissingNode() && !inputs.equals(readInputs(old));
  }

  /** The fields from which a topology is planned; missing for a Cluster without a class. */
  private static JsonNode readInputs(JsonNode written) {
    if (written.isMissingNode()) {
      return written;
    }
    ObjectNode object = Conversion.toStorage(written.deepCopy());
    if (!object.path("kind").asText().equals("Cluster")) {
      return object.path("spec");
    }
    if (!object.at("/spec/topology").isObject()) {
      return MissingNode.getInstance();
    }
    // Patches read the labels and annotations as builtin variables.
    ObjectNode annotations = object.withObject("/metadata/annotations");
    annotations.remove(
        List.of(
            UsedSecrets.RESTRICTED_BY,
            ProviderGrant.MISSING,
            "kubectl.kubernetes.io/last-applied-configuration"));
    removeReplicas(object.at("/spec/topology/controlPlane"));
    for (WorkerKind kind : WorkerKind.values()) {
      kind.entries(object.at("/spec/topology")).forEach(TopologyWriters::removeReplicas);
    }
    return object
        .arrayNode()
        .add(object.path("spec"))
        .add(object.withObject("/metadata/labels"))
        .add(annotations);
  }

  private static void removeReplicas(JsonNode part) {
    if (part instanceof ObjectNode fields) {
      fields.remove("replicas");
    }
  }
}
