package io.clusterapi.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.admission.warning.HeldEdits;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.explain.TopologyChange.Action;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.UpgradeSteps;
import io.clusterapi.topology.proposal.PlanUnavailable;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.ProposalRefused;
import io.clusterapi.topology.proposal.StoredObjects;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes one plan: tries the writes, follows them through the topology, then finds the Machines. */
final class Planning {
  private static final Kind CLUSTER = Kinds.of(Cluster.class);
  private static final String REQUESTED = "you requested it";

  private final UserView view;
  private final String namespace;
  private final String clusterName;
  private final Plan plan = new Plan();
  private final MachineEffects machines;

  /** The objects that the writes would store, in their stored versions. */
  private final List<ObjectNode> written = new ArrayList<>();

  private boolean deletesCluster;

  Planning(UserView view, String namespace, String clusterName) {
    this.view = view;
    this.namespace = namespace;
    this.clusterName = clusterName;
    this.machines = new MachineEffects(view, namespace, clusterName, plan);
  }

  Plan run(List<ProposedWrite> writes) {
    writes.forEach(write -> runIfReadable(() -> tryWrite(write)));
    if (!plan.isRefused()) {
      runIfReadable(this::followCluster);
    }
    if (!plan.isRefused()) {
      runIfReadable(machines::addToPlan);
    }
    AddonEffects addons = new AddonEffects(view, namespace, clusterName, plan);
    if (!plan.isRefused() && !deletesCluster) {
      runIfReadable(() -> addons.addToPlan(writes, written));
    }
    if (machines.rollsOut() || addons.changesReleases()) {
      runIfReadable(() -> view.find(CLUSTER, namespace, clusterName).ifPresent(this::noteHolds));
    }
    return plan;
  }

  private void noteHolds(ObjectNode cluster) {
    for (Wait hold :
        Waits.forecast("The change", cluster, new ReadableObjects(view), Instant.now())) {
      plan.note(hold.text() + "." + (hold.detail().isEmpty() ? "" : " " + hold.detail() + "."));
    }
  }

  private void runIfReadable(Runnable step) {
    try {
      step.run();
    } catch (UserView.Hidden hidden) {
      plan.markIncomplete(
          "The plan omits effects on objects that you have no permission to read: "
              + hidden.getMessage());
    }
  }

  private void tryWrite(ProposedWrite write) {
    String kind = write.kind().kind();
    Answer answer = view.tryWrite(write, namespace);
    if (!answer.ok()) {
      plan.refuse(kind, write.name(), answer);
      return;
    }
    answer.warnings().stream()
        .filter(text -> !text.startsWith(HeldEdits.GOVERNED))
        .forEach(plan::note);
    if (write.creates()) {
      ObjectNode created = Conversion.toStorage(answer.body());
      checkCluster(created);
      plan.add(new TopologyChange(Action.CREATE, kind, nameOf(created), List.of(), ""), REQUESTED);
      written.add(created);
      machines.expect(created);
      return;
    }
    Optional<ObjectNode> stored = view.find(write.kind(), namespace, write.name());
    if (stored.isEmpty()) {
      plan.refuse(kind, write.name(), 404, "", "it has just been deleted");
      return;
    }
    checkCluster(stored.get());
    if (!write.kind().equals(CLUSTER)
        && stored.get().at("/metadata/labels").has(TopologyLabels.OWNED)) {
      plan.note(
          "%s %s is managed by the Cluster's topology, which may undo this change. Change the Cluster instead."
              .formatted(kind, write.name()));
    }
    if (write.deletes()) {
      addDeletion(stored.get(), REQUESTED);
      deletesCluster |= write.kind().equals(CLUSTER);
    } else {
      addPatch(stored.get(), Conversion.toStorage(answer.body()));
    }
  }

  private void addPatch(ObjectNode before, ObjectNode after) {
    TopologyChange change = TopologyChange.between(before, after);
    written.add(after);
    if (!change.fields().isEmpty()) {
      plan.add(change, REQUESTED);
      machines.expect(after);
      machines.warnOfPoolRollout(change, after);
      runIfReadable(() -> warnOfPinnedImage(before, after));
    }
  }

  private void addDeletion(ObjectNode object, String reason) {
    plan.add(
        new TopologyChange(Action.DELETE, kindOf(object), nameOf(object), List.of(), ""), reason);
    machines.expectDeletion(object);
  }

  /** The forecasts read one cluster, so an object of another cluster would get a wrong forecast. */
  private void checkCluster(ObjectNode object) {
    String own =
        kindOf(object).equals(CLUSTER.kind())
            ? nameOf(object)
            : object
                .at("/spec/clusterName")
                .asText(
                    object
                        .at("/metadata/labels")
                        .path(Groups.CLUSTER_NAME_LABEL)
                        .asText(clusterName));
    if (!own.equals(clusterName)) {
      plan.refuse(
          kindOf(object),
          nameOf(object),
          400,
          "",
          "the object belongs to Cluster %s, but the plan is for Cluster %s; create one plan for each cluster"
              .formatted(own, clusterName));
    }
  }

  /** The image holds kubeadm and the kubelet, so a pinned image keeps the old version running. */
  private void warnOfPinnedImage(ObjectNode before, ObjectNode after) {
    boolean workers = after.path("spec").has("template");
    String version = workers ? "/spec/template/spec/version" : "/spec/version";
    String template =
        (workers ? "/spec/template" : "/spec/machineTemplate") + "/spec/infrastructureRef";
    if (before.at(version).equals(after.at(version))
        || !before.at(template).equals(after.at(template))) {
      return;
    }
    findReferenced(after.at(template))
        // A pool gets its image by a write to its infrastructure pool.
        .filter(found ->
            written.stream()
                .noneMatch(
                    one -> kindOf(one).equals(kindOf(found)) && nameOf(one).equals(nameOf(found))))
        .filter(found -> ProviderCatalog.findPinnedImage(found).isPresent())
        .ifPresent(found ->
            plan.note(
                ("%s %s specifies a fixed image, so new Machines would still run the old Kubernetes version."
                        + " To change the image together with the version, use clusterctl upgrade cluster.")
                    .formatted(kindOf(found), nameOf(found))));
  }

  private void followCluster() {
    Optional<ObjectNode> proposed = findWritten(CLUSTER, clusterName);
    Optional<ObjectNode> stored = view.find(CLUSTER, namespace, clusterName);
    if (proposed.isEmpty() && stored.isEmpty()) {
      return;
    }
    ObjectNode cluster = proposed.orElseGet(stored::orElseThrow);
    JsonNode before = stored.isPresent() ? stored.get() : MissingNode.getInstance();
    boolean paused = isPaused(cluster);
    if (paused) {
      plan.note("While the Cluster is paused, no Machine is created, replaced or deleted.");
    }
    boolean requested = stored.isPresent() && isDeletionRequested(cluster);
    if (requested && !deletesCluster) {
      addDeletion(cluster, "the grace period of the DeletionRequest ends");
    }
    if (deletesCluster || requested) {
      new Destruction(view, cluster, plan).steps().forEach(this::runIfReadable);
      runIfReadable(() ->
          view.list(
                  Kinds.of(MachinePool.class),
                  namespace,
                  Groups.CLUSTER_NAME_LABEL + "=" + clusterName)
              .forEach(pool -> addDeletion(pool, "its Cluster is deleted")));
      findParts(cluster).forEach(part -> addDeletion(part, "its Cluster is deleted"));
      findReferenced(cluster.at("/spec/infrastructureRef"))
          .ifPresent(part -> addDeletion(part, "its Cluster is deleted"));
      return;
    }
    if (cluster.path("metadata").has("deletionTimestamp")) {
      plan.markIncomplete("The Cluster is being deleted, with all its Machines.");
      machines.forgetAll();
      return;
    }
    if (isPaused(before) && !paused) {
      findParts(cluster).forEach(machines::expectUnlessChanged);
    }
    boolean edited = !before.at("/spec/topology").equals(cluster.at("/spec/topology"));
    boolean inputChanges =
        written.stream()
            .map(Planning::kindOf)
            .anyMatch(kind -> kind.matches("Cluster(Class)?|.*Template"));
    if (cluster.path("spec").has("topology") && (edited || (inputChanges && !paused))) {
      try {
        followTopology(cluster);
      } catch (ProposalRefused | TopologyFailure failure) {
        if (edited && !(failure instanceof PlanUnavailable)) {
          plan.refuse(CLUSTER.kind(), clusterName, 422, "spec.topology", failure.getMessage());
        } else {
          plan.markIncomplete("The topology cannot be planned: " + failure.getMessage());
        }
      }
    }
    if (written.stream().anyMatch(object -> kindOf(object).equals("ClusterClass"))) {
      plan.markIncomplete(
          "Changing the ClusterClass also changes the other Clusters that use it. See: clusterctl topology plan");
    }
  }

  private boolean isDeletionRequested(ObjectNode cluster) {
    return written.stream()
        .anyMatch(object ->
            kindOf(object).equals("DeletionRequest")
                && object.at("/spec/clusterUID").equals(cluster.at("/metadata/uid")));
  }

  private void followTopology(ObjectNode cluster) {
    StoredObjects inputs =
        new StoredObjects() {
          @Override
          public Optional<ObjectNode> find(Kind kind, String inNamespace, String name) {
            boolean mayBeWritten = inNamespace.equals(namespace) && !kind.equals(CLUSTER);
            return findWritten(kind, name)
                .filter(_ -> mayBeWritten)
                .or(() -> view.find(kind, inNamespace, name));
          }

          @Override
          public List<ObjectNode> list(Kind kind, String inNamespace, String selector) {
            return view.list(kind, inNamespace, selector);
          }
        };
    PlannedCluster planned =
        new Proposal(inputs, List.of(), namespace).plan(Mapper.fromTree(cluster, Cluster.class));
    List<ObjectNode> after = planned.after(view);
    planned.plan().warnings().forEach(plan::note);
    describeUpgrade(planned.plan().upgrade());
    for (TopologyChange change : TopologyChange.of(planned.plan(), planned.before(), after)) {
      plan.add(change, change.remark().isEmpty() ? "the topology requires it" : change.remark());
      if (change.action() == Action.DELETE) {
        change.among(planned.before()).ifPresent(machines::expectDeletion);
      } else {
        change.among(after).ifPresent(machines::expect);
        change.among(after).ifPresent(object -> machines.warnOfPoolRollout(change, object));
      }
    }
  }

  private void describeUpgrade(UpgradeSteps upgrade) {
    describeVersions("The control plane upgrades", upgrade.plans().controlPlane());
    describeVersions("The workers upgrade", upgrade.plans().workers());
    upgrade
        .workers()
        .forEach((name, step) -> {
          if (step.waits()) {
            plan.note(
                ("An annotation in the Cluster's topology postpones the upgrade of worker group %s, which"
                        + " stays at version %s.")
                    .formatted(name, step.version()));
          }
        });
  }

  private void describeVersions(String subject, List<String> versions) {
    if (!versions.isEmpty()) {
      plan.note(
          subject
              + " to "
              + String.join(", then ", versions)
              + (versions.size() > 1 ? ". Each step replaces the Machines." : "."));
    }
  }

  /** The Cluster's MachineDeployments and its control plane. */
  private List<ObjectNode> findParts(ObjectNode cluster) {
    List<ObjectNode> parts =
        new ArrayList<>(
            view.list(
                Kinds.of(MachineDeployment.class),
                namespace,
                Groups.CLUSTER_NAME_LABEL + "=" + clusterName));
    findReferenced(cluster.at("/spec/controlPlaneRef")).ifPresent(parts::add);
    return parts;
  }

  private Optional<ObjectNode> findReferenced(JsonNode reference) {
    return Kinds.find(reference.path("apiGroup").asText(), reference.path("kind").asText())
        .filter(kind -> !kind.ofKubernetes())
        .flatMap(kind -> view.find(kind, namespace, reference.path("name").asText()));
  }

  private Optional<ObjectNode> findWritten(Kind kind, String name) {
    return written.stream()
        .filter(object -> kindOf(object).equals(kind.kind()) && nameOf(object).equals(name))
        .findFirst();
  }

  private static boolean isPaused(JsonNode cluster) {
    return cluster.at("/spec/paused").asBoolean()
        || cluster.at("/metadata/annotations").has("cluster.x-k8s.io/paused");
  }

  static String kindOf(JsonNode object) {
    return object.path("kind").asText();
  }

  static String nameOf(JsonNode object) {
    return object.at("/metadata/name").asText();
  }
}
