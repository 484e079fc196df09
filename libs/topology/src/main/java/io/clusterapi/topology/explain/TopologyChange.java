package io.clusterapi.topology.explain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.topology.plan.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a plan does to one object.
 *
 * @param fields what differs from the object before; for a template, from the one it replaces
 * @param remark why it is deleted, or which template it replaces; may be empty
 */
public record TopologyChange(
    Action action, String kind, String name, List<Field> fields, String remark) {
  private static final int NAMED = 8;
  private static final String KUBEADM = "spec.kubeadmConfigSpec";

  /** The fields by which the owners of Machines find a Machine outdated. */
  private static final Map<String, List<String>> ROLLING =
      Map.of(
          "KubeadmControlPlane",
              List.of("spec.version", KUBEADM, "spec.machineTemplate.spec.infrastructureRef"),
          "MachineDeployment",
              List.of(
                  "spec.template.spec.version",
                  "spec.template.spec.bootstrap",
                  "spec.template.spec.infrastructureRef",
                  "spec.template.spec.failureDomain"));

  /** What happens to the object. */
  public enum Action {
    CREATE,
    CHANGE,
    DELETE
  }

  /** A value that differs. An absent one is a missing node. */
  public record Field(String path, JsonNode before, JsonNode after) {}

  /**
   * The changes of a plan.
   *
   * @param before the stored objects that it was made from
   * @param after the objects of the plan as their owners store them
   */
  public static List<TopologyChange> of(
      TopologyPlan plan, List<ObjectNode> before, List<ObjectNode> after) {
    List<TopologyChange> changed = new ArrayList<>();
    List<ObjectNode> created = new ArrayList<>();
    for (ObjectNode wanted : plan.apply()) {
      ObjectNode now = same(after, wanted).orElseThrow();
      same(before, wanted)
          .ifPresentOrElse(old -> changed.add(changed(wanted, old, now)), () -> created.add(now));
    }
    List<TopologyChange> all = new ArrayList<>();
    created.forEach(one -> all.add(created(one, changed, before)));
    changed.stream().filter(one -> !one.fields.isEmpty()).forEach(all::add);
    plan.delete()
        .forEach(
            one ->
                all.add(
                    new TopologyChange(
                        Action.DELETE, one.kind(), one.name(), List.of(), one.because())));
    return all;
  }

  /** The object with the kind and name of another. */
  public static Optional<ObjectNode> same(List<ObjectNode> objects, JsonNode like) {
    return named(objects, like.path("kind").asText(), like.at("/metadata/name").asText());
  }

  /** The object that this change is about. */
  public Optional<ObjectNode> among(List<ObjectNode> objects) {
    return named(objects, kind, name);
  }

  /** Whether the object's owner replaces its Machines because of this change. */
  public boolean replacesMachines() {
    return ROLLING.containsKey(kind) && fields.stream().anyMatch(this::rolls);
  }

  private boolean rolls(Field field) {
    if (field.path().equals("spec.rollout.after")) {
      return !field.after().isMissingNode();
    }
    return ROLLING.get(kind).stream().anyMatch(outer -> FieldValues.isWithin(field.path(), outer))
        && !FieldValues.isWithin(field.path(), KUBEADM + ".clusterConfiguration.dns");
  }

  /** One sentence for the event stream. It has no values, since those may be secret. */
  public String told() {
    StringBuilder text = new StringBuilder(action.name().toLowerCase(Locale.ROOT));
    text.append("d ").append(kind).append(' ').append(name);
    if (!remark.isEmpty()) {
      text.append(" (").append(remark).append(')');
    }
    if (!fields.isEmpty()) {
      text.append(": ")
          .append(String.join(", ", fields.stream().limit(NAMED).map(Field::path).toList()));
    }
    if (fields.size() > NAMED) {
      text.append(" and ").append(fields.size() - NAMED).append(" more");
    }
    return text.append(replacesMachines() ? "; its Machines are replaced" : "").toString();
  }

  private static TopologyChange changed(ObjectNode wanted, ObjectNode old, ObjectNode now) {
    Set<String> ours = FieldValues.declared(wanted).keySet();
    List<Field> fields = differences(old, now);
    // Others may have written their own fields meanwhile.
    fields.removeIf(one -> !one.after().isMissingNode() && !ours.contains(one.path()));
    JsonNode was = old.at("/spec/kubeadmConfigSpec");
    JsonNode is = now.at("/spec/kubeadmConfigSpec");
    if (!was.equals(is)
        && fields.stream().noneMatch(one -> FieldValues.isWithin(one.path(), KUBEADM))) {
      fields.add(new Field(KUBEADM, was, is)); // the same values in another order
    }
    return new TopologyChange(
        Action.CHANGE, now.path("kind").asText(), now.at("/metadata/name").asText(), fields, "");
  }

  private static TopologyChange created(
      ObjectNode now, List<TopologyChange> changed, List<ObjectNode> before) {
    String kind = now.path("kind").asText();
    String name = now.at("/metadata/name").asText();
    return changed.stream()
        .flatMap(one -> one.fields.stream())
        .filter(field -> field.after().asText().equals(name))
        .flatMap(field -> named(before, kind, field.before().asText()).stream())
        .findFirst()
        .map(
            old ->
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
      JsonNode was = before.getOrDefault(path, MissingNode.getInstance());
      JsonNode is = after.getOrDefault(path, MissingNode.getInstance());
      if (!was.toString().equals(is.toString())) {
        fields.add(new Field(path, was, is));
      }
    }
    return fields;
  }

  private static Optional<ObjectNode> named(List<ObjectNode> objects, String kind, String name) {
    return objects.stream()
        .filter(one -> one.path("kind").asText().equals(kind))
        .filter(one -> one.at("/metadata/name").asText().equals(name))
        .findFirst();
  }
}
