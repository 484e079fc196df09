package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmAnswer;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.AzureCloud;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.Operations;
import io.clusterapi.simulator.azure.Records;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The operations of AKS. Each belongs to a cluster or a pool, and advances in steps. A cluster's
 * operation may include pools.
 */
final class Work {
  private static final String OPERATION = "operation";

  private final World world;
  private final Scheduler scheduler;
  private final Duration delay;
  private final Hosting hosting;
  private final PoolMachines machines;
  // By the names of clusters. Like faults, they do not outlast a restart.
  private final Set<String> background = ConcurrentHashMap.newKeySet();
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  /**
   * @param delay how long a step takes
   */
  Work(World world, Scheduler scheduler, Duration delay, Hosting hosting) {
    this.world = world;
    this.scheduler = scheduler;
    this.delay = delay;
    this.hosting = hosting;
    this.machines = new PoolMachines(hosting);
  }

  void setBackground(String cluster, boolean running) {
    if (running) {
      background.add(cluster);
    } else {
      background.remove(cluster);
    }
  }

  void failNext(String cluster, String code) {
    failures.put(cluster, code);
  }

  /** Refuses a write while the cluster or one of these pools is busy. */
  void checkIdle(Resource cluster, List<Resource> pools) {
    if (background.contains(cluster.text("name"))
        || !Operations.atRest(cluster)
        || !pools.stream().allMatch(Operations::atRest)) {
      throw ArmError.flat(
          409,
          Refusals.NOT_ALLOWED,
          "Operation is not allowed because there's an in progress operation on the managed cluster %s. Please wait for it to finish."
              .formatted(cluster.text("name")));
    }
  }

  void checkWritable(Resource cluster, List<Resource> pools) {
    checkIdle(cluster, pools);
    require(
        !Fields.isStopped(Fields.of(cluster)),
        Refusals.NOT_ALLOWED,
        "Operations are not allowed while the managed cluster is not in the Running power state.");
  }

  /** Stores the resource in this state, and answers the identifier of its new operation. */
  String begin(ArmCall call, Resource resource, String state) {
    String id = UUID.randomUUID().toString();
    ObjectNode shown =
        object("name", id, "status", "InProgress", "startTime", world.clock().instant().toString());
    call.transaction()
        .create(call.scope(), Operations.TYPE, id, shown, object("aks", resource.text("id")));
    markOvertaken(call, resource.secret(OPERATION));
    include(call, resource, state, id);
    call.transaction().afterCommit(() -> schedule(ArmId.parse(resource.text("id")), id));
    return id;
  }

  /** An earlier operation gets an error beside its status, even if it has succeeded. */
  private static void markOvertaken(ArmCall call, String operation) {
    ObjectNode error =
        object("code", "NotLatestOperation", "message", "A later operation has begun.");
    call.view()
        .find(call.scope(), Operations.TYPE, operation)
        .ifPresent(found ->
            call.transaction().put(found.with(shown -> shown.putIfAbsent("error", error))));
  }

  static void include(ArmCall call, Resource resource, String state, String operation) {
    call.transaction()
        .put(
            Fields.edit(resource, properties -> properties.put("provisioningState", state))
                .withHidden(hidden -> hidden.put(OPERATION, operation)));
  }

  /** A repeated deletion joins the first. */
  ArmAnswer delete(ArmCall call, Resource resource) {
    return new ArmAnswer(
        202,
        null,
        isDeleting(resource)
            ? resource.secret(OPERATION)
            : begin(call, resource, Operations.DELETING));
  }

  static boolean isDeleting(Resource resource) {
    return Operations.state(resource).equals(Operations.DELETING);
  }

  private void schedule(ArmId id, String operation) {
    scheduler.after(
        delay,
        () -> {
          try {
            write(id, call -> step(call, operation));
          } catch (ArmError failure) {
            write(
                id,
                call ->
                    end(
                        call,
                        operation,
                        Operations.FAILED,
                        object("code", failure.code(), "message", failure.getMessage())));
          }
        });
  }

  private void write(ArmId id, Consumer<ArmCall> act) {
    world.write(transaction -> {
      act.accept(new ArmCall(id, object(), "", false, transaction));
      return null;
    });
  }

  /** The resources of an operation, its owner first. */
  private static List<Resource> members(ArmCall call, String operation) {
    return Stream.concat(
            call.find(call.id()).stream(), call.children(call.id(), AzureType.AKS_POOL).stream())
        .filter(one -> one.secret(OPERATION).equals(operation))
        .toList();
  }

  private void step(ArmCall call, String operation) {
    Optional<Resource> owner =
        call.find(call.id()).filter(one -> one.secret(OPERATION).equals(operation));
    if (owner.isEmpty()) {
      report(
          call,
          operation,
          "Canceled",
          object("code", "OperationPreempted", "message", "A deletion has ended this operation."));
      return;
    }
    String failure = failures.remove(call.id().names().getFirst());
    if (failure != null) {
      throw ArmError.invalid(failure, "An injected fault ended this operation.");
    }
    boolean done = true;
    if (isDeleting(owner.get())) {
      remove(call, owner.get());
    }
    for (Resource member : members(call, operation)) {
      done &= advance(ArmCall.on(member, call.view()), member);
    }
    if (done) {
      end(call, operation, Operations.SUCCEEDED, null);
    } else {
      call.transaction().afterCommit(() -> schedule(call.id(), operation));
    }
  }

  /** Takes one step for a cluster or a pool, and tells whether it was the last. */
  boolean advance(ArmCall call, Resource resource) {
    if (call.id().is(AzureType.AKS_POOL.arm())) {
      return machines.advance(call);
    }
    String version = Release.ofCluster(Fields.of(resource)).toString();
    hosting.follow(
        call,
        call.transaction()
            .put(resource.withHidden(hidden -> hidden.put(Hosting.VERSION, version))));
    return true;
  }

  private void end(ArmCall call, String operation, String outcome, ObjectNode error) {
    members(call, operation).forEach(member -> include(call, member, outcome, operation));
    report(call, operation, outcome, error);
  }

  private void report(ArmCall call, String operation, String outcome, ObjectNode error) {
    ObjectNode result =
        object("status", outcome, "endTime", world.clock().instant().toString(), "error", error);
    call.view()
        .find(call.scope(), Operations.TYPE, operation)
        .ifPresent(found -> call.transaction().put(found.with(shown -> shown.setAll(result))));
  }

  /** Removes a cluster or a pool with everything in it. */
  void remove(ArmCall call, Resource resource) {
    ArmId id = ArmId.parse(resource.text("id"));
    call.children(id, AzureType.AKS_MACHINE).forEach(machine -> machines.remove(call, machine));
    if (id.is(AzureType.AKS_CLUSTER.arm())) {
      call.children(id, AzureType.AKS_POOL).forEach(pool -> Records.delete(call, pool));
      call.children(id, AzureType.AKS_MAINTENANCE).forEach(one -> Records.delete(call, one));
      ArmId nodeGroup = ClusterDocument.nodeGroup(id, Fields.of(resource));
      for (AzureType type : AzureType.values()) {
        call.list(type.arm()).stream()
            .filter(inside -> inside.id().startsWith(nodeGroup.key() + "/"))
            .toList()
            .forEach(inside -> Records.delete(call, inside));
      }
      call.find(nodeGroup).ifPresent(group -> call.transaction().delete(group.key()));
      hosting.follow(call, resource);
    }
    Records.delete(call, resource);
  }

  void resume() {
    for (AzureType type : List.of(AzureType.AKS_CLUSTER, AzureType.AKS_MACHINE)) {
      world.everywhere(AzureCloud.CLOUD, ArmCall.typeKey(type.arm())).forEach(hosting::follow);
    }
    for (Resource operation : world.everywhere(AzureCloud.CLOUD, Operations.TYPE)) {
      if (operation.hidden().has("aks") && operation.text("status").equals("InProgress")) {
        schedule(ArmId.parse(operation.secret("aks")), operation.id());
      }
    }
  }
}
