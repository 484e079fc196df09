package io.clusterapi.clusterctl.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.tree.TreeNode.Counters;
import io.clusterapi.model.Groups;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Publication;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Arranges a cluster's objects like upstream's {@code describe cluster}: Cluster, infrastructure,
 * control plane and workers. Machines in the same state share a line, and objects that only repeat
 * their machine's state are omitted.
 */
public final class ClusterTree {
  private static final String CONTROL_PLANE_LABEL = "cluster.x-k8s.io/control-plane";

  /** A list of machines or claims with more lines than this is grouped further. */
  private static final int MOST_LINES = 20;

  private final ClusterObjects objects;
  private final Map<List<String>, ObjectNode> byKindAndName = new HashMap<>();
  private final Map<String, List<ObjectNode>> machinesByOwner;
  private final Map<String, List<ObjectNode>> setsByOwner;
  private final TreeOptions options;
  private final ConditionFilter filter;
  private final Set<String> placed = new HashSet<>();

  ClusterTree(ClusterObjects objects, TreeOptions options) {
    this.objects = objects;
    this.options = options;
    this.machinesByOwner = byController(objects.machines());
    this.setsByOwner = byController(objects.machineSets());
    objects
        .referenced()
        .forEach(object ->
            byKindAndName.putIfAbsent(
                List.of(object.path("kind").asText(), Rows.name(object)), object));
    this.filter = new ConditionFilter(options.showConditions());
  }

  /** The lines to print, the heading first. */
  public static List<String> render(ClusterObjects objects, TreeOptions options, Instant now) {
    TreeNode root = Echoes.remove(new ClusterTree(objects, options).root(Addons.of(objects)));
    List<String> lines = TreeLayout.lines(root, options.color(), now);
    int columns = options.columns();
    return columns == 0 || lines.stream().allMatch(line -> Ansi.width(line) <= columns)
        ? lines
        : CompactLayout.lines(root, columns, options.color(), now);
  }

  /** The tree without the add-ons. */
  public static TreeNode of(ClusterObjects objects, TreeOptions options) {
    return new ClusterTree(objects, options).root(List.of());
  }

  private TreeNode root(List<ObjectNode> addons) {
    List<TreeNode> children = new ArrayList<>();
    objects
        .infrastructure()
        .ifPresent(infrastructure -> children.add(node(infrastructure, false, List.of())));
    objects.controlPlane().ifPresent(controlPlane -> children.add(controlPlane(controlPlane)));
    if (options.showResourceSets() && !objects.resourceSets().isEmpty()) {
      children.add(
          TreeNode.virtual(
              "ClusterResourceSets", references("ClusterResourceSet", objects.resourceSets())));
    }
    workers().ifPresent(children::add);
    addressClaims().ifPresent(children::add);
    List<TreeNode> all = sorted(children);
    if (!addons.isEmpty()) {
      all.add(TreeNode.virtual("Add-ons", sorted(addons.stream().map(this::leaf).toList())));
    }
    unpublished().ifPresent(all::add);
    return node(objects.cluster(), false, all);
  }

  /** Objects that other services may not know. The tree could otherwise group or omit them. */
  private Optional<TreeNode> unpublished() {
    List<TreeNode> nodes =
        Stream.of(
                List.of(objects.cluster()),
                objects.infrastructure().stream().toList(),
                objects.controlPlane().stream().toList(),
                objects.machineDeployments(),
                objects.machinePools(),
                objects.machineSets(),
                objects.machines(),
                objects.referenced())
            .flatMap(List::stream)
            .flatMap(object ->
                Rows.condition(object, Publication.TYPE)
                    .filter(found -> Publication.TOO_LARGE.equals(found.getReason()))
                    .map(found -> leaf(object, found))
                    .stream())
            .distinct()
            .limit(MOST_LINES)
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(TreeNode.virtual("Too large to publish", nodes));
  }

  private static TreeNode leaf(ObjectNode object, Condition condition) {
    return new TreeNode(
        object.path("kind").asText(),
        object.path("metadata").path("namespace").asText(""),
        Rows.name(object),
        Rows.label(object),
        deleting(object),
        Counters.NONE,
        Optional.of(condition),
        condition.getMessage(),
        List.of(),
        List.of());
  }

  TreeNode leaf(ObjectNode object) {
    return node(object, false, List.of());
  }

  private TreeNode controlPlane(ObjectNode controlPlane) {
    List<ObjectNode> machines =
        objects.machines().stream()
            .filter(machine -> machine.path("metadata").path("labels").has(CONTROL_PLANE_LABEL))
            .toList();
    List<TreeNode> children = new ArrayList<>(machines(machines, true));
    children.addAll(templates(controlPlane.at("/spec/machineTemplate/spec/infrastructureRef")));
    return node(controlPlane, true, children);
  }

  private Optional<TreeNode> workers() {
    List<TreeNode> children = new ArrayList<>();
    for (ObjectNode deployment : objects.machineDeployments()) {
      children.add(deployment(deployment));
    }
    for (ObjectNode pool : objects.machinePools()) {
      List<TreeNode> below = echoes(pool.at("/spec/template/spec"), Optional.empty());
      below.addAll(machines(controlledBy(machinesByOwner, pool), true));
      children.add(node(pool, false, below));
    }
    for (String kind : ManagedService.attachedTo(objects.cluster())) {
      objects.attached(kind).forEach(member -> children.add(node(member, false, List.of())));
    }
    List<TreeNode> sorted = sorted(children);
    List<ObjectNode> orphans =
        objects.machines().stream().filter(machine -> !placed.contains(Rows.uid(machine))).toList();
    if (!orphans.isEmpty()) {
      sorted.add(TreeNode.virtual("Other", machines(orphans, false)));
    }
    return sorted.isEmpty() ? Optional.empty() : Optional.of(TreeNode.virtual("Workers", sorted));
  }

  /** The claims that have their address share a line. */
  private Optional<TreeNode> addressClaims() {
    Map<Boolean, List<ObjectNode>> byState =
        objects.attached(ClusterObjects.ADDRESS_CLAIM).stream()
            .collect(
                Collectors.partitioningBy(
                    claim -> claim.at("/status/addressRef").has("name") && !deleting(claim)));
    List<TreeNode> nodes = new ArrayList<>();
    if (options.grouping() && byState.get(false).size() > MOST_LINES) {
      nodes.add(group(byState.get(false), Counters.NONE));
    } else {
      byState.get(false).forEach(claim -> nodes.add(node(claim, false, List.of())));
    }
    if (options.grouping() && byState.get(true).size() > 1) {
      nodes.add(group(byState.get(true), Counters.NONE));
    } else {
      byState.get(true).forEach(claim -> nodes.add(node(claim, false, List.of())));
    }
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(TreeNode.virtual("Addresses", sorted(nodes)));
  }

  private TreeNode deployment(ObjectNode deployment) {
    List<TreeNode> children = new ArrayList<>();
    List<ObjectNode> machines = new ArrayList<>();
    for (ObjectNode set : controlledBy(setsByOwner, deployment)) {
      List<ObjectNode> ofSet = controlledBy(machinesByOwner, set);
      if (options.showMachineSets()) {
        children.add(node(set, false, machines(ofSet, true)));
      } else {
        machines.addAll(ofSet);
      }
    }
    List<TreeNode> all = sorted(children);
    all.addAll(machines(machines, true));
    all.addAll(
        templates(
            deployment.at("/spec/template/spec/infrastructureRef"),
            deployment.at("/spec/template/spec/bootstrap/configRef")));
    return node(deployment, false, all);
  }

  private List<TreeNode> machines(List<ObjectNode> machines, boolean mayGroup) {
    machines.forEach(machine -> placed.add(Rows.uid(machine)));
    Collection<List<ObjectNode>> lines =
        mayGroup && options.grouping()
            ? groupBy(machines, machine -> List.of(state(machine), failedHealthCheck(machine)))
            : groupBy(machines, Rows::uid);
    if (options.grouping() && lines.size() > MOST_LINES) {
      // A message may name its Machine or a time, so thousands can differ.
      lines =
          groupBy(
              machines, machine -> List.of(state(machine), failedHealthCheck(machine).isPresent()));
    }
    List<TreeNode> nodes = new ArrayList<>();
    for (List<ObjectNode> alike : lines) {
      nodes.add(
          alike.size() > 1
              ? group(alike, counters(alike))
              : node(alike.getFirst(), false, echoes(alike.getFirst())));
    }
    return sorted(nodes);
  }

  private static Collection<List<ObjectNode>> groupBy(
      List<ObjectNode> machines, Function<ObjectNode, Object> key) {
    return machines.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** The state by which machines are grouped. Deleted machines form their own groups. */
  private static Object state(ObjectNode machine) {
    List<String> state = new ArrayList<>();
    List<Condition> conditions = Conditions.read(machine);
    for (String type : List.of("Available", "Ready", "UpToDate")) {
      state.add(
          Conditions.get(conditions, type)
              .map(found -> found.getStatus() + "/" + found.getReason())
              .orElse(""));
    }
    state.add(Boolean.toString(deleting(machine)));

    return state;
  }

  /** The reason why a Machine is unhealthy, and why it is not replaced. */
  private static Optional<String> failedHealthCheck(ObjectNode machine) {
    return Rows.condition(machine, "HealthCheckSucceeded")
        .filter(found -> "False".equals(found.getStatus()))
        .map(Condition::getMessage);
  }

  private static Counters counters(List<ObjectNode> machines) {
    return new Counters(
        "", count(machines, "Available"), count(machines, "Ready"), count(machines, "UpToDate"));
  }

  private static TreeNode group(List<ObjectNode> machines, Counters counters) {
    List<String> names = machines.stream().map(Rows::name).sorted().toList();
    int shown = Math.min(2, names.size());
    String see =
        "See " + String.join(", ", names.subList(0, shown)) + (names.size() > shown ? ", ..." : "");
    Optional<Condition> ready =
        machines.stream()
            .map(machine -> Rows.condition(machine, "Ready").orElse(null))
            .filter(Objects::nonNull)
            .min(
                Comparator.comparing(
                    found -> Objects.requireNonNullElse(found.getLastTransitionTime(), "")));

    return new TreeNode(
        "",
        "",
        "",
        machines.size() + " " + machines.getFirst().path("kind").asText() + "s...",
        deleting(machines.getFirst()),
        counters,
        ready,
        see + failedHealthCheck(machines.getFirst()).map(why -> "\n" + why).orElse(""),
        List.of(),
        List.of());
  }

  private static String count(List<ObjectNode> machines, String type) {
    long matching =
        machines.stream()
            .filter(machine ->
                Rows.condition(machine, type)
                    .map(found -> "True".equals(found.getStatus()))
                    .orElse(false))
            .count();
    return Long.toString(matching);
  }

  /**
   * Infrastructure and bootstrap of a machine, unless they are fine or repeat the machine's
   * message.
   */
  private List<TreeNode> echoes(ObjectNode machine) {
    // The infrastructure pool is shown once, below its MachinePool.
    return machine.at("/metadata/labels").has(Groups.POOL_NAME_LABEL)
        ? List.of()
        : echoes(machine.path("spec"), Rows.condition(machine, "Ready"));
  }

  private List<TreeNode> echoes(JsonNode spec, Optional<Condition> machineReady) {
    List<TreeNode> nodes = new ArrayList<>();
    for (String path : List.of("/infrastructureRef", "/bootstrap/configRef")) {
      JsonNode reference = spec.at(path);
      Optional.ofNullable(
              byKindAndName.get(
                  List.of(reference.path("kind").asText(), reference.path("name").asText())))
          .filter(
              object -> options.echo() || tellsMore(Rows.condition(object, "Ready"), machineReady))
          .ifPresent(object -> nodes.add(node(object, false, List.of())));
    }
    return sorted(nodes);
  }

  private static boolean tellsMore(Optional<Condition> own, Optional<Condition> machine) {
    if (own.isPresent() && "True".equals(own.get().getStatus())) {
      return false;
    }
    boolean same =
        own.isPresent() == machine.isPresent()
            && (own.isEmpty()
                || (own.get().getStatus().equals(machine.get().getStatus())
                    && Objects.equals(own.get().getReason(), machine.get().getReason())));
    return !same;
  }

  private List<TreeNode> templates(JsonNode... references) {
    if (!options.showTemplates()) {
      return List.of();
    }
    List<TreeNode> nodes = new ArrayList<>();
    for (JsonNode reference : references) {
      if (reference.hasNonNull("kind")) {
        nodes.addAll(
            references(reference.path("kind").asText(), List.of(reference.path("name").asText())));
      }
    }
    return nodes.isEmpty() ? List.of() : List.of(TreeNode.virtual("Templates", sorted(nodes)));
  }

  private List<TreeNode> references(String kind, List<String> names) {
    String namespace = objects.cluster().path("metadata").path("namespace").asText("");
    return names.stream()
        .map(name ->
            new TreeNode(
                kind,
                namespace,
                name,
                kind + " " + namespace + "/" + name,
                false,
                Counters.NONE,
                Optional.empty(),
                "",
                List.of(),
                List.of()))
        .toList();
  }

  private TreeNode node(ObjectNode object, boolean controlPlane, List<TreeNode> children) {
    Optional<Condition> main = Rows.main(object, controlPlane);
    return new TreeNode(
        object.path("kind").asText(),
        object.path("metadata").path("namespace").asText(""),
        Rows.name(object),
        Rows.label(object),
        deleting(object),
        Rows.counters(object, controlPlane),
        main,
        main.map(Condition::getMessage).orElse(""),
        filter.shown(object),
        children);
  }

  private static List<ObjectNode> controlledBy(
      Map<String, List<ObjectNode>> byOwner, ObjectNode owner) {
    return byOwner.getOrDefault(Rows.uid(owner), List.of());
  }

  private static Map<String, List<ObjectNode>> byController(List<ObjectNode> objects) {
    Map<String, List<ObjectNode>> byOwner = new HashMap<>();
    for (ObjectNode object : objects) {
      for (JsonNode reference : object.path("metadata").path("ownerReferences")) {
        if (reference.path("controller").asBoolean()) {
          byOwner
              .computeIfAbsent(reference.path("uid").asText(), _ -> new ArrayList<>())
              .add(object);
        }
      }
    }
    return byOwner;
  }

  private static boolean deleting(ObjectNode object) {
    return object.path("metadata").hasNonNull("deletionTimestamp");
  }

  private static List<TreeNode> sorted(List<TreeNode> nodes) {
    List<TreeNode> sorted = new ArrayList<>(nodes);
    sorted.sort(Comparator.comparing(TreeNode::label));
    return sorted;
  }
}
