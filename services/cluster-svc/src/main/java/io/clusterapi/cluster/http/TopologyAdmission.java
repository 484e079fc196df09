package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.apply.TypeShape;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.ObjectRules;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.Admitted;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.ClassCheck;
import io.clusterapi.topology.TopologyCheck;
import io.clusterapi.topology.plan.ClassInUse;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Admission of Clusters and ClusterClasses, which depend on each other: variables get the defaults
 * of the class, and a class keeps what its Clusters use. A Cluster may come before its class.
 */
@ApplicationScoped
class TopologyAdmission implements ObjectRules {
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final Kind CLASS = Kinds.of(ClusterClass.class);

  private final ResourceStore store;
  private final ObjectRules model = new ModelRules();

  TopologyAdmission(ResourceStore store) {
    this.store = store;
  }

  @Override
  public ObjectNode toStorage(Kind kind, ObjectNode object) {
    return model.toStorage(kind, object);
  }

  @Override
  public ObjectNode toVersion(Kind kind, ObjectNode stored, String version) {
    return model.toVersion(kind, stored, version);
  }

  @Override
  public TypeShape shape(Kind kind) {
    return model.shape(kind);
  }

  @Override
  public Admitted admit(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing, FieldValidation validation) {
    return model.admit(kind, object, existing, validation);
  }

  @Override
  public Uni<ObjectNode> completed(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    boolean about =
        kind.equals(CLASS)
            || (kind.equals(CLUSTER) && object.path("spec").path("topology").isObject());
    boolean leaving =
        existing.map(old -> old.path("metadata").has("deletionTimestamp")).orElse(false);
    if (!about || leaving || !isAdmitted(kind, object, existing)) {
      return Uni.createFrom().item(object);
    }
    return kind.equals(CLASS) ? ofClass(object, existing) : ofCluster(object, existing);
  }

  /** What is wrong by itself is told by the admission that follows. */
  private boolean isAdmitted(Kind kind, ObjectNode object, Optional<ObjectNode> existing) {
    try {
      return admit(kind, object, existing, FieldValidation.IGNORE) != null;
    } catch (AdmissionRefused refused) {
      return false;
    }
  }

  private Uni<ObjectNode> ofCluster(ObjectNode cluster, Optional<ObjectNode> existing) {
    JsonNode reference = cluster.path("spec").path("topology").path("classRef");
    return store
        .find(
            CLASS,
            reference.path("namespace").asText(namespace(cluster)),
            reference.path("name").asText())
        .map(
            found -> {
              if (found.isEmpty() || !ClassInUse.refersTo(cluster, found.get().object())) {
                return cluster;
              }
              ObjectNode completed = cluster.deepCopy();
              refuse(
                  CLUSTER,
                  cluster,
                  TopologyCheck.complete(completed, existing, spec(found.get().object())));
              return completed;
            });
  }

  private Uni<ObjectNode> ofClass(ObjectNode found, Optional<ObjectNode> existing) {
    refuse(CLASS, found, ClassCheck.problems(spec(found)));
    if (existing.isEmpty() || existing.get().path("spec").equals(found.path("spec"))) {
      return Uni.createFrom().item(found);
    }
    return users(found)
        .map(
            clusters -> {
              refuse(CLASS, found, TopologyCheck.missing(spec(found), clusters));
              return found;
            });
  }

  @Override
  public Uni<Void> deletable(Kind kind, ObjectNode object) {
    if (!kind.equals(CLASS)) {
      return Uni.createFrom().voidItem();
    }
    return users(object)
        .invoke(
            clusters -> {
              if (!clusters.isEmpty()) {
                List<String> names =
                    clusters.stream()
                        .map(
                            one ->
                                one.getMetadata().getNamespace()
                                    + "/"
                                    + one.getMetadata().getName())
                        .toList();
                throw ApiFailure.forbidden(
                    CLASS.group(),
                    CLASS.plural(),
                    object.path("metadata").path("name").asText(),
                    "Clusters are made from it: "
                        + String.join(", ", names.subList(0, Math.min(3, names.size())))
                        + (names.size() > 3 ? ", ... (" + (names.size() - 3) + " more)" : ""));
              }
            })
        .replaceWithVoid();
  }

  /** Without those that are being deleted: a deletion needs no class. */
  private Uni<List<Cluster>> users(ObjectNode clusterClass) {
    return store
        .list(new ResourceQuery(CLUSTER, Optional.empty(), 0, Optional.empty()))
        .map(
            page ->
                page.items().stream()
                    .map(StoredResource::object)
                    .filter(one -> ClassInUse.refersTo(one, clusterClass))
                    .filter(one -> !one.path("metadata").has("deletionTimestamp"))
                    .map(one -> Mapper.fromTree(one, Cluster.class))
                    .toList());
  }

  private static String namespace(ObjectNode object) {
    return object.path("metadata").path("namespace").asText();
  }

  private static ClusterClassSpec spec(ObjectNode clusterClass) {
    return Mapper.value(clusterClass.path("spec"), ClusterClassSpec.class);
  }

  private static void refuse(Kind kind, ObjectNode object, List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw new AdmissionRefused(
          kind,
          object.path("metadata").path("name").asText(),
          AdmissionRefused.Reason.INVALID,
          errors);
    }
  }
}
