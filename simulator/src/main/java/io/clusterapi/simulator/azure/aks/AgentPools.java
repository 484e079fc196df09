package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.azure.aks.Refusals.requireParameter;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmAnswer;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.ArmStore;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.Operations;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Optional;

/** The writes of agent pools. */
final class AgentPools {
  private final Faults faults;
  private final Work work;

  AgentPools(Faults faults, Work work) {
    this.faults = faults;
    this.work = work;
  }

  ArmAnswer put(ArmCall call, Resource cluster) {
    Optional<Resource> before = call.find(call.id());
    ArmStore.checkGroup(call);
    ArmStore.preconditions(call, before);
    work.checkWritable(cluster, before.stream().toList());
    require(
        Hosting.isServed(cluster), "ControlPlaneNotFound", "The cluster has no control plane yet.");
    Resource pool = store(call, cluster, call.body().path("properties"));
    String operation = work.begin(call, pool, Operations.state(pool));
    checkSystemPool(call, call.id().parent(), Refusals.NOT_ALLOWED);
    return new ArmAnswer(before.isEmpty() ? 201 : 200, Answers.pool(pool), operation);
  }

  /** Stores the pool that the call names, in the state that its change begins with. */
  Resource store(ArmCall call, Resource cluster, JsonNode request) {
    Optional<Resource> stored = call.find(call.id());
    JsonNode before = stored.map(Fields::of).orElseGet(Documents::object);
    ObjectNode pool = PoolDocument.of(call.id().name(), request, before, Fields.of(cluster));
    requireParameter(
        pool.at("/upgradeSettings/maxSurge").asText("0").matches("\\d{1,4}%?"),
        "upgradeSettings.maxSurge");
    if (!Hosting.isServed(cluster) && !pool.has("scaleSetPriority")) {
      Fields.fill(pool, "firstPool");
    }
    List<Resource> others = call.children(call.id().parent(), AzureType.AKS_POOL);
    if (stored.isEmpty() && !others.isEmpty()) {
      require(
          others.size() < Fields.of(cluster).path("maxAgentPools").asInt(),
          "MaxAgentPoolCountReached",
          "The cluster cannot have more pools.");
      JsonNode first = Fields.of(others.getFirst());
      Fields.fill(pool, object("vnetSubnetID", first.get("vnetSubnetID")));
      require(
          pool.has("vnetSubnetID") == first.has("vnetSubnetID"),
          "InvalidParameter",
          "All pools of a cluster name a subnet, or none does.");
    }
    new Capacity(faults, call, cluster).check(pool, before);
    pool.put("provisioningState", stateOf(before, pool));
    // The ledger reads location and tags at the top.
    ObjectNode document =
        object(
            "id",
            cluster.text("id") + "/agentPools/" + call.id().name(),
            "name",
            call.id().name(),
            "type",
            AzureType.AKS_POOL.arm(),
            "location",
            cluster.text("location"),
            "tags",
            pool.get("tags"),
            "properties",
            pool);
    return ArmStore.keep(call, stored, document);
  }

  private static String stateOf(JsonNode before, JsonNode after) {
    if (before.isEmpty()) {
      return "Creating";
    }
    if (Fields.isStopped(before) != Fields.isStopped(after)) {
      return Fields.isStopped(after) ? "Stopping" : "Starting";
    }
    if (!PoolDocument.image(before).equals(PoolDocument.image(after))) {
      return "Upgrading";
    }
    return before.path("count").equals(after.path("count")) ? "Updating" : "Scaling";
  }

  static void checkSystemPool(ArmCall call, ArmId cluster, String code) {
    require(
        call.children(cluster, AzureType.AKS_POOL).stream()
            .anyMatch(pool -> PoolDocument.isSystem(Fields.of(pool)) && !Work.isDeleting(pool)),
        code,
        "There has to be at least one system agent pool.");
  }

  ArmAnswer delete(ArmCall call, Resource cluster) {
    Optional<Resource> pool = call.find(call.id());
    if (pool.isEmpty()) {
      return new ArmAnswer(204, null, "");
    }
    ArmStore.preconditions(call, pool);
    work.checkWritable(cluster, pool.filter(one -> !Work.isDeleting(one)).stream().toList());
    ArmAnswer answer = work.delete(call, pool.get());
    checkSystemPool(call, call.id().parent(), Refusals.NOT_ALLOWED);
    return answer;
  }

  /** Lowers the count by the named machines. AKS does not drain them. */
  ArmAnswer deleteMachines(ArmCall call, Resource cluster, Resource pool) {
    work.checkWritable(cluster, List.of(pool));
    ArmCall onPool = ArmCall.on(pool, call.view());
    JsonNode names = call.body().path("machineNames");
    requireParameter(!names.isEmpty(), "machineNames");
    for (JsonNode name : names) {
      Resource machine =
          call.find(onPool.id().child("machines", name.asText()))
              .orElseThrow(() ->
                  ArmError.flat(
                      400, "InvalidParameter", "The pool has no machine " + name.asText() + "."));
      call.transaction().put(machine.withHidden(hidden -> hidden.put(PoolMachines.LEAVING, true)));
    }
    int count =
        (int)
            PoolMachines.list(onPool).stream()
                .filter(one -> !one.hidden().has(PoolMachines.LEAVING))
                .count();
    require(
        count > 0 || !PoolDocument.isSystem(Fields.of(pool)),
        Refusals.NOT_ALLOWED,
        "A system pool must keep one machine.");
    return new ArmAnswer(
        202,
        null,
        work.begin(
            call,
            Fields.edit(pool, properties -> properties.put("count", count)),
            "DeletingMachines"));
  }
}
