package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.Act;
import io.clusterapi.events.Owner;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.HostAdopter.Write;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.PreviousOwner;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The infrastructure machine of a host that is younger than a backup. It succeeds the lost object,
 * so the host keeps its marks.
 */
public final class AdoptedHost<M extends HasMetadata, C extends HasMetadata> {

  private final InfraMachineController<M, ?, C> controller;
  private final YoungerHost host;
  private final ClusterSnapshot snapshot;
  private final M object;
  private final HostContext<C> context;
  private final Parts noParts;

  private AdoptedHost(
      InfraMachineController<M, ?, C> controller, YoungerHost host, ClusterSnapshot snapshot) {
    this.controller = controller;
    this.host = host;
    this.snapshot = snapshot;
    this.object =
        new ProvisionMachineHandler<>(controller.cloning())
            .create(command(host, snapshot), snapshot);
    object.getMetadata().setUid(host.uidOf(object.getKind()));
    C cluster =
        controller
            .infrastructure(snapshot)
            .orElseThrow(() ->
                new Refused(
                    "the backup does not contain the cluster's infrastructure object. Use a newer backup"));
    // As a host that has not joined, it also has the bootstrap data that is left in the cloud.
    HostRequest request =
        new HostRequest(
            host.name(),
            true,
            host.node().controlPlane(),
            host.placement().version(),
            host.placement().failureDomain(),
            host.name(),
            false);
    this.context =
        new HostContext<>(
            cluster,
            snapshot.memory(cluster, Parts.class).orElse(Parts.NONE),
            request,
            snapshot.cluster());
    this.noParts =
        new Parts(Map.of(), new PreviousOwner(host.marked().mark(), host.name()), null, null, null);
  }

  /**
   * @throws Refused if the cluster may not have such an object
   */
  public static AdoptedHost<?, ?> of(
      YoungerHost host, ServiceDefinition service, ClusterSnapshot snapshot) {
    String kind = HostAdopter.templateOf(host).getKind();
    for (Controller<?> controller : service.controllers()) {
      if (controller instanceof InfraMachineController<?, ?, ?> machines
          && Kinds.of(machines.cloning().templateType()).kind().equals(kind)) {
        return new AdoptedHost<>(machines, host, snapshot).checked();
      }
    }
    throw new Refused(
        "according to the backup, the instance's control plane or worker group uses a machine"
            + " template of a different infrastructure provider. Use a newer backup");
  }

  private AdoptedHost<M, C> checked() {
    if (!controller.cloning().complete(object)) {
      throw new Refused("the template %s does not exist. Apply it".formatted(host.template()));
    }
    if (snapshot
        .sharedNamed(controller.type(), host.name())
        .filter(stored -> !stored.getMetadata().getUid().equals(object.getMetadata().getUid()))
        .isPresent()) {
      throw new Refused(
          "%s %s belongs to another instance. Remove one of the two instances"
              .formatted(object.getKind(), host.name()));
    }
    Optional<Diagnosis> refusal =
        controller
            .refusal(object)
            .or(() -> controller.refusal(object, context.cluster(), snapshot));
    if (refusal.isPresent()) {
      throw new Refused(refusal.get().message());
    }
    return this;
  }

  public PartOwner owner() {
    return PartOwner.of(noParts.asMarked(object), snapshot.cluster());
  }

  public Account account() {
    return controller.account(object, context.cluster(), snapshot);
  }

  public DesiredParts desired(Parts known) {
    return controller.desired(noParts.asMarked(object), context, known, snapshot);
  }

  /** Compares the whole providerID with the Node's. */
  public YoungerHost.Found describe(Map<String, PartState> found) {
    Parts parts = noParts.with(found).plannedWith(account());
    report(parts);
    String own = InfraContract.providerId(object);
    String ofNode = host.node().providerId();
    if (!own.isEmpty() && !ofNode.isEmpty() && !own.equalsIgnoreCase(ofNode)) {
      throw new Refused(
          ("the instance's providerID is %s, but Node %s has a different providerID."
                  + " Remove the instance and the Node")
              .formatted(own, host.node().name()));
    }
    String zone =
        found.values().stream()
            .map(part -> part.attribute("zone"))
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    return new YoungerHost.Found(own.isEmpty() ? ofNode : own, zone, Mapper.valueToTree(parts));
  }

  public List<Write> writes() {
    Parts parts = Mapper.value(host.found().parts(), Parts.class);
    // Load balancers and DNS names follow the addresses in the status, from the first plan on.
    report(parts);
    Marks.addFinalizer(object, controller.finalizer());
    List<Write> writes = new ArrayList<>(List.of(Write.of(object, parts)));
    for (HasMetadata claim : controller.claimUsed(object, context, snapshot)) {
      claim.getMetadata().setUid(host.uidOf(claim.getMetadata().getName()));
      writes.add(Write.of(claim, null));
    }
    return writes;
  }

  private void report(Parts parts) {
    controller.report(
        object, context, new PartPlan(parts, List.of(), true, Optional.empty()), snapshot);
  }

  private static ProvisionMachine command(YoungerHost host, ClusterSnapshot snapshot) {
    return ProvisionMachine.newBuilder()
        .setId(host.name())
        .setAct(Act.newBuilder().setReason("").setMessage("").build())
        .setNamespace(snapshot.namespace())
        .setCluster(snapshot.cluster())
        .setName(host.name())
        .setOwner(
            Owner.newBuilder()
                .setApiVersion(HasMetadata.getApiVersion(Machine.class))
                .setKind("Machine")
                .setName(host.name())
                .setUid(host.placement().machineUid())
                .build())
        .setTemplate(HostAdopter.templateOf(host))
        .setLabels(host.placement().labels())
        .setDataSecretName(host.name())
        .setControlPlane(host.node().controlPlane())
        .setVersion(host.placement().version())
        .setFailureDomain(host.placement().failureDomain())
        .build();
  }
}
