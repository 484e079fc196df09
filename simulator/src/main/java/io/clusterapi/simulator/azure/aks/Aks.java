package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.ArmAnswer;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmError;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.ArmStore;
import io.clusterapi.simulator.azure.AzureInventory;
import io.clusterapi.simulator.azure.AzureSettings;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.azure.ResourceProvider;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LoopbackAddresses;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.machine.MachineRegistry;
import java.time.Clock;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Function;

/** Azure Kubernetes Service: hands each call of Microsoft.ContainerService to its code. */
public final class Aks implements ResourceProvider {
  private static final String NAMESPACE = "microsoft.containerservice/";

  private final Clock clock;
  private final Work work;
  private final AgentPools pools;
  private final ManagedClusters clusters;
  private final AksControls controls;

  public Aks(
      World world,
      Faults faults,
      AzureSettings settings,
      Scheduler scheduler,
      LoopbackAddresses addresses,
      MachineRegistry registry) {
    clock = world.clock();
    work = new Work(world, scheduler, settings.machineDelay(), new Hosting(world, registry));
    pools = new AgentPools(faults, work);
    clusters = new ManagedClusters(world, faults, addresses, work, pools);
    controls = new AksControls(world, work, clusters);
  }

  public AksControls controls() {
    return controls;
  }

  @Override
  public boolean serves(String path) {
    return path.toLowerCase(Locale.ROOT).contains("/providers/" + NAMESPACE);
  }

  @Override
  public ArmAnswer answer(String method, ArmCall call) {
    if (call.id().isList() && !method.equals("GET") && !method.equals("POST")) {
      throw new ArmError(405, "MethodNotAllowed", "A list takes no " + method + ".");
    }
    String type =
        ArmCall.typeKey(call.id().type()).replace(NAMESPACE, "").replace("managedclusters/", "");
    return switch (method + " " + type) {
      case "GET locations/kubernetesversions" -> versions(call);
      case "GET managedclusters" -> readClusters(call);
      case "PUT managedclusters" -> clusters.put(call);
      case "PATCH managedclusters" -> clusters.patch(call, cluster(call));
      case "DELETE managedclusters" -> clusters.delete(call);
      case "POST start", "POST stop" -> clusters.power(call, cluster(call), type.equals("start"));
      case "POST rotateclustercertificates" -> clusters.rotateCertificates(call, cluster(call));
      case "POST listclusteradmincredential" ->
          ArmAnswer.ok(new Access(cluster(call), clock).adminCredential());
      case "POST listclusterusercredential" ->
          ArmAnswer.ok(new Access(cluster(call), clock).userCredential());
      case "GET upgradeprofiles" -> ArmAnswer.ok(Answers.clusterUpgrades(cluster(call)));
      case "GET agentpools" -> read(call, cluster(call), AzureType.AKS_POOL, Answers::pool);
      case "PUT agentpools" -> pools.put(call, cluster(call));
      case "DELETE agentpools" -> pools.delete(call, cluster(call));
      case "POST agentpools/deletemachines" ->
          pools.deleteMachines(call, cluster(call), pool(call));
      case "GET agentpools/machines" ->
          read(call, pool(call), AzureType.AKS_MACHINE, Answers::machine);
      case "GET agentpools/upgradeprofiles" ->
          ArmAnswer.ok(Answers.poolUpgrades(cluster(call), pool(call)));
      case "GET maintenanceconfigurations" ->
          read(call, cluster(call), AzureType.AKS_MAINTENANCE, Answers::maintenance);
      case "PUT maintenanceconfigurations", "DELETE maintenanceconfigurations" -> {
        cluster(call);
        yield method.equals("PUT") ? Maintenance.put(call, clock) : Maintenance.delete(call);
      }
      default ->
          throw new ArmError(
              404, "InvalidResourceType", method + " " + call.id().type() + " is not simulated.");
    };
  }

  /** The cluster in the call's path. */
  private static Resource cluster(ArmCall call) {
    return ArmStore.existing(
        call.to(
            call.id().sibling(AzureType.AKS_CLUSTER.arm(), call.id().names().getFirst()),
            object()));
  }

  private static Resource pool(ArmCall call) {
    ArmId id = ArmId.parse(cluster(call).text("id")).child("agentPools", call.id().names().get(1));
    return call.find(id).orElseThrow(() -> Refusals.notFound(id));
  }

  private static ArmAnswer versions(ArmCall call) {
    if (!AzureInventory.isRegion(AzureInventory.region(call.id().name()))) {
      throw ArmError.invalid(
          "NoRegisteredProviderFound", "AKS has no location " + call.id().name() + ".");
    }
    return ArmAnswer.ok(Release.list());
  }

  private static ArmAnswer readClusters(ArmCall call) {
    Function<Resource, ObjectNode> show = cluster -> Answers.cluster(call, cluster);
    if (!call.id().isList()) {
      return ArmAnswer.ok(show.apply(cluster(call)));
    }
    return call.id().group().isEmpty()
        ? list(call.list(call.id().type()), show)
        : read(call, ArmStore.group(call), AzureType.AKS_CLUSTER, show);
  }

  private static ArmAnswer read(
      ArmCall call, Resource parent, AzureType type, Function<Resource, ObjectNode> show) {
    return call.id().isList()
        ? list(call.children(ArmId.parse(parent.id()), type), show)
        : ArmAnswer.ok(
            call.find(call.id()).map(show).orElseThrow(() -> Refusals.notFound(call.id())));
  }

  private static ArmAnswer list(Collection<Resource> all, Function<Resource, ObjectNode> show) {
    return ArmAnswer.ok(object("value", all.stream().map(show).toList()));
  }

  @Override
  public void emptyGroup(ArmCall call) {
    call.children(call.id(), AzureType.AKS_CLUSTER).forEach(cluster -> work.remove(call, cluster));
  }

  @Override
  public void resume() {
    work.resume();
  }
}
