package io.clusterapi.topology.explain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The change that a plan makes to one object.
 *
 * @param fields the differences from the stored object; for a template, from the template that it
 *     replaces
 * @param remark the reason of a deletion, or the name of the replaced template; may be empty
 */
public record TopologyChange(
    Action action, String kind, String name, List<Field> fields, String remark) {
  private static final int MAX_FIELDS_SHOWN = 8;
  private static final String KUBEADM = "spec.kubeadmConfigSpec";

  /** A change of these fields makes a control plane replace its Machines. */
  private static final List<String> CONTROL_PLANE_ROLLOUT =
      List.of("spec.version", KUBEADM, "spec.machineTemplate.spec.infrastructureRef");

  /** A change of these fields makes a MachineDeployment or MachinePool replace its Machines. */
  private static final List<String> WORKERS_ROLLOUT =
      List.of(
          "spec.template.spec.version",
          "spec.template.spec.bootstrap",
          "spec.template.spec.infrastructureRef",
          "spec.template.spec.failureDomain");

  /** The kinds of changes. */
  public enum Action {
    CREATE,
    CHANGE,
    DELETE
  }

  /** A value that differs. An absent value is a missing node. */
  public record Field(String path, JsonNode before, JsonNode after) {}

  /**
   * The changes of a plan.
   *
   * @param before the stored objects that the plan was made from
   * @param after the objects of the plan as their owners store them
   */
  public static List<TopologyChange> of(
      TopologyPlan plan, List<ObjectNode> before, List<ObjectNode> after) {
    List<TopologyChange> changed = new ArrayList<>();
    List<ObjectNode> created = new ArrayList<>();
    for (ObjectNode wanted : plan.apply()) {
      ObjectNode now = same(after, wanted).orElseThrow();
      same(before, wanted)
          .ifPresentOrElse(old -> changed.add(ofUpdate(wanted, old, now)), () -> created.add(now));
    }
    List<TopologyChange> all = new ArrayList<>();
    created.forEach(object -> all.add(ofCreation(object, changed, before)));
    changed.stream().filter(change -> !change.fields.isEmpty()).forEach(all::add);
    plan.delete()
        .forEach(unwanted ->
            all.add(
                new TopologyChange(
                    Action.DELETE,
                    unwanted.kind(),
                    unwanted.name(),
                    List.of(),
                    unwanted.because())));
    return all;
  }

  /** The change from one state of an object to another. */
  public static TopologyChange between(ObjectNode old, ObjectNode now) {
    return new TopologyChange(
        Action.CHANGE,
        now.path("kind").asText(),
        now.at("/metadata/name").asText(),
        differences(old, now),
        "");
  }

  /** Finds the object with the same kind and name as {@code like}. */
  public static Optional<ObjectNode> same(List<ObjectNode> objects, JsonNode like) {
    return find(objects, like.path("kind").asText(), like.at("/metadata/name").asText());
  }

  /** The object that this change is about. */
  public Optional<ObjectNode> among(List<ObjectNode> objects) {
    return find(objects, kind, name);
  }

  /** Whether the object's owner replaces its Machines because of this change. */
  public boolean replacesMachines() {
    return ((kind.endsWith("ControlPlane") && !kind.endsWith("ManagedControlPlane"))
            || WorkerKind.find(kind).isPresent())
        && fields.stream().anyMatch(this::causesRollout);
  }

  /**
   * Whether this changes the spec of a pool's infrastructure or bootstrap configuration. Its owner
   * knows which fields replace the instances.
   *
   * @param before the stored objects
   */
  public boolean mayReplaceInstances(List<ObjectNode> before) {
    return action == Action.CHANGE
        && among(before).filter(CurrentTopology::isOfPool).isPresent()
        && fields.stream().anyMatch(field -> field.path().startsWith("spec."));
  }

  private boolean causesRollout(Field field) {
    if (field.path().equals("spec.rollout.after")) {
      return !field.after().isMissingNode();
    }
    List<String> paths =
        WorkerKind.find(kind).isPresent() ? WORKERS_ROLLOUT : CONTROL_PLANE_ROLLOUT;
    return paths.stream().anyMatch(outer -> FieldValues.isWithin(field.path(), outer))
        && !FieldValues.isWithin(field.path(), KUBEADM + ".clusterConfiguration.dns");
  }

  /** One sentence for the event stream. It shows no values, because they may be secret. */
  public String describe() {
    StringBuilder text = new StringBuilder(action.name().toLowerCase(Locale.ROOT));
    text.append("d ").append(kind).append(' ').append(name);
    if (!remark.isEmpty()) {
      text.append(" (").append(remark).append(')');
    }
    if (!fields.isEmpty()) {
      text.append(": ")
          .append(
              String.join(", ", fields.stream().limit(MAX_FIELDS_SHOWN).map(Field::path).toList()));
    }
    if (fields.size() > MAX_FIELDS_SHOWN) {
      text.append(" and ").append(fields.size() - MAX_FIELDS_SHOWN).append(" more");
    }
    return text.append(replacesMachines() ? "; its Machines are replaced" : "").toString();
  }

  private static TopologyChange ofUpdate(ObjectNode wanted, ObjectNode old, ObjectNode now) {
    Set<String> managed = FieldValues.declared(wanted).keySet();
    List<Field> fields = differences(old, now);
    // Other managers may have written their own fields meanwhile.
    fields.removeIf(field -> !field.after().isMissingNode() && !managed.contains(field.path()));
    JsonNode oldValue = old.at("/spec/kubeadmConfigSpec");
    JsonNode newValue = now.at("/spec/kubeadmConfigSpec");
    if (!oldValue.equals(newValue)
        && fields.stream().noneMatch(field -> FieldValues.isWithin(field.path(), KUBEADM))) {
      fields.add(new Field(KUBEADM, oldValue, newValue)); // the same values in another order
    }
    return new TopologyChange(
        Action.CHANGE, now.path("kind").asText(), now.at("/metadata/name").asText(), fields, "");
  }

  private static TopologyChange ofCreation(
      ObjectNode now, List<TopologyChange> changed, List<ObjectNode> before) {
    String kind = now.path("kind").asText();
    String name = now.at("/metadata/name").asText();
    return changed.stream()
        .flatMap(change -> change.fields.stream())
        .filter(field -> field.after().asText().equals(name))
        .flatMap(field -> find(before, kind, field.before().asText()).stream())
        .findFirst()
        .map(old ->
            new TopologyChange(
                Action.CREATE,
                kind,
                name,
                differences(old, now),
                "in place of " + old.at("/metadata/name").asText()))
        .orElseGet(() -> new TopologyChange(Action.CREATE, kind, name, List.of(), ""));
  }

  private static List<Field> differences(JsonNode old, JsonNode now) {
    Map<String, JsonNode> before = FieldValues.declared(old);
    Map<String, JsonNode> after = FieldValues.declared(now);
    Set<String> paths = new TreeSet<>(before.keySet());
    paths.addAll(after.keySet());
    List<Field> fields = new ArrayList<>();
    for (String path : paths) {
      JsonNode oldValue = before.getOrDefault(path, MissingNode.getInstance());
      JsonNode newValue = after.getOrDefault(path, MissingNode.getInstance());
      if (!oldValue.toString().equals(newValue.toString())) {
        fields.add(new Field(path, oldValue, newValue));
      }
    }
    return fields;
  }

  private static Optional<ObjectNode> find(List<ObjectNode> objects, String kind, String name) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst();
  }
}
