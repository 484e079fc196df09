package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.topology.ApiObjects;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.rollout.Standing;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.ProposalRefused;
import io.clusterapi.topology.proposal.StoredObjects;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays files over the fleet. The plan of a topology counts the Machines of a Cluster with a class,
 * and the gateway's plan counts all others. Nothing is written.
 */
public final class FleetProposal {
  private static final Pattern OUTDATES_MACHINES =
      Pattern.compile("MachineDeployment|.*MachinePool|.*ControlPlane");
  private static final Pattern OF_A_CLASS = Pattern.compile("ClusterClass|.*Template");

  /**
   * A field that a file leaves out below these is removed. Elsewhere, the services may have set it.
   */
  private static final List<String> DECLARED_WHOLE =
      List.of("/spec/kubeadmConfigSpec", "/spec/template/spec");

  private final ApiClient api;
  private final Fleet fleet;
  private final Map<String, Integer> machines = new TreeMap<>();
  private final Map<String, String> unplanned = new TreeMap<>();
  private FleetAddons addons = FleetAddons.NONE;

  private FleetProposal(ApiClient api, Fleet fleet) {
    this.api = api;
    this.fleet = fleet;
  }

  /**
   * @param manifests each with its namespace; none for a plan of the pending changes
   */
  public static FleetProposal of(
      ApiClient api, Fleet stored, List<ObjectNode> manifests, Consumer<String> warnings) {
    boolean reachesOut =
        manifests.stream()
            .anyMatch(one ->
                !Fleet.key(one).startsWith(stored.scope() + "/")
                    || OF_A_CLASS.matcher(one.path("kind").asText()).matches());
    FleetProposal proposal =
        new FleetProposal(
            api,
            (reachesOut ? stored.widen(api, warnings) : stored)
                .load(api, Fleet.WINDOW, Fleet.CLASS));
    proposal.countTopologies(manifests);
    proposal.countOwners(manifests);
    proposal.addons = FleetAddons.read(api, proposal.fleet, manifests, warnings);
    manifests.forEach(proposal::layOver);
    return proposal;
  }

  /**
   * @param each how long one Cluster takes
   */
  public FleetPlan plan(Instant now, Duration each) {
    return new FleetPlanner(fleet, addons, now).plan(machines, unplanned, each);
  }

  private void countTopologies(List<ObjectNode> manifests) {
    StoredObjects stored = new ApiObjects(api, fleet.scope());
    Proposal proposal = new Proposal(stored, manifests, "");
    for (Cluster cluster : proposal.affected()) {
      String key = Rollouts.key(cluster.getMetadata());
      try {
        PlannedCluster planned = proposal.plan(cluster);
        Optional<ObjectNode> existing = fleet.find(Fleet.CLUSTER, key);
        if (existing.isPresent() && !isPendingAlready(stored, existing.get(), planned)) {
          countTopology(key, planned, stored, Standing.of(existing.get()));
        }
      } catch (Failure | ProposalRefused refused) {
        unplanned.put(key, refused.getMessage());
      }
    }
  }

  /** Such a change keeps its approval and its soak. */
  private static boolean isPendingAlready(
      StoredObjects stored, ObjectNode cluster, PlannedCluster planned) {
    if (Standing.of(cluster).state() == Standing.State.UpToDate
        || !cluster.path("spec").has("topology")) {
      return false;
    }
    try {
      return new Proposal(stored, List.of(), "")
          .plan(Mapper.fromTree(cluster, Cluster.class))
          .plan()
          .apply()
          .equals(planned.plan().apply());
    } catch (ProposalRefused _) {
      return false;
    }
  }

  private void countTopology(
      String key, PlannedCluster planned, StoredObjects stored, Standing standing) {
    int count =
        (int)
            TopologyChange.of(planned.plan(), planned.before(), planned.after(stored)).stream()
                .filter(change ->
                    change.replacesMachines() || change.mayReplaceInstances(planned.before()))
                .flatMap(change -> planned.machines(stored, change).stream())
                .distinct()
                .count();
    if (count > 0 || !standing.hasBegun()) {
      machines.put(key, count);
    }
  }

  private void countOwners(List<ObjectNode> manifests) {
    Map<String, ArrayNode> changes = new TreeMap<>();
    for (ObjectNode manifest : manifests) {
      String kind = manifest.path("kind").asText();
      String apiVersion = manifest.path("apiVersion").asText();
      boolean bootstrap =
          Kinds.find(Groups.BOOTSTRAP, kind).isPresent() && !kind.endsWith("Template");
      if ((bootstrap || OUTDATES_MACHINES.matcher(kind).matches())
          && manifest.path("metadata").has("name")) {
        ObjectMeta metadata = Fleet.metadata(manifest);
        api.get(apiVersion, kind, metadata.getNamespace(), metadata.getName())
            .ifPresent(stored ->
                findCluster(stored)
                    .ifPresent(cluster ->
                        changes
                            .computeIfAbsent(cluster, _ -> manifest.arrayNode())
                            .addObject()
                            .put("action", "patch")
                            .put("apiVersion", apiVersion)
                            .put("kind", kind)
                            .put("name", metadata.getName())
                            .set("patch", patch(stored, manifest))));
      }
    }
    changes.forEach(this::askGateway);
  }

  private static Optional<String> findCluster(ObjectNode object) {
    return Stream.concat(
            Stream.of(
                object.at("/spec/clusterName"),
                object.at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL)),
            object
                .at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("kind").asText().equals("Cluster"))
                .map(owner -> owner.path("name")))
        .filter(JsonNode::isTextual)
        .findFirst()
        .map(name -> object.at("/metadata/namespace").asText() + "/" + name.asText());
  }

  private static ObjectNode patch(ObjectNode stored, ObjectNode manifest) {
    ObjectNode patch = manifest.deepCopy().retain("spec");
    DECLARED_WHOLE.forEach(pointer -> removeOthers(stored.at(pointer), patch.at(pointer)));
    return patch;
  }

  private static void removeOthers(JsonNode stored, JsonNode wanted) {
    if (wanted instanceof ObjectNode patch) {
      stored.forEachEntry((field, value) -> {
        patch.putIfAbsent(field, patch.nullNode());
        removeOthers(value, patch.get(field));
      });
    }
  }

  private void askGateway(String cluster, ArrayNode changes) {
    String[] path = cluster.split("/", 2);
    JsonNode plan;
    try {
      plan =
          api.post(
              "/apis/%s/namespaces/%s/plans".formatted(CheckRequest.API_VERSION, path[0]),
              changes.objectNode().put("cluster", path[1]).set("changes", changes),
              "plan the change of cluster " + cluster);
    } catch (ApiFailure refused) {
      unplanned.put(cluster, refused.getMessage());
      return;
    }
    if (!plan.path("allowed").asBoolean()) {
      unplanned.put(
          cluster,
          plan.path("refusals")
              .valueStream()
              .map(FleetProposal::describeRefusal)
              .collect(Collectors.joining("; ")));
    } else if (!plan.path("complete").asBoolean()) {
      unplanned.put(
          cluster,
          plan.path("notes").valueStream().map(JsonNode::asText).collect(Collectors.joining(" ")));
    }
    if (!plan.path("objects").isEmpty()) {
      machines.merge(
          cluster,
          Collections.frequency(plan.path("machines").findValuesAsText("action"), "Replace")
              + countOtherOutdated(path[0], path[1], plan),
          Math::max);
    }
  }

  /** The pending replacements of the owners that the files do not change. */
  private int countOtherOutdated(String namespace, String cluster, JsonNode plan) {
    List<String> changed =
        plan.path("objects").valueStream().map(one -> one.path("name").asText()).toList();
    return (int)
        api
            .list(
                Fleet.CLUSTER.apiVersion(),
                "Machine",
                namespace,
                Groups.CLUSTER_NAME_LABEL + "=" + cluster)
            .items()
            .stream()
            .filter(machine -> Conditions.isFalse(Conditions.read(machine), "UpToDate"))
            .map(machine ->
                machine
                    .at("/metadata/labels")
                    .path(Groups.DEPLOYMENT_NAME_LABEL)
                    .asText(machine.at("/metadata/ownerReferences/0/name").asText()))
            .filter(owner -> !changed.contains(owner))
            .count();
  }

  private static String describeRefusal(JsonNode refusal) {
    return Stream.of("kind", "name", "field")
            .map(part -> refusal.path(part).asText())
            .collect(Collectors.joining(" "))
            .strip()
        + ": "
        + refusal.path("message").asText();
  }

  /** Takes from a file what decides order and time: policies, windows, labels and annotations. */
  private void layOver(ObjectNode manifest) {
    Optional<Kind> found =
        Kinds.findByApiVersion(manifest.path("apiVersion").asText(), manifest.path("kind").asText())
            .filter(List.of(Fleet.POLICY, Fleet.WINDOW, Fleet.CLUSTER, Fleet.CLASS)::contains);
    if (found.isEmpty()) {
      return;
    }
    Kind kind = found.get();
    ObjectNode wanted = Conversion.toStorage(manifest);
    ObjectNode object = fleet.find(kind, Fleet.key(wanted)).orElse(wanted).deepCopy();
    for (String pointer : List.of("/metadata/labels", "/metadata/annotations")) {
      wanted.at(pointer).forEachEntry(object.withObject(pointer)::set);
    }
    object.set(
        "spec", (OperationKinds.contains(kind.kind()) ? admit(kind, wanted) : wanted).get("spec"));
    fleet.put(kind, object);
  }

  static ObjectNode admit(Kind kind, ObjectNode manifest) {
    try {
      return Admission.admit(kind, manifest, Optional.empty(), FieldValidation.STRICT).object();
    } catch (AdmissionRefused refused) {
      throw new Failure(
          refused.getMessage() + ".", "Correct the manifest and run the command again.");
    }
  }
}
