package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.redaction.FieldRedaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Objects in memory, up to a limit. They leave it only without their secrets. */
final class ObjectSet {
  private static final int MOST_OF_A_KIND = 500;
  private static final long MOST_CHARACTERS = 8 << 20;

  /** The most objects that are read one by one. */
  private static final int MOST_REFERENCES = 200;

  private final ObjectReader reader;
  private final Gaps gaps;
  private final String subject;
  private final List<ObjectNode> objects = new ArrayList<>();
  private final Set<Name> known = new HashSet<>();
  private final List<String> missing = new ArrayList<>();
  private long characters;
  private int references;

  private record Name(String kind, String namespace, String name) {
    static Name of(JsonNode object) {
      return new Name(
          object.path("kind").asText(),
          object.at("/metadata/namespace").asText(),
          object.at("/metadata/name").asText());
    }
  }

  /**
   * @param subject whose objects they are, for the gaps
   */
  ObjectSet(ObjectReader reader, Gaps gaps, String subject) {
    this.reader = reader;
    this.gaps = gaps;
    this.subject = subject;
  }

  /** Returns whether there is room for more. */
  boolean add(ObjectNode object) {
    object.withObjectProperty("metadata").remove("managedFields");
    if (characters > MOST_CHARACTERS) {
      gaps.add("Some objects of " + subject, "they exceed " + (MOST_CHARACTERS >> 20) + " MiB");
      return false;
    }
    if (known.add(Name.of(object))) {
      objects.add(object);
      characters += object.toString().length();
    }
    return true;
  }

  void addAll(Kind kind, String namespace, String selector) {
    int before = objects.size();
    reader.list(
        kind,
        namespace,
        selector,
        object -> {
          if (objects.size() - before < MOST_OF_A_KIND) {
            return add(object);
          }
          gaps.add(
              "Some %s objects of %s".formatted(kind.kind(), subject),
              "a bundle includes at most " + MOST_OF_A_KIND + " of each kind");
          return false;
        });
  }

  /** Adds the templates, classes, identities and foreign objects that the objects name. */
  void addReferenced() {
    // The list grows meanwhile.
    for (int i = 0; i < objects.size(); i++) {
      ObjectNode object = objects.get(i);
      // A variable's value may look like a reference.
      JsonNode spec = FieldRedaction.redact(object).path("spec");
      if (spec.at("/topology/classRef") instanceof ObjectNode reference) {
        follow(object, reference.put("kind", "ClusterClass"));
      }
      spec.findParents("kind").forEach(reference -> follow(object, reference));
    }
  }

  private void follow(ObjectNode from, JsonNode reference) {
    String kindName = reference.path("kind").asText();
    String name = reference.path("name").asText();
    String group =
        reference.path("apiGroup").asText(reference.path("apiVersion").asText().split("/", 2)[0]);
    Optional<Kind> kind =
        Kinds.all().stream().filter(one -> one.kind().equals(kindName)).findFirst();
    // Secrets and ConfigMaps have no group. The lists have had the parts of Machines.
    boolean wanted =
        kind.map(own -> !own.ofKubernetes() && !Name.of(from).kind().equals("Machine"))
            .orElse(group.contains("."));
    String namespace =
        kind.map(Kind::namespaced).orElse(true)
            ? reference.path("namespace").asText(Name.of(from).namespace())
            : "";
    Name target = new Name(kindName, namespace, name);
    if (!wanted || name.isEmpty() || known.contains(target)) {
      return;
    }
    if (++references > MOST_REFERENCES) {
      gaps.add(
          "Some objects of " + subject,
          "a bundle follows at most " + MOST_REFERENCES + " references");
      return;
    }
    Optional<ObjectNode> found =
        kind.isPresent()
            ? reader.get(kind.get(), namespace, name, () -> noteMissing(from, target))
            : reader.getForeign(group, kindName, namespace, name);
    found.ifPresent(this::add);
  }

  private void noteMissing(ObjectNode from, Name target) {
    // An old MachineSet may outlive its template. Its MachineDeployment names the current one.
    // A cluster-scoped identity may be implicit.
    if (!target.namespace().isEmpty()
        && !from.path("metadata").has("deletionTimestamp")
        && !(Name.of(from).kind().equals("MachineSet")
            && from.path("metadata").has("ownerReferences"))) {
      missing.add(
          "%s %s refers to %s %s, which does not exist."
              .formatted(Name.of(from).kind(), Name.of(from).name(), target.kind(), target.name()));
    }
  }

  /** A sentence for each reference that leads nowhere. */
  List<String> missing() {
    return missing;
  }

  /** The objects with their secrets, for computing what a bundle says of them. */
  List<ObjectNode> whole() {
    return objects;
  }

  List<ObjectNode> redacted() {
    return objects.stream().map(FieldRedaction::redact).toList();
  }
}
