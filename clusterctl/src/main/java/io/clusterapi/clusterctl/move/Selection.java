package io.clusterapi.clusterctl.move;

import static io.clusterapi.model.move.MovingObjects.key;
import static io.clusterapi.model.move.MovingObjects.kind;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;
import static io.clusterapi.model.move.MovingObjects.owners;
import static io.clusterapi.model.move.MovingObjects.uid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MovingObjects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of the chosen clusters. An object moves if it belongs to them alone and no other
 * object uses it. The other objects that they use are copied. Removing objects, children first,
 * does not change the rest of the selection.
 */
final class Selection {
  private static final String PAUSED = "cluster.x-k8s.io/paused";
  private static final Pattern OWN_SECRET =
      Pattern.compile("(.+?)-(ca|etcd|proxy|sa|kubeconfig|apiserver-etcd-client)");
  private static final Set<String> SHARED_KINDS =
      Set.of(
          "Secret",
          "ConfigMap",
          "ClusterClass",
          "ClusterResourceSet",
          "HelmChartProxy",
          "MachineDrainRule");

  /** Ends the search in a circle of owners. */
  private static final int DEEPEST = 12;

  private final ObjectSource source;
  private final Set<String> chosen;
  private final Map<String, ObjectNode> byKey = new TreeMap<>();
  private final Map<String, ObjectNode> byUid = new HashMap<>();
  private final Map<String, List<String>> byKind = new HashMap<>();
  private final Map<String, Set<String>> clustersByKey = new HashMap<>();
  private final Map<String, Integer> depths = new HashMap<>();
  private final List<ObjectNode> going;
  private final List<ObjectNode> copied;

  /**
   * @param objects as the source has read them
   * @param chosen clusters as {@code namespace/name}; they need not exist any more
   */
  Selection(ObjectSource source, List<ObjectNode> objects, Collection<String> chosen) {
    this.source = source;
    this.chosen = Set.copyOf(chosen);
    for (ObjectNode object : objects) {
      byKey.put(key(object), object);
      byUid.put(uid(object), object);
      byKind
          .computeIfAbsent(kind(object) + " " + namespace(object), _ -> new ArrayList<>())
          .add(key(object));
    }
    Map<Boolean, List<ObjectNode>> theirs =
        byKey.values().stream().collect(Collectors.partitioningBy(this::isTheirs));
    Set<String> usedByOthers = reach(theirs.get(false), false);
    this.going =
        theirs.get(true).stream().filter(object -> !usedByOthers.contains(key(object))).toList();
    Set<String> goingKeys = going.stream().map(MovingObjects::key).collect(Collectors.toSet());
    this.copied =
        reach(theirs.get(true), true).stream()
            .filter(key -> !goingKeys.contains(key))
            .sorted()
            .map(byKey::get)
            .filter(Objects::nonNull)
            .toList();
  }

  static Selection read(ObjectSource source, Collection<String> chosen) {
    return new Selection(source, source.read(namespacesOf(chosen)), chosen);
  }

  /**
   * The clusters that a command means.
   *
   * @param namespaces empty for all
   * @param names empty for all
   * @throws Refusal when a named cluster does not exist
   */
  static List<String> choose(
      List<ObjectNode> objects, List<String> namespaces, List<String> names, String place) {
    List<String> found =
        objects.stream()
            .filter(Selection::isCluster)
            .filter(cluster -> namespaces.isEmpty() || namespaces.contains(namespace(cluster)))
            .filter(cluster -> names.isEmpty() || names.contains(name(cluster)))
            .map(Selection::path)
            .sorted()
            .toList();
    Refusal.ifAny(
        names.stream()
            .map(name -> namespaces.getFirst() + "/" + name)
            .filter(path -> !found.contains(path))
            .map(path ->
                "%s has no Cluster %s.\nCheck --cluster and -n with kubectl get clusters -A."
                    .formatted(place, path))
            .toList());
    return found;
  }

  static List<String> namespacesOf(Collection<String> clusters) {
    return clusters.stream()
        .map(path -> path.substring(0, path.indexOf('/')))
        .distinct()
        .sorted()
        .toList();
  }

  static boolean isCluster(JsonNode object) {
    return kind(object).equals("Cluster")
        && object.path("apiVersion").asText().startsWith(Groups.CLUSTER + "/");
  }

  static String path(JsonNode object) {
    return namespace(object) + "/" + name(object);
  }

  /** Whether both sides may have an object of this kind and name. */
  static boolean isShareable(JsonNode object) {
    return namespace(object).isEmpty() || isShareable(kind(object));
  }

  static boolean isShareable(String type) {
    return SHARED_KINDS.contains(type)
        || OperationKinds.isShared(type)
        || type.matches(".*(Template|Identity|IPPool)");
  }

  /** This selection without the kinds that upstream lacks, and the Secrets that only they use. */
  Selection forUpstream() {
    return new Selection(
        source,
        byKey.values().stream()
            .filter(object -> !OperationKinds.contains(kind(object)))
            .filter(object -> !HelmChartProxy.isHelmKind(kind(object)))
            .filter(object -> !object.path("type").asText().equals(PoolBootstrap.KEPT_SPEC))
            .toList(),
        chosen);
  }

  List<String> namespaces() {
    return namespacesOf(chosen);
  }

  List<ObjectNode> going() {
    return going;
  }

  List<ObjectNode> copied() {
    return copied;
  }

  List<ObjectNode> all() {
    return Stream.concat(copied.stream(), going.stream()).toList();
  }

  /** The name of an object's cluster; empty for an object of none or of several. */
  String clusterOf(JsonNode object) {
    Set<String> clusters = findClusters(object, 0);
    return clusters.size() == 1 ? clusters.iterator().next().replaceFirst(".*/", "") : "";
  }

  /** The Namespaces that the source has, by name. */
  Map<String, JsonNode> namespaceObjects() {
    return byKey.values().stream()
        .filter(object -> kind(object).equals("Namespace"))
        .collect(Collectors.toMap(MovingObjects::name, object -> object));
  }

  /** The objects that go: children before their owners, and the Clusters last. */
  List<ObjectNode> inOrderOfRemoval() {
    return going.stream()
        .sorted(
            Comparator.comparing((ObjectNode object) -> isCluster(object) ? -1 : depth(object, 0))
                .reversed())
        .toList();
  }

  /** Returns a refusal for each copied object that both sides would manage. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (ObjectNode object : copied) {
      if (!isShareable(object)) {
        problems.add(
            key(object)
                + " is needed by the selected clusters, but does not belong only to them.\nSelect all"
                + " clusters that refer to it, or wait until its Cluster owns it.");
      } else if (kind(object).endsWith("IPPool")) {
        checkPool(object, problems);
      }
    }
    return problems;
  }

  /** Both sides have the pool afterwards, and neither sees the addresses of the other. */
  private void checkPool(ObjectNode pool, List<String> problems) {
    byKey.values().stream()
        .filter(address ->
            kind(address).equals("IPAddress")
                && !isTheirs(address)
                && findUsed(address).contains(key(pool)))
        .findFirst()
        .ifPresent(address ->
            problems.add(
                ("%s has also allocated %s, which would stay in the source.\nMove all clusters that use"
                        + " the pool together.")
                    .formatted(key(pool), key(address))));
    if (!pool.at("/metadata/annotations").has(PAUSED)) {
      problems.add(
          ("%s would allocate the same addresses in the source and the target.\nAnnotate it with"
                  + " %s.\nAfter the move, remove the annotation in the target only.")
              .formatted(key(pool), PAUSED));
    }
  }

  private boolean isTheirs(JsonNode object) {
    Set<String> clusters = findClusters(object, 0);
    return !clusters.isEmpty() && chosen.containsAll(clusters);
  }

  private Set<String> findClusters(JsonNode object, int level) {
    Set<String> known = clustersByKey.get(key(object));
    if (known == null) {
      known = level > DEEPEST ? Set.of() : deriveClusters(object, level);
      clustersByKey.put(key(object), known);
    }
    return known;
  }

  /** By spec.clusterName, else by the owners, else by the label, else by a Secret's name. */
  private Set<String> deriveClusters(JsonNode object, int level) {
    String prefix = namespace(object) + "/";
    if (namespace(object).isEmpty()
        || OperationKinds.isShared(kind(object))
        || AccessKinds.contains(kind(object))
        || kind(object).matches("ClusterClass|HelmChartProxy|.*Identity|.*IPPool")) {
      return Set.of();
    }
    String declared = isCluster(object) ? name(object) : object.at("/spec/clusterName").asText();
    if (!declared.isEmpty()) {
      return Set.of(prefix + declared);
    }
    Set<String> ofOwners = new HashSet<>();
    for (JsonNode owner : owners(object).toList()) {
      if (isCluster(owner)) {
        ofOwners.add(prefix + owner.path("name").asText());
      } else if (byUid.containsKey(owner.path("uid").asText())) {
        ofOwners.addAll(findClusters(byUid.get(owner.path("uid").asText()), level + 1));
      }
    }
    if (!ofOwners.isEmpty()) {
      return Collections.unmodifiableSet(ofOwners);
    }
    String label = object.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL).asText();
    if (!label.isEmpty()) {
      return Set.of(prefix + label);
    }
    Matcher own = OWN_SECRET.matcher(name(object));
    return kind(object).equals("Secret") && own.matches()
        ? Set.of(prefix + own.group(1))
        : Set.of();
  }

  private int depth(JsonNode object, int level) {
    Integer known = depths.get(key(object));
    if (known == null) {
      known =
          level > DEEPEST
              ? 0
              : owners(object)
                  .map(owner -> byUid.get(owner.path("uid").asText()))
                  .filter(Objects::nonNull)
                  .mapToInt(owner -> depth(owner, level + 1) + 1)
                  .max()
                  .orElse(0);
      depths.put(key(object), known);
    }
    return known;
  }

  /**
   * The keys of these objects and of all that they use.
   *
   * @param fetch whether to read the Secrets of other namespaces
   */
  private Set<String> reach(List<ObjectNode> from, boolean fetch) {
    Set<String> reached = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(from.stream().map(MovingObjects::key).toList());
    while (!next.isEmpty()) {
      String key = next.pop();
      if (reached.add(key)) {
        if (fetch && !byKey.containsKey(key) && key.matches("Secret [^/]+/[^/]+")) {
          String[] path = key.substring("Secret ".length()).split("/");
          source.findSecret(path[0], path[1]).ifPresent(secret -> byKey.put(key, secret));
        }
        if (byKey.containsKey(key)) {
          next.addAll(findUsed(byKey.get(key)));
        }
      }
    }
    return reached;
  }

  private Set<String> findUsed(ObjectNode object) {
    Set<String> used = new HashSet<>();
    JsonNode spec = object.path("spec");
    String here = namespace(object);
    spec.findParents("kind").forEach(reference -> addReferred(reference, here, used));
    Kinds.findByApiVersion(object.path("apiVersion").asText(), kind(object))
        .ifPresent(type -> addOfProviders(type, object, used));
    if (isCluster(object)) {
      JsonNode classRef = spec.at("/topology/classRef");
      used.add(
          MoveEntry.key(
              "ClusterClass",
              classRef.path("namespace").asText(here),
              classRef.path("name").asText()));
      used.addAll(byKind.getOrDefault("MachineDrainRule " + here, List.of()));
      used.addAll(findSelecting(object));
      used.addAll(References.policiesOf(object));
    } else if (OperationKinds.contains(kind(object)) && spec.has("storeName")) {
      used.add(MoveEntry.key("SnapshotStore", here, spec.path("storeName").asText()));
    } else if (kind(object).equals("ClusterResourceSetBinding")) {
      spec.findValuesAsText("clusterResourceSetName")
          .forEach(set -> used.add(MoveEntry.key("ClusterResourceSet", here, set)));
    } else if (kind(object).equals("Machine") && spec.path("bootstrap").has("dataSecretName")) {
      used.add(MoveEntry.key("Secret", here, spec.at("/bootstrap/dataSecretName").asText()));
    }
    return used;
  }

  /** The keys of the charts and the shared objects of our own group that select a Cluster. */
  private List<String> findSelecting(ObjectNode cluster) {
    return Kinds.all().stream()
        .map(Kind::kind)
        .filter(type -> OperationKinds.isShared(type) || type.equals("HelmChartProxy"))
        .flatMap(type -> byKind.getOrDefault(type + " " + namespace(cluster), List.of()).stream())
        .filter(key -> OperationObjects.selects(byKey.get(key), cluster))
        .toList();
  }

  private static void addReferred(JsonNode reference, String here, Set<String> used) {
    String type = reference.path("kind").asText();
    boolean namespaced = Kinds.findByArgument(type).map(Kind::namespaced).orElse(true);
    String other = reference.path("namespace").asText();
    used.add(
        MoveEntry.key(
            type,
            !namespaced ? "" : other.isEmpty() ? here : other,
            reference.path("name").asText()));
  }

  private void addOfProviders(Kind type, ObjectNode object, Set<String> used) {
    String identities = source.identityNamespaces().getOrDefault(type.owner(), "");
    JsonNode spec = object.at(type.kind().endsWith("Template") ? "/spec/template/spec" : "/spec");
    List<UsedObject> named = new ArrayList<>(UsedSecrets.find(type, object, identities));
    ProviderCatalog.of(type.owner())
        .map(provider -> provider.usedObjects().get(type.kind()))
        .ifPresent(reader -> named.addAll(reader.read(spec, namespace(object), identities)));
    for (UsedObject one : named) {
      if (one.equals(UsedObject.every(one.kind()))) {
        used.addAll(byKind.getOrDefault(one.kind() + " ", List.of()));
      } else {
        used.add(MoveEntry.key(one.kind(), one.namespace(), one.name()));
      }
    }
  }
}
