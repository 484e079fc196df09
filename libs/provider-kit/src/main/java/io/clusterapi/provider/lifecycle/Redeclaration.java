package io.clusterapi.provider.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Remains;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides with which parts an infrastructure object begins (ADR 0056). It adopts the parts that a
 * removed object left in this plane's store. Nothing that a user writes selects a resource: only
 * namespace, cluster, kind and name do.
 *
 * @param parts the parts of the object, adopted ones included
 * @param refusal why the object must not go on; empty if it may
 */
record Redeclaration(Parts parts, Optional<String> refusal) {
  /** The reason of the condition that shows a refusal. */
  static final String REASON = "RemainsNotAdopted";

  /** With the value "true", the object gives up the earlier resources and gets new ones. */
  static final String START_ANEW = "capi.clusterapi.io/start-anew";

  /** The annotation with which upstream's clusterctl removes an object that it has moved. */
  private static final String MOVED = "clusterctl.cluster.x-k8s.io/delete-for-move";

  /** A provider reports this field of a pool, so a backup may hold an older value. */
  private static final String INSTANCES = "providerIDList";

  private static final String OR_ANEW =
      ("delete the leftover resources in the cloud, and set the annotation %s=true on this"
              + " object to create new ones")
          .formatted(START_ANEW);

  /**
   * For the infrastructure of a cluster, whatever its name: a topology generates a new one. All
   * adopted parts are applied again, which also restores their Secrets.
   */
  static <C extends HasMetadata> Redeclaration ofCluster(
      C object, String finalizer, ClusterSnapshot snapshot, ResourcePlan.Builder<C> plan) {
    return stored(object, snapshot)
        .orElseGet(() -> {
          if (startsAnew(object)) {
            dropAll(snapshot, plan);
            return begin(Parts.NONE);
          }
          return remains(object, snapshot).stream()
              .max(Comparator.comparing(Remains::leftAt))
              .map(
                  left -> adopt(object, left, parts(left).unconfirmed(), finalizer, snapshot, plan))
              .orElseGet(() -> withoutRemains(object, finalizer));
        });
  }

  /** For an infrastructure cluster that only looks parts up, and so has nothing to adopt. */
  static Redeclaration withoutResources(
      HasMetadata object, ClusterSnapshot snapshot, ResourcePlan.Builder<?> plan) {
    remains(object, snapshot).forEach(left -> plan.effect(new Effect.DropRemains(left.uid())));
    return stored(object, snapshot).orElse(begin(Parts.NONE));
  }

  /** For a pool, or another object that its name identifies within the cluster. */
  static <T extends HasMetadata> Redeclaration ofMember(
      T object, String finalizer, ClusterSnapshot snapshot, ResourcePlan.Builder<T> plan) {
    return stored(object, snapshot)
        .or(() -> byName(object, finalizer, snapshot, plan))
        .orElseGet(() -> withoutRemains(object, finalizer));
  }

  /** Empty if an object of this name has left nothing to adopt. */
  static <T extends HasMetadata> Optional<Redeclaration> byName(
      T object, String finalizer, ClusterSnapshot snapshot, ResourcePlan.Builder<T> plan) {
    Optional<Remains<HasMetadata>> left = ofName(object, snapshot);
    if (startsAnew(object)) {
      left.ifPresent(found -> plan.effect(new Effect.DropRemains(found.uid())));
      return Optional.empty();
    }
    return left.map(found -> adopt(object, found, parts(found), finalizer, snapshot, plan));
  }

  /** Whether {@link #byName} would find something to adopt. */
  static boolean hasRemains(HasMetadata object, ClusterSnapshot snapshot) {
    return !startsAnew(object) && ofName(object, snapshot).isPresent();
  }

  static boolean hasMadeSomething(Parts parts) {
    return parts.parts().values().stream().anyMatch(part -> !part.adopted() && part.id() != null);
  }

  /** Gives up all remains of the cluster: they are of no use without its network. */
  static void dropAll(ClusterSnapshot snapshot, ResourcePlan.Builder<?> plan) {
    snapshot
        .remains(HasMetadata.class)
        .forEach(left -> plan.effect(new Effect.DropRemains(left.uid())));
  }

  private static Optional<Redeclaration> stored(HasMetadata object, ClusterSnapshot snapshot) {
    return snapshot.memory(object, Parts.class).map(Redeclaration::begin);
  }

  /** A provider stores the first parts together with its finalizer, so this one is a copy's. */
  private static Redeclaration withoutRemains(HasMetadata object, String finalizer) {
    return Marks.hasFinalizer(object, finalizer) && !startsAnew(object)
        ? refuse(
            ("metadata.finalizers already contains %s, so this object appears to come from a backup."
                    + " This management plane has no record of the object's cloud resources, and will not"
                    + " create duplicates. Restore a backup taken with clusterctl move instead; or %s")
                .formatted(finalizer, OR_ANEW))
        : begin(Parts.NONE);
  }

  private static <T extends HasMetadata> Redeclaration adopt(
      T object,
      Remains<HasMetadata> left,
      Parts parts,
      String finalizer,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<T> plan) {
    String earlier = left.object().getKind() + " " + left.object().getMetadata().getName();
    Optional<String> refusal =
        otherTenant(left, earlier, snapshot)
            .or(() ->
                firstDifference("spec", spec(object), spec(left.object()))
                    .map(field ->
                        ("%s differs from its value in the removed %s, whose cloud resources still exist."
                                + " Either adopt those resources by restoring the field's earlier value or omitting the"
                                + " field (you can change it after the adoption), or %s")
                            .formatted(field, earlier, OR_ANEW)));
    if (refusal.isPresent() && hasMadeSomething(parts)) {
      return refuse(refusal.get());
    }
    if (refusal.isPresent()) {
      plan.effect(new Effect.DropRemains(left.uid()));
      return begin(Parts.NONE);
    }
    restoreSpec(object, left.object());
    Marks.addFinalizer(object, finalizer);
    plan.effect(new Effect.Remember(object, parts))
        .effect(new Effect.DropRemains(left.uid()))
        .because(
            Note.of(
                LifecycleReason.RemainsAdopted,
                "This object adopts the cloud resources that remained after %s was removed",
                earlier));
    return begin(parts);
  }

  /** A namespace that was deleted and created again may belong to somebody else. */
  private static Optional<String> otherTenant(
      Remains<HasMetadata> left, String earlier, ClusterSnapshot snapshot) {
    String name = snapshot.namespace();
    Optional<Meta> namespace =
        snapshot
            .sharedViewIn("", ResourceChanged.class, NamespacePermission.KIND, name)
            .map(ResourceChanged::getMeta)
            .filter(meta -> meta.getDeletedAt() == null);
    if (namespace.isEmpty()) {
      return Optional.of(
          ("Waiting for information about Namespace %s before adopting the cloud resources that the"
                  + " removed %s left behind")
              .formatted(name, earlier));
    }
    return namespace
        .filter(meta -> meta.getCreatedAt().isAfter(left.leftAt()))
        .map(_ ->
            ("A removed %s left cloud resources behind."
                    + " This object does not adopt them, because Namespace %s has since been recreated and may"
                    + " have a different owner. Either choose another name for the cluster, or %s")
                .formatted(left.object().getKind(), name, OR_ANEW));
  }

  /**
   * The path of a declared value that the earlier object lacked. The resources were made for the
   * earlier values, and many cannot change. Fields that the provider filled in may be left out.
   */
  static Optional<String> firstDifference(String path, JsonNode declared, JsonNode earlier) {
    if (declared.isObject()) {
      for (Map.Entry<String, JsonNode> field : declared.properties()) {
        Optional<String> difference =
            firstDifference(
                path + "." + field.getKey(), field.getValue(), earlier.path(field.getKey()));
        if (difference.isPresent()) {
          return difference;
        }
      }
      return Optional.empty();
    }
    boolean same =
        declared.isArray()
            ? declared
                .valueStream()
                .allMatch(item ->
                    earlier
                        .valueStream()
                        .anyMatch(old -> firstDifference(path, item, old).isEmpty()))
            : declared.equals(earlier) || isUnset(path, declared);
    return same ? Optional.empty() : Optional.of(path);
  }

  /** Go's clients write an unset endpoint as an empty host and the port 0. */
  private static boolean isUnset(String path, JsonNode value) {
    return value.isNull()
        || value.asText().isEmpty()
        || (path.equals("spec.controlPlaneEndpoint.port") && value.asInt() == 0);
  }

  private static JsonNode spec(HasMetadata object) {
    JsonNode spec = Mapper.toTree(object).path("spec");
    return spec instanceof ObjectNode fields ? fields.deepCopy().without(INSTANCES) : spec;
  }

  @SuppressWarnings("unchecked")
  private static void restoreSpec(HasMetadata object, HasMetadata earlier) {
    HasMetadata copy = Mapper.fromTree(Mapper.toTree(earlier), earlier.getClass());
    ((CustomResource<Object, ?>) object).setSpec(((CustomResource<?, ?>) copy).getSpec());
  }

  private static Optional<Remains<HasMetadata>> ofName(
      HasMetadata object, ClusterSnapshot snapshot) {
    return remains(object, snapshot).stream()
        .filter(
            left -> left.object().getMetadata().getName().equals(object.getMetadata().getName()))
        .findFirst();
  }

  private static List<Remains<HasMetadata>> remains(HasMetadata object, ClusterSnapshot snapshot) {
    return snapshot.remains(HasMetadata.class).stream()
        .filter(left -> left.object().getClass() == object.getClass())
        .filter(left -> !left.object().getMetadata().getAnnotations().containsKey(MOVED))
        .toList();
  }

  private static Parts parts(Remains<HasMetadata> left) {
    return Mapper.value(left.memory(), Parts.class).leftBy(left.object());
  }

  private static boolean startsAnew(HasMetadata object) {
    return Marks.annotation(object, START_ANEW).filter("true"::equals).isPresent();
  }

  private static Redeclaration begin(Parts parts) {
    return new Redeclaration(parts, Optional.empty());
  }

  private static Redeclaration refuse(String why) {
    return new Redeclaration(Parts.NONE, Optional.of(why));
  }
}
