package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.topology.TopologyOutcome;
import io.clusterapi.cluster.planning.topology.TopologyRequest;
import io.clusterapi.cluster.planning.topology.TopologyState;
import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.ForeignKinds;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.TopologyFinalizer;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.GrantRestriction;
import io.clusterapi.topology.plan.PartRollout;
import io.clusterapi.topology.plan.SecretRestriction;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyHold;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyPlan;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.Interceptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a Cluster's topology: reads the stored objects, plans, and applies the plan. Each try
 * reads again, so it repeats no change.
 */
@ApplicationScoped
@Startup(Interceptor.Priority.PLATFORM_AFTER)
class ApplyTopology implements OperationHandler {
  private static final int MAX_WARNINGS = 5;

  private final ResourceStore store;
  private final ServiceClient objects;
  private final TopologyThreads threads;
  private final ExtendedPlanning planning;
  private final Counter plans;

  ApplyTopology(
      ResourceStore store,
      ServiceClient services,
      TopologyThreads threads,
      ExtendedPlanning planning,
      MeterRegistry metrics) {
    this.planning = planning;
    this.threads = threads;
    this.plans =
        Counter.builder("capi.topology.plans")
            .description(
                "Number of times that a Cluster's topology was computed from its ClusterClass")
            .register(metrics);
    this.store = store;
    this.objects = services.as("system:capi:topology");
  }

  @Override
  public String type() {
    return TopologyStep.OPERATION;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    TopologyRequest request = readRequest(attempt);
    return findOwn(Cluster.class, request.namespace(), request.cluster())
        .chain(cluster -> {
          if (cluster.isEmpty()
              || cluster.get().getMetadata().getDeletionTimestamp() != null
              || cluster.get().getSpec().controlPlaneRef == null) {
            return Uni.createFrom()
                .item(result(request, Optional.empty(), List.of(), List.of(), null));
          }
          return readClass(cluster.get()).chain(found -> apply(request, cluster.get(), found));
        });
  }

  /**
   * Plans the Cluster as it would be at a version, and applies nothing.
   *
   * @param via the way there, for a class that lists no versions
   */
  Uni<PlannedCluster> planAt(Cluster stored, String version, List<String> via) {
    Cluster cluster = Mapper.copy(stored, Cluster.class);
    cluster.getSpec().topology.version = version;
    return readClass(cluster)
        .chain(found -> {
          ClusterClassSpec spec = found.getSpec();
          if (spec.kubernetesVersions == null) {
            spec.kubernetesVersions = via;
          }
          return Uni.combine()
              .all()
              .unis(readTemplates(cluster, spec), readStoredObjects(cluster, spec))
              .withUni((templates, before) ->
                  planning
                      .planFinalState(cluster, found, templates, before)
                      .map(plan ->
                          new PlannedCluster(cluster, spec, plan, before, Optional.empty())));
        });
  }

  Uni<ClusterClass> readClass(Cluster cluster) {
    String namespace = cluster.getMetadata().getNamespace();
    return findOwn(
            ClusterClass.class,
            ClassInUse.namespace(cluster),
            cluster.getSpec().topology.classRef.name)
        .map(found ->
            found
                .filter(one -> ClassInUse.isOpenTo(one.getMetadata(), namespace))
                .orElseThrow(() ->
                    OperationFailure.terminal(
                        "ClusterClassMissing", "the ClusterClass no longer exists")));
  }

  <T extends HasMetadata> Uni<Optional<T>> findOwn(Class<T> type, String namespace, String name) {
    return store
        .find(Kinds.of(type), namespace, name)
        .map(found ->
            found.map(stored ->
                Mapper.fromTree(Schemas.of(Kinds.of(type)).decodable(stored.object()), type)));
  }

  private Uni<OperationResult> apply(
      TopologyRequest request, Cluster cluster, ClusterClass clusterClass) {
    ClusterClassSpec spec = clusterClass.getSpec();
    return Uni.createFrom()
        .deferred(() ->
            Uni.combine()
                .all()
                .unis(readTemplates(cluster, spec), readStoredObjects(cluster, spec))
                .asTuple())
        .chain(read ->
            decide(cluster, clusterClass, read.getItem1(), read.getItem2())
                .chain(next ->
                    applyAndSummarize(request, next.plan(), read.getItem2(), next.rollouts())))
        .onFailure(TopologyFailure.class)
        .transform(e -> OperationFailure.terminal(((TopologyFailure) e).reason(), e.getMessage()))
        .onFailure(ServiceClient.Failure.class)
        .transform(ApplyTopology::classify);
  }

  /**
   * A plan that has passed the checks and the holds.
   *
   * @param rollouts reports on the objects as their owners have stored them
   */
  record Decision(TopologyPlan plan, Function<List<ObjectNode>, List<PartRollout>> rollouts) {}

  Uni<Decision> decide(
      Cluster cluster,
      ClusterClass clusterClass,
      Map<TemplateKey, ObjectNode> templates,
      List<ObjectNode> before) {
    plans.increment();
    List<ObjectNode> inputs =
        new ArrayList<>(List.of(Mapper.toTree(cluster), Mapper.toTree(clusterClass)));
    inputs.addAll(templates.values());
    return planning
        .plan(cluster, clusterClass, templates, before)
        .call(plan -> checkWriters(plan, inputs, before))
        .call(this::checkForeignObjects)
        .chain(plan -> {
          Optional<ClusterRollout> state =
              ClusterRollout.of(cluster.getMetadata().getAnnotations());
          boolean held =
              TopologyHold.isControlPlaneHeld(before)
                  || state.filter(Clearance::isHolding).isPresent();
          if (state.isEmpty() && !held) {
            return Uni.createFrom().item(new Decision(plan, _ -> null));
          }
          Uni<TopologyPlan> last =
              plan.upgrade().reason().isEmpty()
                  ? Uni.createFrom().item(plan)
                  : planning.planFinalState(cluster, clusterClass, templates, before);
          return last.chain(found -> {
            TopologyPlan next = held ? TopologyHold.keepScaling(plan, found, before) : plan;
            return state.isEmpty()
                ? Uni.createFrom().item(new Decision(next, _ -> null))
                : decideHeld(
                    cluster.getMetadata().getNamespace(), next, found, inputs, before, state.get());
          });
        });
  }

  private Uni<Decision> decideHeld(
      String namespace,
      TopologyPlan next,
      TopologyPlan last,
      List<ObjectNode> inputs,
      List<ObjectNode> before,
      ClusterRollout state) {
    return threads
        .run(namespace, () -> TopologyHold.findUncertain(last, before))
        .chain(this::preview)
        .chain(previews ->
            threads.run(namespace, () -> new TopologyHold(next, last, before, previews, state)))
        .call(hold -> checkWriters(hold.plan(), inputs, before))
        .map(hold -> new Decision(hold.plan(), hold::report));
  }

  /** Fails before any object is applied, if the plan uses more than its writers may. */
  Uni<Void> checkWriters(TopologyPlan plan, List<ObjectNode> inputs, List<ObjectNode> before) {
    List<Uni<ObjectNode>> checks = new ArrayList<>();
    SecretRestriction.find(inputs)
        .ifPresent(restriction -> {
          for (ObjectNode object : restriction.selectGuarded(plan)) {
            Kind kind = CurrentTopology.kind(object.path("kind").asText());
            checks.add(
                objects
                    .previewApply(kind, object, TopologyLabels.MANAGER)
                    .invoke(planned -> restriction.requireUnchanged(planned, before)));
          }
        });
    return joinAll(checks)
        .invoke(() -> GrantRestriction.check(plan.apply(), inputs, before))
        .replaceWithVoid();
  }

  /** Fails before any object is applied, if the host would refuse a foreign object. */
  private Uni<Void> checkForeignObjects(TopologyPlan plan) {
    return preview(plan.apply().stream().filter(ForeignKinds::isForeign).toList())
        .replaceWithVoid();
  }

  private Uni<List<ObjectNode>> preview(List<ObjectNode> desired) {
    return joinAll(
        desired.stream()
            .map(object ->
                objects.previewApply(
                    CurrentTopology.kindOf(object), object, TopologyLabels.MANAGER))
            .toList());
  }

  /**
   * Comparing all objects is work in proportion to the plan, so it stays off the event loop too.
   */
  private Uni<OperationResult> applyAndSummarize(
      TopologyRequest request,
      TopologyPlan plan,
      List<ObjectNode> before,
      Function<List<ObjectNode>, List<PartRollout>> rollouts) {
    return applyPlan(plan, request.namespace(), before)
        .chain(after ->
            threads.run(
                request.namespace(),
                () -> result(request, Optional.of(plan), before, after, rollouts.apply(after))));
  }

  /**
   * A refused object is not sent again until the topology changes. Other failures may pass: another
   * Cluster may free a full quota, for example.
   */
  static OperationFailure classify(ServiceClient.Failure failure) {
    String reason = failure.problem().name();
    return failure.problem() == ServiceClient.Problem.Refused
        ? OperationFailure.terminal(reason, failure.getMessage())
        : OperationFailure.transientProblem(reason, failure.getMessage(), failure.getCause());
  }

  Uni<Map<TemplateKey, ObjectNode>> readTemplates(Cluster cluster, ClusterClassSpec spec) {
    Map<TemplateKey, ObjectNode> templates = new ConcurrentHashMap<>();
    List<Uni<Optional<ObjectNode>>> all = new ArrayList<>();
    for (TemplateKey key : TemplateKey.all(ClassInUse.of(cluster, spec))) {
      String version = key.apiVersion().substring(key.apiVersion().indexOf('/') + 1);
      all.add(
          objects
              .find(
                  CurrentTopology.kind(key.apiVersion(), key.kind()),
                  version,
                  ClassInUse.namespace(cluster),
                  key.name())
              .invoke(found -> found.ifPresent(template -> templates.put(key, template))));
    }
    return joinAll(all).replaceWith(templates);
  }

  Uni<List<ObjectNode>> readStoredObjects(Cluster cluster, ClusterClassSpec spec) {
    String namespace = cluster.getMetadata().getNamespace();
    List<Uni<List<ObjectNode>>> reads = new ArrayList<>();
    reads.add(
        readReferenced(
            cluster.getSpec().infrastructureRef, spec.infrastructure.source(), namespace));
    reads.add(
        readReferenced(cluster.getSpec().controlPlaneRef, spec.controlPlane.source(), namespace));
    CurrentTopology.queries(cluster, spec)
        .forEach((kind, selector) -> reads.add(objects.list(kind, namespace, selector)));
    return joinAll(reads).map(lists -> lists.stream().flatMap(List::stream).toList());
  }

  /** A foreign object is read in the version of its template. */
  private Uni<List<ObjectNode>> readReferenced(
      ContractVersionedObjectReference reference, TemplateRef template, String namespace) {
    Kind kind = CurrentTopology.kind(template.apiVersion, reference.kind);
    return objects
        .find(kind, kind.storageVersion(), namespace, reference.name)
        .map(found -> found.stream().toList());
  }

  private static <T> Uni<List<T>> joinAll(List<Uni<T>> all) {
    return all.isEmpty() ? Uni.createFrom().item(List.of()) : Uni.join().all(all).andFailFast();
  }

  /**
   * Applies in stages: templates and infrastructure, the control plane, the workers, the deletions,
   * and last the finalizers that waited for them. When an owner refuses an object, no later stage
   * runs.
   *
   * @return the applied objects as their owners store them
   */
  Uni<List<ObjectNode>> applyPlan(TopologyPlan plan, String namespace, List<ObjectNode> before) {
    Map<Integer, List<Uni<ObjectNode>>> stages = new TreeMap<>();
    for (ObjectNode object : plan.apply()) {
      stages
          .computeIfAbsent(stage(object), _ -> new ArrayList<>())
          .add(objects.apply(CurrentTopology.kindOf(object), object, TopologyLabels.MANAGER));
    }
    List<ObjectNode> applied = new ArrayList<>();
    Uni<Void> last = Uni.createFrom().voidItem();
    for (List<Uni<ObjectNode>> stage : stages.values()) {
      last = last.chain(() -> joinAll(stage)).invoke(applied::addAll).replaceWithVoid();
    }
    List<Uni<Void>> deletions =
        plan.delete().stream()
            .map(unwanted ->
                objects.delete(findKind(unwanted.kind(), before), namespace, unwanted.name()))
            .toList();
    return last.chain(() -> joinAll(deletions))
        .chain(() ->
            joinAll(before.stream().flatMap(object -> release(object, objects).stream()).toList()))
        .replaceWith(applied);
  }

  /** Lets a MachineDeployment or MachineSet go whose unused templates the plan has deleted. */
  static Optional<Uni<Void>> release(ObjectNode object, ServiceClient objects) {
    return TopologyFinalizer.ofKind(object.path("kind").asText())
        .filter(_ -> object.path("metadata").has("deletionTimestamp"))
        .filter(_ ->
            TopologyFinalizer.isDue(Mapper.fromTree(object, CurrentTopology.kindOf(object).type())))
        .map(finalizer ->
            objects.patchMetadata(
                CurrentTopology.kindOf(object),
                object,
                "finalizers",
                object
                    .at("/metadata/finalizers")
                    .valueStream()
                    .filter(other -> !other.asText().equals(finalizer.key()))
                    .toList()));
  }

  /**
   * The plan deletes only objects that it has read, and those tell the version of a foreign kind.
   */
  private static Kind findKind(String name, List<ObjectNode> read) {
    return read.stream()
        .filter(object -> object.path("kind").asText().equals(name))
        .findFirst()
        .map(CurrentTopology::kindOf)
        .orElseThrow();
  }

  private static int stage(ObjectNode object) {
    if (CurrentTopology.isControlPlane(object)) {
      return 1;
    }
    return switch (object.path("kind").asText()) {
      case "MachineDeployment", "MachinePool", "MachineHealthCheck" -> 2;
      default -> 0;
    };
  }

  /** The message of the condition TopologyReconciled: the upgrade's progress, then the warnings. */
  private static String message(TopologyPlan plan) {
    return Stream.concat(
            Stream.of(plan.upgrade().message()),
            plan.warnings().stream().limit(MAX_WARNINGS).map(warning -> "Warning: " + warning))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private static OperationResult result(
      TopologyRequest request,
      Optional<TopologyPlan> plan,
      List<ObjectNode> before,
      List<ObjectNode> after,
      List<PartRollout> rollouts) {
    Map<String, Long> generations = new TreeMap<>();
    for (ObjectNode object : after) {
      String kind = object.path("kind").asText();
      if (!kind.endsWith("Template")) {
        JsonNode metadata = object.path("metadata");
        generations.put(
            TopologyState.key(kind, metadata.path("name").asText(), metadata.path("uid").asText()),
            metadata.path("generation").asLong());
      }
    }
    List<String> changes =
        plan.stream()
            .flatMap(applied -> TopologyChange.of(applied, before, after).stream())
            .map(TopologyChange::describe)
            .toList();
    TopologyOutcome outcome =
        new TopologyOutcome(
            request.state(),
            request.generation(),
            plan.map(TopologyPlan::waits).orElse(false),
            plan.map(applied -> applied.upgrade().reason()).orElse(""),
            plan.map(ApplyTopology::message).orElse(""),
            generations,
            plan.map(applied -> applied.upgrade().plans().controlPlane()).orElse(List.of()),
            plan.map(applied -> applied.upgrade().plans().workers()).orElse(List.of()),
            changes,
            plan.flatMap(applied -> applied.upgrade().hook()).orElse(null),
            rollouts);
    try {
      return OperationResult.of(Mapper.json().writeValueAsString(outcome));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write the outcome as JSON", e);
    }
  }

  private static TopologyRequest readRequest(OperationTry attempt) {
    try {
      return Mapper.json().readValue(attempt.intent().request(), TopologyRequest.class);
    } catch (JsonProcessingException _) {
      throw OperationFailure.terminal(
          "BadRequest", "internal error: the stored parameters of this operation cannot be parsed");
    }
  }
}
