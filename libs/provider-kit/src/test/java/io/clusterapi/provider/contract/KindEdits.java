package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.runtime.StoredTables;
import io.clusterapi.loop.testing.FilledObjects;
import io.clusterapi.loop.testing.Samples;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldValidation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tries the edits of one kind for {@link ChangesContract}, and collects the faults. */
final class KindEdits {
  /** An object in a running cluster, with the values that the planners wrote. */
  private record Running(ObjectNode object, StoredTables stored, PlannedState state) {}

  private final OptionalFieldsContract source;
  private final PlannedCluster cluster;
  private final Kind kind;
  private final List<String> applied;
  private final Map<ObjectNode, Optional<Running>> created = new HashMap<>();
  private final Map<ObjectNode, Boolean> actedUpon = new HashMap<>();
  private final Map<String, Set<String>> faults = new TreeMap<>();
  private final Set<String> fields = new HashSet<>();
  private final Set<String> accepted = new HashSet<>();
  private final Set<String> effective = new HashSet<>();
  private final List<FieldEdit> passedOver = new ArrayList<>();
  private int edits;

  KindEdits(OptionalFieldsContract source, Kind kind, List<String> applied) {
    this.source = source;
    this.cluster = source.cluster;
    this.kind = kind;
    this.applied = applied;
  }

  /** Fills the object, and edits each field. */
  void tryAll(ObjectNode valid) {
    if (!isCopiedLater()) {
      requireStable(valid);
    }
    Set<String> done = new HashSet<>();
    for (FilledObjects.Filled filled :
        new FilledObjects(kind, valid, source.values(kind), this::isActedUpon).objects()) {
      tryOut(filled.object(), field -> !done.contains(field))
          .forEach(edit -> done.add(edit.field()));
    }
  }

  /** Otherwise each edit would seem to have an effect. */
  private void requireStable(ObjectNode valid) {
    Running running = run(valid).orElseThrow();
    cluster.edit(running.stored, read(running.object));
    PlannedState again = cluster.state();
    assertThat(again.differences(running.state)).as("parts that change without an edit").isEmpty();
    assertThat(again.reports())
        .as("reports without an edit")
        .containsExactlyElementsOf(running.state.reports());
  }

  /** Edits the wanted fields that the object has. */
  List<FieldEdit> tryOut(ObjectNode object, Predicate<String> wanted) {
    List<FieldEdit> found = FieldEdit.of(kind, object, wanted, one -> admit(one).isPresent());
    for (FieldEdit edit : found) {
      if (Samples.hasTurn(edit.field(), source.turns())) {
        attempt(edit);
      } else {
        passedOver.add(edit);
      }
    }
    return found;
  }

  /** The faults by kind and field. */
  Map<String, String> faults() {
    Map<String, String> all = new TreeMap<>();
    List.copyOf(accepted).stream()
        .filter(field -> !hasEffect(field))
        .forEach(field -> all.put(kind.kind() + " " + field, "no edit changes anything"));
    faults.forEach((field, found) -> all.put(kind.kind() + " " + field, found.toString()));
    return all;
  }

  /** If no edit of the sample has shown an effect, this tries the other edits within the field. */
  private boolean hasEffect(String field) {
    Predicate<String> within = one -> ChangedPaths.isIn(List.of(field), one);
    Iterator<FieldEdit> others =
        passedOver.stream().filter(edit -> within.test(edit.field())).iterator();
    while (effective.stream().noneMatch(within) && others.hasNext()) {
      attempt(others.next());
    }
    return effective.stream().anyMatch(within);
  }

  String summary() {
    return "%d fields, %d edits, %d fields may change"
        .formatted(fields.size(), edits, accepted.size());
  }

  private void attempt(FieldEdit edit) {
    fields.add(edit.field());
    edits++;
    // Most refusals need no running cluster.
    ObjectNode before = admit(edit.before()).orElseThrow();
    if (admitEdit(edit, before).isEmpty() || isCopiedLater() || isListed(edit.field())) {
      return;
    }
    Optional<Running> old = run(edit.before());
    Optional<ObjectNode> next = old.flatMap(running -> admitEdit(edit, running.object));
    if (next.isEmpty()) {
      return;
    }
    accepted.add(edit.field());
    Optional<Running> fresh = run(edit.applyTo(edit.before()));
    if (fresh.isEmpty()) {
      fault(edit, "only a condition refuses it");
      return;
    }
    cluster.edit(old.get().stored, read(next.get()));
    PlannedState edited = cluster.state();
    if (edited.differsFrom(old.get().state)) {
      effective.add(edit.field());
    }
    Set<String> differences = edited.differences(fresh.get().state);
    if (!differences.isEmpty()) {
      fault(edit, "a new object differs in " + differences);
    }
    Set<String> updates = old.get().state.updates(edited, kind.kind());
    updates.removeIf(update -> ChangedPaths.isIn(applied, update));
    if (!updates.isEmpty()) {
      fault(edit, "no driver applies " + updates);
    }
  }

  /** The edited object; empty if admission refuses the edit or a default undoes it. */
  private Optional<ObjectNode> admitEdit(FieldEdit edit, ObjectNode stored) {
    try {
      return Optional.of(
              Admission.admit(
                      kind, edit.applyTo(stored), Optional.of(stored), FieldValidation.STRICT)
                  .object())
          .filter(next -> !next.path("spec").equals(stored.path("spec")));
    } catch (AdmissionRefused refused) {
      String field = edit.field();
      boolean named =
          refused.getMessage().contains(field.substring(field.lastIndexOf('.') + 1))
              || refused.errors().stream()
                  .map(error -> error.path().replaceAll("\\[[^]]*]", ""))
                  .anyMatch(path -> !path.equals("spec") && field.startsWith(path + "."));
      if (!named) {
        fault(edit, "the refusal names another field: " + refused.getMessage());
      }
      return Optional.empty();
    }
  }

  private void fault(FieldEdit edit, String text) {
    faults.computeIfAbsent(edit.field(), _ -> new TreeSet<>()).add(edit.verb() + ": " + text);
  }

  /** A template has no resources. Each new object is a copy of its present state. */
  private boolean isCopiedLater() {
    return kind.kind().endsWith("Template");
  }

  private boolean isListed(String field) {
    String path = kind.kind() + " " + field;
    List<String> listed =
        source.guide.stream()
            .filter(line -> !line.refused())
            .map(line -> line.path().replace("[]", "").replace(".*", ""))
            .toList();
    // The provider writes a providerID, and only hands it on.
    return field.equals("spec.providerID")
        || Stream.of(path, source.listedAs(path)).anyMatch(one -> ChangedPaths.isIn(listed, one));
  }

  private boolean isActedUpon(ObjectNode object) {
    return admit(object)
        .filter(stored -> isCopiedLater() || actedUpon.computeIfAbsent(stored, this::create))
        .isPresent();
  }

  /** The planners judge a member only when its cluster runs. */
  private boolean create(ObjectNode stored) {
    return kind.kind().matches(".*(MachinePool|Profile|Config)")
        ? cluster.join(read(stored))
        : cluster.create(read(stored));
  }

  private Optional<Running> run(ObjectNode declared) {
    return created.computeIfAbsent(
        admit(declared).orElseThrow(),
        stored -> {
          if (!create(stored)) {
            return Optional.empty();
          }
          ObjectNode object = Mapper.toTree(cluster.use());
          return Optional.of(new Running(object, cluster.stored(), cluster.state()));
        });
  }

  private Optional<ObjectNode> admit(ObjectNode object) {
    try {
      return Optional.of(
          Admission.admit(kind, object, Optional.empty(), FieldValidation.STRICT).object());
    } catch (AdmissionRefused _) {
      return Optional.empty();
    }
  }

  private HasMetadata read(ObjectNode object) {
    return Mapper.fromTree(object, kind.type());
  }
}
