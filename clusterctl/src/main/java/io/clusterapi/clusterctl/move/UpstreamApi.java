package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.annotate;
import static io.clusterapi.model.move.MovingObjects.annotation;
import static io.clusterapi.model.move.MovingObjects.key;
import static io.clusterapi.model.move.MovingObjects.kind;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;
import static io.clusterapi.model.move.MovingObjects.owners;
import static io.clusterapi.model.move.MovingObjects.uid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.ResourceType;
import io.clusterapi.clusterctl.move.Upstream.Mark;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Kubernetes API of a management cluster that runs upstream's controllers. */
final class UpstreamApi extends Upstream {
  /** Lets a deletion pass upstream's webhooks. */
  private static final String DELETE_FOR_MOVE = "clusterctl.cluster.x-k8s.io/delete-for-move";

  private static final Kind CLUSTER = Kinds.find(Groups.CLUSTER, "Cluster").orElseThrow();

  private final ApiClient api;
  private final Patience patience;

  UpstreamApi(ApiClient api, Patience patience) {
    this.api = api;
    this.patience = patience;
  }

  @Override
  String id() {
    return api.server().toString();
  }

  // ---------------------------------------------------------------- reading

  @Override
  public List<ObjectNode> read(List<String> namespaces) {
    List<ObjectNode> objects = new ArrayList<>();
    for (Kind type : Kinds.all()) {
      if (!type.group().equals(Groups.OPERATIONS)
          && !AccessKinds.contains(type.kind())
          && !HelmChartProxy.isHelmKind(type.kind())) {
        served(type).ifPresent(found -> objects.addAll(list(found, namespaces)));
      }
    }
    for (UpstreamLayout layout : UpstreamLayout.all()) {
      layout
          .companions()
          .forEach((companion, group) ->
              api.typeInGroup(group, companion)
                  .ifPresent(found -> objects.addAll(list(found, namespaces))));
    }
    return objects;
  }

  private List<ObjectNode> list(ResourceType type, List<String> namespaces) {
    boolean everywhere =
        namespaces.isEmpty() || !type.namespaced() || ObjectSource.mattersEverywhere(type.kind());
    return (everywhere ? List.of("") : namespaces)
        .stream()
            .flatMap(one ->
                patience
                    .answered(() -> api.list(type.apiVersion(), type.kind(), one))
                    .items()
                    .stream())
            .map(Imported::toStorage)
            .toList();
  }

  /** The kind in our storage version if upstream serves that, else in another one. */
  private Optional<ResourceType> served(Kind type) {
    return api.type(type.apiVersion(), type.kind())
        .or(() -> api.typeInGroup(type.group(), type.kind()));
  }

  private ResourceType served(JsonNode object) {
    return Imported.typeOf(object)
        .flatMap(this::served)
        .or(() -> api.type(object.path("apiVersion").asText(), kind(object)))
        .orElseThrow(() ->
            new Failure(
                "%s does not serve the kind %s.".formatted(id(), kind(object)),
                "Install the upstream provider that defines the missing kind in the upstream management cluster."));
  }

  private Optional<ObjectNode> get(JsonNode like) {
    String apiVersion = served(like).apiVersion();
    return patience
        .answered(() -> api.get(apiVersion, kind(like), namespace(like), name(like)))
        .map(Imported::toStorage);
  }

  @Override
  public Optional<ObjectNode> findSecret(String namespace, String name) {
    return patience.answered(() -> api.get("v1", "Secret", namespace, name));
  }

  private List<ObjectNode> clusters() {
    return list(
        served(CLUSTER)
            .orElseThrow(() ->
                new Failure(
                    id() + " does not serve the kind Cluster.",
                    "Specify the kubeconfig of a cluster that runs upstream's Cluster API.")),
        List.of());
  }

  @Override
  Map<String, Mark> marks() {
    Map<String, Mark> marks = new TreeMap<>();
    clusters()
        .forEach(cluster ->
            Mark.of(cluster).ifPresent(mark -> marks.put(Selection.path(cluster), mark)));
    return marks;
  }

  // ---------------------------------------------------------------- pausing

  @Override
  Selection pause(List<String> chosen, Move move, Plane plane) {
    forEach(chosen, cluster -> setPause(cluster, true, Mark.on(cluster, move, plane).text()));
    List<Selection> read = new ArrayList<>(List.of(Selection.read(this, chosen)));
    Optional<String> busy = findBusy(read.getFirst());
    busy.ifPresent(first ->
        patience.until(
            first,
            () -> {
              read.set(0, Selection.read(this, chosen));
              return findBusy(read.getFirst()).isEmpty();
            }));
    return read.getFirst();
  }

  /** Describes the work that upstream must still finish after a pause. */
  private static Optional<String> findBusy(Selection selection) {
    List<UpstreamLayout> layouts = UpstreamLayout.all();
    for (ObjectNode object : selection.going()) {
      if (object.at("/metadata/annotations").has(MoveEntry.BLOCK_MOVE)) {
        return Optional.of(
            "upstream to remove %s from %s".formatted(MoveEntry.BLOCK_MOVE, key(object)));
      }
      if (layouts.stream()
          .anyMatch(layout ->
              layout.companions().containsKey(kind(object)) && !layout.isDetached(object))) {
        return Optional.of(
            "upstream Cluster API to mark %s so that deleting the object keeps its cloud resource"
                .formatted(key(object)));
      }
    }
    return Optional.empty();
  }

  @Override
  void requireUnchanged(List<String> chosen, Selection paused) {
    Map<String, JsonNode> before = specs(paused);
    Map<String, JsonNode> now = specs(Selection.read(this, chosen));
    Refusal.ifAny(
        Stream.concat(before.keySet().stream(), now.keySet().stream())
            .distinct()
            .filter(key -> !Objects.equals(before.get(key), now.get(key)))
            .map(key ->
                key
                    + " has changed in upstream during the move.\nSuspend Flux or Argo CD there, and run the command again.")
            .toList());
    Refusal.ifAny(
        paused.going().stream()
            .filter(object -> Selection.isCluster(object) && !object.at("/spec/paused").asBoolean())
            .map(cluster ->
                key(cluster)
                    + " does not stay paused in upstream.\nSuspend Flux or Argo CD there, and run the command again.")
            .toList());
  }

  private static Map<String, JsonNode> specs(Selection selection) {
    return selection.going().stream()
        .collect(
            Collectors.toMap(
                MovingObjects::key, object -> object.path(object.has("spec") ? "spec" : "data")));
  }

  @Override
  void resume(Collection<String> chosen) {
    forEach(
        chosen,
        cluster ->
            Mark.of(cluster).ifPresent(mark -> setPause(cluster, mark.pausedBefore(), null)));
  }

  @Override
  void resumeCopies(MovingObjects copies) {
    copies.ofKind("Cluster").forEach(UpstreamApi::resumeCopy);
  }

  private static void resumeCopy(ObjectNode cluster) {
    Mark.of(cluster)
        .ifPresent(mark -> {
          cluster.withObject("/metadata/annotations").remove(Mark.ANNOTATION);
          if (!mark.pausedBefore()) {
            cluster.withObject("/spec").remove("paused");
          }
        });
  }

  private void forEach(Collection<String> chosen, Consumer<ObjectNode> act) {
    clusters().stream().filter(cluster -> chosen.contains(Selection.path(cluster))).forEach(act);
  }

  /**
   * @param mark null to remove it
   */
  private void setPause(ObjectNode cluster, boolean paused, String mark) {
    patch(
        cluster,
        change -> {
          annotate(change, Mark.ANNOTATION, mark);
          change.putObject("spec").put("paused", paused ? Boolean.TRUE : null);
        });
  }

  private void patch(JsonNode object, Consumer<ObjectNode> fill) {
    ObjectNode change = Mapper.json().createObjectNode();
    fill.accept(change);
    String apiVersion = served(object).apiVersion();
    patience.answered(
        () -> api.patch(apiVersion, kind(object), namespace(object), name(object), change));
  }

  // ---------------------------------------------------------------- removing

  /**
   * Each object is paused by itself too, so that nothing acts on its deletion whatever the Cluster
   * says.
   */
  @Override
  void remove(Collection<String> chosen) {
    if (chosen.isEmpty()) {
      return;
    }
    forEach(chosen, cluster -> setPause(cluster, true, annotation(cluster, Mark.ANNOTATION)));
    Selection selection = Selection.read(this, chosen);
    findBusy(selection)
        .ifPresent(
            busy -> patience.until(busy, () -> findBusy(Selection.read(this, chosen)).isEmpty()));
    Set<String> going =
        selection.going().stream().map(MovingObjects::uid).collect(Collectors.toSet());
    selection.copied().forEach(kept -> disown(kept, going));
    for (ObjectNode object : selection.inOrderOfRemoval()) {
      patch(
          object,
          change -> {
            annotate(change, DELETE_FOR_MOVE, "");
            annotate(change, "cluster.x-k8s.io/paused", "");
          });
      String apiVersion = served(object).apiVersion();
      patience.answered(
          () -> api.delete(apiVersion, kind(object), namespace(object), name(object)));
      // After the deletion no controller can add a finalizer again.
      patch(object, change -> change.putObject("metadata").putNull("finalizers"));
    }
  }

  /** Kubernetes would delete an object that others still use together with its last owner. */
  private void disown(ObjectNode kept, Set<String> going) {
    List<JsonNode> staying =
        owners(kept).filter(owner -> !going.contains(owner.path("uid").asText())).toList();
    if (staying.size() < owners(kept).count()) {
      patch(
          kept, change -> change.putObject("metadata").putArray("ownerReferences").addAll(staying));
    }
  }

  @Override
  void clear() {}

  // ---------------------------------------------------------------- creating

  @Override
  void requireRoom(MovingObjects objects) {
    for (ObjectNode object : objects.all()) {
      Optional<String> version =
          Imported.typeOf(object).flatMap(this::served).map(ResourceType::apiVersion);
      if (version
          .filter(found -> Kinds.findByApiVersion(found, kind(object)).isPresent())
          .isEmpty()) {
        objects.refuse(
            object,
            "has a kind that upstream does not serve as %s.\nInstall or upgrade its provider there."
                .formatted(object.path("apiVersion").asText()));
      } else if (get(object).filter(there -> !mayShare(object, there)).isPresent()) {
        objects.refuse(
            object,
            "already exists in upstream as a different object.\nMake both objects identical, or"
                + " delete the unused one.");
      }
    }
    Refusal.ifAny(objects.problems());
  }

  /** Upstream may reach an account by keys of its own. Our defaults are no difference. */
  private static boolean mayShare(ObjectNode ours, ObjectNode theirs) {
    boolean credential =
        kind(ours).endsWith("Identity")
            || ProviderCatalog.all().stream()
                .anyMatch(provider -> provider.namespace().equals(namespace(ours)));
    ObjectNode defaulted = Imported.withOurDefaults(theirs);
    return credential
        || (Selection.isShareable(ours)
            && Stream.of("spec", "data", "binaryData")
                .allMatch(field -> covers(defaulted.path(field), ours.path(field))));
  }

  /** Upstream's defaults are no difference. */
  private static boolean covers(JsonNode theirs, JsonNode ours) {
    if (ours.isObject()) {
      return ours.properties().stream()
          .allMatch(field -> covers(theirs.path(field.getKey()), field.getValue()));
    }
    return ours.isArray()
        ? ours.size() == theirs.size()
            && IntStream.range(0, ours.size()).allMatch(i -> covers(theirs.path(i), ours.path(i)))
        : ours.asText().equals(theirs.asText());
  }

  /**
   * Copies come first, since a Cluster needs its class. Then the Clusters, whose marks lead to the
   * rest.
   */
  @Override
  void create(MovingObjects objects, MovePlan plan, Move move, Plane plane) {
    plan.namespaceObjects().forEach(one -> patience.answered(() -> api.create(one)));
    objects
        .ofKind("Cluster")
        .forEach(cluster -> {
          annotate(cluster, Mark.ANNOTATION, Mark.on(cluster, move, plane).text());
          cluster.withObject("/spec").put("paused", true);
        });
    Set<String> copies = plan.copied().stream().map(MoveEntry::key).collect(Collectors.toSet());
    Map<String, ObjectNode> byUid =
        objects.all().stream().collect(Collectors.toMap(MovingObjects::uid, object -> object));
    Map<String, String> newUids = new HashMap<>();
    objects.all().stream()
        .sorted(
            Comparator.comparing((ObjectNode object) ->
                copies.contains(key(object)) ? 0 : Selection.isCluster(object) ? 1 : 2))
        .forEach(object -> createAfterOwners(object, byUid, newUids));
  }

  private void createAfterOwners(
      ObjectNode object, Map<String, ObjectNode> byUid, Map<String, String> newUids) {
    if (newUids.putIfAbsent(uid(object), "") != null) {
      return;
    }
    ObjectNode sent = object.deepCopy();
    for (JsonNode reference : owners(sent).toList()) {
      ObjectNode owner = byUid.get(reference.path("uid").asText());
      createAfterOwners(owner, byUid, newUids);
      ((ObjectNode) reference)
          .put("uid", newUids.get(uid(owner)))
          .put("apiVersion", served(owner).apiVersion());
    }
    // If owners form a cycle, an owner has no UID yet. Its reference is dropped.
    Fitness.retain(sent, "ownerReferences", reference -> !reference.path("uid").asText().isEmpty());
    // Upstream's topology would remove our defaults if it managed them, and replace the machines.
    sent.withObject("/metadata")
        .remove(List.of("uid", "creationTimestamp", "generation", "managedFields"));
    sent.remove("status");
    newUids.put(uid(object), uid(get(object).orElseGet(() -> send(sent))));
  }

  private ObjectNode send(ObjectNode object) {
    try {
      ObjectNode converted = Conversion.to(object, served(object).apiVersion());
      return patience.answered(() -> api.apply(converted)).object();
    } catch (ApiFailure failure) {
      if (failure.code() == 400 || failure.code() == 403 || failure.code() == 422) {
        Refusal.ifAny(
            List.of("Upstream rejects %s: %s".formatted(key(object), failure.getMessage())));
      }
      throw failure;
    }
  }

  @Override
  List<String> advise(boolean left) {
    return List.of();
  }
}
