package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.TopologyOutcome;
import io.clusterapi.cluster.planning.TopologyRequest;
import io.clusterapi.cluster.planning.TopologyState;
import io.clusterapi.cluster.planning.TopologyStep;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.topology.explain.TopologyChange;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.CurrentTopology;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyPlan;
import io.clusterapi.topology.plan.TopologyPlanner;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Brings the objects of a Cluster's topology to what its class asks for: reads what there is,
 * plans, and applies. Each try reads anew, so it repeats nothing.
 */
@ApplicationScoped
class ApplyTopology implements OperationHandler {
  private final ResourceStore store;
  private final ServiceClient objects;
  private final Counter plans;

  ApplyTopology(ResourceStore store, ServiceClient services, MeterRegistry metrics) {
    this.plans =
        Counter.builder("capi.topology.plans")
            .description("Times that the topology of a Cluster was planned")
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
    TopologyRequest request = request(attempt);
    return own(Cluster.class, request.namespace(), request.cluster())
        .chain(
            cluster -> {
              if (cluster.isEmpty()
                  || cluster.get().getMetadata().getDeletionTimestamp() != null
                  || cluster.get().getSpec().controlPlaneRef == null) {
                return Uni.createFrom()
                    .item(result(request, Optional.empty(), List.of(), List.of()));
              }
              return own(
                      ClusterClass.class,
                      ClassInUse.namespace(cluster.get()),
                      cluster.get().getSpec().topology.classRef.name)
                  .map(
                      found ->
                          found
                              .filter(
                                  one ->
                                      ClassInUse.isOpenTo(one.getMetadata(), request.namespace()))
                              .orElseThrow(
                                  () ->
                                      OperationFailure.terminal(
                                          "ClusterClassMissing", "the ClusterClass is gone")))
                  .chain(found -> apply(request, cluster.get(), found.getSpec()));
            });
  }

  private <T extends HasMetadata> Uni<Optional<T>> own(
      Class<T> type, String namespace, String name) {
    return store
        .find(Kinds.of(type), namespace, name)
        .map(found -> found.map(one -> Mapper.fromTree(one.object(), type)));
  }

  private Uni<OperationResult> apply(
      TopologyRequest request, Cluster cluster, ClusterClassSpec spec) {
    return Uni.createFrom()
        .deferred(
            () ->
                Uni.combine().all().unis(templates(cluster, spec), stored(cluster, spec)).asTuple())
        .chain(
            read -> {
              plans.increment();
              List<ObjectNode> before = read.getItem2();
              TopologyPlan plan =
                  TopologyPlanner.plan(cluster, spec, read.getItem1(), CurrentTopology.of(before));
              return apply(plan, request.namespace())
                  .map(after -> result(request, Optional.of(plan), before, after));
            })
        .onFailure(TopologyFailure.class)
        .transform(e -> OperationFailure.terminal("TopologyFailed", e.getMessage()))
        .onFailure(ServiceClient.Failure.class)
        .transform(ApplyTopology::classify);
  }

  /** A refused object is not sent again until something changes. Other failures may pass. */
  private static OperationFailure classify(ServiceClient.Failure failure) {
    String reason = failure.problem().name();
    return failure.problem() == ServiceClient.Problem.Refused
        ? OperationFailure.terminal(reason, failure.getMessage())
        : OperationFailure.transientProblem(reason, failure.getMessage(), failure.getCause());
  }

  private Uni<Map<TemplateKey, ObjectNode>> templates(Cluster cluster, ClusterClassSpec spec) {
    Map<TemplateKey, ObjectNode> templates = new ConcurrentHashMap<>();
    List<Uni<Optional<ObjectNode>>> all = new ArrayList<>();
    for (TemplateKey key : TemplateKey.all(ClassInUse.of(cluster, spec))) {
      String version = key.apiVersion().substring(key.apiVersion().indexOf('/') + 1);
      all.add(
          objects
              .find(
                  CurrentTopology.kind(key.kind()),
                  version,
                  ClassInUse.namespace(cluster),
                  key.name())
              .invoke(found -> found.ifPresent(one -> templates.put(key, one))));
    }
    return joined(all).replaceWith(templates);
  }

  private Uni<List<ObjectNode>> stored(Cluster cluster, ClusterClassSpec spec) {
    String namespace = cluster.getMetadata().getNamespace();
    List<Uni<List<ObjectNode>>> reads = new ArrayList<>();
    for (var reference :
        List.of(cluster.getSpec().infrastructureRef, cluster.getSpec().controlPlaneRef)) {
      Kind kind = CurrentTopology.kind(reference.kind);
      reads.add(
          objects
              .find(kind, kind.storageVersion(), namespace, reference.name)
              .map(found -> found.stream().toList()));
    }
    for (Kind kind : CurrentTopology.listed(spec)) {
      reads.add(objects.list(kind, namespace, CurrentTopology.selector(cluster)));
    }
    return joined(reads).map(lists -> lists.stream().flatMap(List::stream).toList());
  }

  private static <T> Uni<List<T>> joined(List<Uni<T>> all) {
    return all.isEmpty() ? Uni.createFrom().item(List.of()) : Uni.join().all(all).andFailFast();
  }

  /**
   * Templates and infrastructure, the control plane, the workers, and last what is not wanted. When
   * an owner refuses an object, nothing after it changes.
   *
   * @return the applied objects as their owners store them
   */
  private Uni<List<ObjectNode>> apply(TopologyPlan plan, String namespace) {
    Map<Integer, List<Uni<ObjectNode>>> stages = new TreeMap<>();
    for (ObjectNode one : plan.apply()) {
      String kind = one.path("kind").asText();
      stages
          .computeIfAbsent(stage(kind), n -> new ArrayList<>())
          .add(objects.apply(CurrentTopology.kind(kind), one, TopologyLabels.MANAGER));
    }
    List<ObjectNode> applied = new ArrayList<>();
    Uni<Void> last = Uni.createFrom().voidItem();
    for (List<Uni<ObjectNode>> stage : stages.values()) {
      last = last.chain(() -> joined(stage)).invoke(applied::addAll).replaceWithVoid();
    }
    List<Uni<Void>> deletions =
        plan.delete().stream()
            .map(one -> objects.delete(CurrentTopology.kind(one.kind()), namespace, one.name()))
            .toList();
    return last.chain(() -> joined(deletions)).replaceWith(applied);
  }

  private static int stage(String kind) {
    return switch (kind) {
      case "KubeadmControlPlane" -> 1;
      case "MachineDeployment", "MachineHealthCheck" -> 2;
      default -> 0;
    };
  }

  private static OperationResult result(
      TopologyRequest request,
      Optional<TopologyPlan> plan,
      List<ObjectNode> before,
      List<ObjectNode> after) {
    Map<String, Long> generations = new TreeMap<>();
    for (ObjectNode one : after) {
      String kind = one.path("kind").asText();
      if (!kind.endsWith("Template")) {
        JsonNode metadata = one.path("metadata");
        generations.put(
            TopologyState.key(kind, metadata.path("name").asText(), metadata.path("uid").asText()),
            metadata.path("generation").asLong());
      }
    }
    List<String> changes =
        plan.stream()
            .flatMap(one -> TopologyChange.of(one, before, after).stream())
            .map(TopologyChange::told)
            .toList();
    TopologyOutcome outcome =
        new TopologyOutcome(
            request.state(),
            request.generation(),
            plan.map(TopologyPlan::waits).orElse(false),
            plan.map(one -> one.upgrade().reason()).orElse(""),
            plan.map(one -> one.upgrade().message()).orElse(""),
            generations,
            plan.map(one -> one.upgrade().plans().controlPlane()).orElse(List.of()),
            plan.map(one -> one.upgrade().plans().workers()).orElse(List.of()),
            changes);
    try {
      return OperationResult.of(Mapper.json().writeValueAsString(outcome));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a record is always written", e);
    }
  }

  private static TopologyRequest request(OperationTry attempt) {
    try {
      return Mapper.json().readValue(attempt.intent().request(), TopologyRequest.class);
    } catch (JsonProcessingException e) {
      throw OperationFailure.terminal("BadRequest", "the operation's request cannot be read");
    }
  }
}
