package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.Pages;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.order.Orders;
import io.clusterapi.model.rollout.RolloutControls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** Compares a plan with the target's objects, and copies the missing objects. */
final class Arrival {
  /** Marks a copy of a host cluster's Secret. The target would drop it for lack of the original. */
  static final String COPY_OF = "capi.clusterapi.io/copy-of";

  private static final Set<String> SHARED_KINDS =
      Set.of(
          "Secret",
          "ConfigMap",
          "ClusterClass",
          "ClusterResourceSet",
          "HelmChartProxy",
          "MachineDrainRule");

  private final Store source;
  private final Plane target;
  private final MovePlan plan;
  private final List<MoveEntry> missing = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<String> namespaceNotes = new HashSet<>();
  private final List<String> problems = new ArrayList<>();

  private Arrival(Store source, Plane target, MovePlan plan) {
    this.source = source;
    this.target = target;
    this.plan = plan;
  }

  /**
   * @throws Refusal when the target cannot take the clusters
   */
  static Arrival checked(Store source, Plane target, MovePlan plan) {
    Arrival arrival = new Arrival(source, target, plan);
    arrival.checkInstallation();
    Refusal.ifAny(arrival.problems);
    arrival.compare();
    arrival.checkFeatures();
    arrival.noteOrders();
    arrival.noteFolders();
    arrival.noteSplitPolicies();
    Refusal.ifAny(arrival.problems);
    return arrival;
  }

  /** Notes for the user about objects that the target already has, and files that it lacks. */
  List<String> notes() {
    return notes;
  }

  /** The notes for a target that is expected to have the namespaces already. */
  List<String> notesWithoutNamespaces() {
    return notes.stream().filter(note -> !namespaceNotes.contains(note)).toList();
  }

  /** Copies, and checks that the target has everything. */
  void copy(Move move) {
    plan.namespaceObjects().forEach(target::ensureNamespace);
    for (List<MoveEntry> page : Pages.of(missing)) {
      target.write(move, source.read(page).stream().map(this::asArriving).toList());
    }
    target.settle(move);
    Refusal.ifAny(
        checked(source, target, plan).missing.stream()
            .map(entry -> entry.key() + " was not copied to the target.\nRun the command again.")
            .toList());
  }

  private void checkInstallation() {
    Semver from = Semver.coerce(source.version());
    Semver to = Semver.coerce(target.version());
    if (from != null && to != null && to.isLowerThan(from)) {
      problems.add(
          ("The target runs version %s, which is older than the source's %s.\nUpgrade the target"
                  + " with clusterctl upgrade apply.")
              .formatted(to, from));
    }
    plan.all().stream()
        .map(MoveEntry::service)
        .distinct()
        .filter(owner -> !target.runs(owner))
        .forEach(owner ->
            problems.add(
                "The target does not run %s.\nAdd it with clusterctl init --infrastructure %s."
                    .formatted(owner.service(), owner.id())));
    for (MoveEntry entry : plan.copied()) {
      String wanted = source.identityNamespaces().get(entry.service());
      String found = target.identityNamespaces().get(entry.service());
      if (usesIdentityNamespace(entry) && !Objects.equals(wanted, found)) {
        problems.add(
            ("The source reads the Secret of %s from the namespace %s.\nSet capi.%s.identity-namespace"
                    + " in the target to that namespace; it is now %s.")
                .formatted(entry.key(), wanted, entry.service().id(), found));
      }
    }
  }

  private void compare() {
    Map<String, MoveEntry> there = new HashMap<>();
    PlaneObjects objects = PlaneObjects.of(target);
    objects.entries().forEach(entry -> there.put(entry.key(), entry));
    problems.addAll(Restores.problems(objects, plan.namespaces()));
    for (String namespace : plan.namespaces()) {
      MoveEntry found = there.get(MoveEntry.key("Namespace", "", namespace));
      if (found != null && content(target, found).path("metadata").has("deletionTimestamp")) {
        problems.add(found.key() + " is being deleted in the target.\nWait until it is gone.");
      }
    }
    Set<String> replaced = new HashSet<>();
    for (MoveEntry entry : plan.all()) {
      MoveEntry found = there.get(entry.key());
      if (found == null) {
        missing.add(entry);
      } else if (!found.arrived() && entry.type() == MoveEntry.Type.OBJECT) {
        replaced.add(entry.uid());
        // If the Cluster itself collides, its other objects get no refusal of their own.
        MoveEntry cluster = there.get(MoveEntry.key("Cluster", entry.namespace(), entry.cluster()));
        if (MovePlan.isCluster(entry)
            || cluster == null
            || cluster.arrived()
            || !movesCluster(cluster)) {
          meet(entry, found);
        }
      }
    }
    missing.removeIf(entry -> replaced.contains(entry.uid()));
    target
        .hostObjectsNamedLike(missing.stream().filter(Arrival::mayBeInHost).toList())
        .forEach(this::compareWithHost);
  }

  /**
   * Refuses objects with features above the target's level. Its older processes would ignore them.
   */
  private void checkFeatures() {
    Features off = target.switchedOff();
    Set<String> kinds = off.kinds();
    for (MoveEntry entry : missing) {
      if (entry.type() == MoveEntry.Type.OBJECT && kinds.contains(entry.kind())) {
        off.findAdded(entry.kind(), content(source, entry), Optional.empty())
            .ifPresent(feature ->
                problems.add(
                    "%s uses %s, which needs feature level %d in the target.\nRun clusterctl upgrade level %d there."
                        .formatted(entry.key(), feature, feature.level(), feature.level())));
      }
    }
  }

  /** Names the orders that {@link #asArriving} holds, and those that go on. */
  private void noteOrders() {
    for (MoveEntry entry : missing) {
      if (entry.type() != MoveEntry.Type.OBJECT || !Orders.isOrder(entry.kind())) {
        continue;
      }
      ObjectNode order = content(source, entry);
      Orders.Stage stage = Orders.stageOf(entry.kind(), order);
      if (Orders.canBeHeld(entry.kind(), order) && (isImport() || Orders.isHeld(order))) {
        noteHold(entry);
      } else if (stage == Orders.Stage.BEGUN && isImport()) {
        notes.add(
            ("Warning: the operation %s was already in progress when the backup was written, and will"
                    + " continue in the target management plane.")
                .formatted(entry.key()));
      }
    }
  }

  /** Only a living plane knows that its orders are still wanted. */
  private boolean isImport() {
    return !(source instanceof Plane);
  }

  private void noteHold(MoveEntry order) {
    notes.add(
        ("Warning: %s will be held in the target, because it may have been canceled since the"
                + " export.\n  %s")
            .formatted(
                order.key(),
                String.join(
                    "\n  ",
                    Orders.describeChoices(order.kind(), order.namespace(), order.name()))));
  }

  private void noteFolders() {
    for (MoveEntry entry : plan.all()) {
      if (entry.kind().equals("SnapshotStore")
          && content(source, entry).path("spec").has("folder")) {
        notes.add(
            ("Warning: the snapshot files of %s stay on the source's disk.\nCopy them to the target's"
                    + " snapshot directory, or the target cannot restore them.")
                .formatted(entry.key()));
      }
    }
  }

  private void noteSplitPolicies() {
    plan.copied().stream()
        .filter(entry -> entry.kind().equals("RolloutPolicy"))
        .forEach(entry ->
            notes.add(
                ("Warning: each management plane's copy of %s applies only to the clusters of that"
                        + " management plane.\nAn empty stage blocks all later stages, and a failure stops the"
                        + " rollout only in the management plane where it occurs.")
                    .formatted(entry.key())));
  }

  static boolean mayBeInHost(MoveEntry entry) {
    return entry.type() == MoveEntry.Type.OBJECT
        && Set.of("Secret", "ConfigMap").contains(entry.kind());
  }

  /** After the move, the gateway would replace the moved object by the host's own. */
  private void compareWithHost(MoveEntry entry, ObjectNode inHost) {
    // A marked object is a kubeconfig that the gateway has published, and will publish again.
    if (!inHost.at("/metadata/annotations").has(COPY_OF)
        && !payload(inHost).equals(payload(content(source, entry)))) {
      reportOtherContent(entry);
    }
  }

  /** Kubernetes leaves empty maps out. */
  private static List<JsonNode> payload(JsonNode object) {
    return Stream.of("data", "binaryData")
        .map(object::path)
        .map(field -> field.isEmpty() ? MissingNode.getInstance() : field)
        .toList();
  }

  private boolean movesCluster(MoveEntry cluster) {
    return plan.moved().stream()
        .anyMatch(entry -> MovePlan.isCluster(entry) && entry.key().equals(cluster.key()));
  }

  /** The target has an object of this name. Clusters may share it if it says the same. */
  private void meet(MoveEntry entry, MoveEntry found) {
    boolean shared =
        entry.namespace().isEmpty()
            || SHARED_KINDS.contains(entry.kind())
            || OperationKinds.isShared(entry.kind())
            || entry.kind().endsWith("Template")
            || entry.kind().endsWith("Identity");
    if (!shared) {
      problems.add(
          entry.key()
              + (entry.uid().equals(found.uid())
                  ? " is in the target already, with the same UID.\nDo not delete it on either side: that deletes its machines."
                  : " already exists in the target with a different UID.\nMove it out of the"
                      + " target first, or choose another target."));
    } else if (entry.kind().equals("RolloutPolicy")
        && !holds(source, entry).equals(holds(target, found))) {
      problems.add(
          ("%s has a different pause state or different skipped clusters in the target.\nMake"
                  + " its annotations %s and %s equal on both sides.")
              .formatted(entry.key(), RolloutControls.PAUSED, RolloutControls.SKIP));
    } else if (entry.kind().equals("HelmChartProxy")
        && !content(source, entry)
            .at("/status/resolvedVersion")
            .equals(content(target, found).at("/status/resolvedVersion"))) {
      problems.add(
          entry.key()
              + " resolves to a different chart version in the target.\nSet the same version in"
              + " spec.version on both sides.");
    } else if (declared(source, entry).equals(declared(target, found))) {
      String note = "  " + entry.key() + ": the target already has an identical copy";
      notes.add(note);
      if (entry.kind().equals("Namespace")) {
        namespaceNotes.add(note);
      }
    } else {
      reportOtherContent(entry);
    }
  }

  private void reportOtherContent(MoveEntry entry) {
    if (isCredential(entry) && !plan.moved().contains(entry) && !encryptsSnapshots(entry)) {
      notes.add("  " + entry.key() + ": the target keeps its own copy, which differs");
    } else {
      problems.add(
          entry.key()
              + " exists in the target with different content.\nMake both objects identical, or delete the unused one.");
    }
  }

  /** The target could not read the stored files with keys of its own. */
  private boolean encryptsSnapshots(MoveEntry secret) {
    return plan.all().stream()
        .filter(entry -> entry.kind().equals("SnapshotStore"))
        .map(store ->
            MoveEntry.key(
                "Secret",
                store.namespace(),
                content(source, store).at("/spec/encryption/secretName").asText()))
        .anyMatch(secret.key()::equals);
  }

  /** A plane may reach an account by keys of its own. Another class would replace machines. */
  private static boolean isCredential(MoveEntry entry) {
    return entry.kind().equals("Secret") || entry.kind().endsWith("Identity");
  }

  private static List<JsonNode> holds(Store store, MoveEntry policy) {
    JsonNode annotations = content(store, policy).at("/metadata/annotations");
    return List.of(
        annotations.path(RolloutControls.PAUSED), annotations.path(RolloutControls.SKIP));
  }

  private static JsonNode declared(Store store, MoveEntry entry) {
    return content(store, entry).without(List.of("metadata", "status"));
  }

  private static ObjectNode content(Store store, MoveEntry entry) {
    return store.read(List.of(entry)).stream()
        .map(item -> item.content().<ObjectNode>deepCopy())
        .findFirst()
        .orElseGet(Mapper.json()::createObjectNode);
  }

  /** Every import passes here, so no order of a file can begin by itself. */
  private MoveItem asArriving(MoveItem item) {
    JsonNode content = item.content().deepCopy();
    if (content.at("/metadata/annotations") instanceof ObjectNode annotations) {
      annotations.remove(COPY_OF);
    }
    if (isImport() && content instanceof ObjectNode object) {
      Orders.hold(item.entry().kind(), object);
    }
    return new MoveItem(item.entry(), content, item.memory());
  }

  private static boolean usesIdentityNamespace(MoveEntry entry) {
    return ProviderCatalog.of(entry.service()).stream()
        .anyMatch(provider ->
            provider.kinds().stream()
                .anyMatch(kind ->
                    kind.kind().equals(entry.kind()) && provider.usesIdentityNamespace(kind)));
  }
}
