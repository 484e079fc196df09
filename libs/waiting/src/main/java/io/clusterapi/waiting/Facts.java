package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The objects of one cluster for one answer. Each is read once, when a rule first needs it. */
final class Facts {
  static final String PAUSED = Groups.CLUSTER + "/paused";

  /** The most objects of one kind that an answer keeps. */
  private static final int MOST = 2_000;

  private static final Set<String> SHARED = Set.of("MaintenanceWindow", "RolloutPolicy");

  private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9._/=@:,+-]+");

  private final ObjectNode cluster;
  private final WaitSource source;
  private final Map<String, Optional<ObjectNode>> found = new HashMap<>();
  private final Map<String, List<ObjectNode>> listed = new HashMap<>();
  private final Set<String> unread = new TreeSet<>();

  private final Instant now;
  private final LatestProgress progress;

  Facts(ObjectNode cluster, WaitSource source, Instant now) {
    this.cluster = cluster;
    this.source = source;
    this.now = now;
    this.progress = new LatestProgress(now);
  }

  Instant now() {
    return now;
  }

  LatestProgress progress() {
    return progress;
  }

  /** The objects of this cluster that the rules have read so far, without windows and policies. */
  Stream<ObjectNode> known() {
    return Stream.of(
            Stream.of(cluster),
            found.values().stream().flatMap(Optional::stream),
            listed.values().stream().flatMap(List::stream))
        .flatMap(objects -> objects)
        .filter(object -> !SHARED.contains(kind(object)));
  }

  /** The Machines that are not ready, or that leave. The times of all count as progress. */
  List<ObjectNode> unsettledMachines() {
    return own(
        Groups.CLUSTER,
        "Machine",
        machine -> {
          progress.note(machine);
          return MachineWaits.isUnsettled(machine);
        });
  }

  ObjectNode cluster() {
    return cluster;
  }

  List<String> unread() {
    return List.copyOf(unread);
  }

  Optional<ObjectNode> infrastructure() {
    return follow(cluster.at("/spec/infrastructureRef"));
  }

  Optional<ObjectNode> controlPlane() {
    return follow(cluster.at("/spec/controlPlaneRef"));
  }

  /** A control plane that the cloud runs. */
  Optional<ObjectNode> managedControlPlane() {
    return controlPlane().filter(plane -> !plane.path("spec").has("machineTemplate"));
  }

  /** The control plane, the MachineDeployments and the MachinePools. */
  List<ObjectNode> groups() {
    List<ObjectNode> groups = new ArrayList<>(controlPlane().stream().toList());
    groups.addAll(own(Groups.CLUSTER, "MachineDeployment"));
    groups.addAll(own(Groups.CLUSTER, "MachinePool"));
    return groups;
  }

  Optional<ObjectNode> follow(JsonNode reference) {
    return reference.hasNonNull("kind")
        ? find(
            reference.path("apiGroup").asText(),
            reference.path("kind").asText(),
            namespace(cluster),
            reference.path("name").asText())
        : Optional.empty();
  }

  Optional<ObjectNode> find(String group, String kind, String namespace, String name) {
    return found.computeIfAbsent(
        kind + "/" + namespace + "/" + name,
        _ -> read(kind, () -> source.find(group, kind, namespace, name), Optional.empty()));
  }

  /** The cluster's objects of a kind, the oldest first. */
  List<ObjectNode> own(String group, String kind) {
    return own(group, kind, _ -> true);
  }

  /** The same with a filter, which must be the same in all calls for this kind. */
  List<ObjectNode> own(String group, String kind, Predicate<ObjectNode> wanted) {
    return list(group, kind, Groups.CLUSTER_NAME_LABEL + "=" + name(cluster), wanted);
  }

  /** The objects of a kind that serves the whole namespace. */
  List<ObjectNode> shared(String kind) {
    return list(Groups.OPERATIONS, kind, "", _ -> true);
  }

  private List<ObjectNode> list(
      String group, String kind, String selector, Predicate<ObjectNode> wanted) {
    return listed.computeIfAbsent(
        kind,
        _ ->
            read(
                kind,
                () ->
                    source
                        .list(group, kind, namespace(cluster), selector)
                        .filter(wanted)
                        .limit(MOST)
                        .map(Facts::slim)
                        .sorted(Comparator.comparing(Facts::created).thenComparing(Facts::name))
                        .toList(),
                List.of()));
  }

  /**
   * A copy without the managed fields, which are the larger half of most objects. They stay where
   * only they tell the time of an edit.
   */
  private static ObjectNode slim(ObjectNode object) {
    if (isUnobserved(object)) {
      return object;
    }
    ObjectNode copy = object.objectNode().setAll(object);
    if (object.get("metadata") instanceof ObjectNode metadata) {
      copy.putObject("metadata").<ObjectNode>setAll(metadata).remove("managedFields");
    }
    return copy;
  }

  private <T> T read(String kind, Supplier<T> reading, T otherwise) {
    try {
      return reading.get();
    } catch (WaitSource.Unreadable _) {
      unread.add(kind);
      return otherwise;
    }
  }

  /** A Cluster with a ClusterClass may also have workers that its topology does not manage. */
  boolean isOfTopology(JsonNode object) {
    JsonNode labels = object.at("/metadata/labels");
    return cluster.path("spec").has("topology")
        && (kind(object).equals("Cluster")
            || labels.has(Groups.CONTROL_PLANE_LABEL)
            || labels.has("topology.cluster.x-k8s.io/owned"));
  }

  /** The command that edits the declaration from which an object comes. */
  String editSourceOf(JsonNode object) {
    if (isOfTopology(object)) {
      return kubectl("edit", cluster);
    }
    JsonNode labels = object.at("/metadata/labels");
    String namespace = namespace(cluster);
    Optional<ObjectNode> pool =
        Optional.of(labels.path(Groups.POOL_NAME_LABEL).asText())
            .filter(name -> !name.isEmpty() && kind(object).equals("Machine"))
            .flatMap(name -> find(Groups.CLUSTER, "MachinePool", namespace, name))
            .flatMap(found -> follow(found.at("/spec/template/spec/infrastructureRef")));
    if (pool.isPresent()) {
      return kubectl("edit", pool.get());
    }
    if (labels.has(Groups.DEPLOYMENT_NAME_LABEL)) {
      return kubectl(
          "edit",
          "MachineDeployment",
          labels.get(Groups.DEPLOYMENT_NAME_LABEL).asText(),
          namespace);
    }
    JsonNode controlPlane = cluster.at("/spec/controlPlaneRef");
    return labels.has(Groups.CONTROL_PLANE_LABEL) && controlPlane.has("kind")
        ? kubectl("edit", kind(controlPlane), controlPlane.path("name").asText(), namespace)
        : kubectl("edit", object);
  }

  /** For example {@code clusterctl snapshot restore demo -n team}. */
  String clusterctl(String command) {
    return "clusterctl %s %s -n %s"
        .formatted(command, word(name(cluster)), word(namespace(cluster)));
  }

  static String kubectl(String verb, JsonNode object) {
    return kubectl(verb, kind(object), name(object), namespace(object));
  }

  static String kubectl(String verb, String kind, String name, String namespace) {
    return "kubectl %s %s %s -n %s"
        .formatted(verb, word(kind.toLowerCase(Locale.ROOT)), word(name), word(namespace));
  }

  /** A text as one word of a shell's command. */
  static String word(String text) {
    return PLAIN_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  static String kind(JsonNode object) {
    return object.path("kind").asText();
  }

  static String name(JsonNode object) {
    return object.path("metadata").path("name").asText();
  }

  static String namespace(JsonNode object) {
    return object.path("metadata").path("namespace").asText();
  }

  /** Kind and name. */
  static String title(JsonNode object) {
    return kind(object) + " " + name(object);
  }

  static String created(JsonNode object) {
    return object.path("metadata").path("creationTimestamp").asText();
  }

  /** When its deletion began; empty if it stays. */
  static String deleted(JsonNode object) {
    return object.path("metadata").path("deletionTimestamp").asText("");
  }

  /** Whether the object's status is older than its spec, or than the end of its pause. */
  static boolean isUnobserved(JsonNode object) {
    JsonNode observed = object.path("status").path("observedGeneration");
    JsonNode metadata = object.path("metadata");
    if (observed.isNumber() && observed.asLong() < metadata.path("generation").asLong()) {
      return true;
    }
    return kind(object).equals("Cluster")
        && !metadata.path("annotations").has(PAUSED)
        && !object.path("spec").path("paused").asBoolean()
        && Reported.of(object, "Paused").isTrue();
  }

  static boolean isDeleting(JsonNode object) {
    return !deleted(object).isEmpty();
  }
}
