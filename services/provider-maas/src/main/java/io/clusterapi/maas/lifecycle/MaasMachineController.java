package io.clusterapi.maas.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.maas.planning.ClusterParts;
import io.clusterapi.maas.planning.MaasNames;
import io.clusterapi.maas.planning.MachineParts;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.model.infrastructure.maas.MaasMachineSpec;
import io.clusterapi.model.infrastructure.maas.MaasMachineStatus;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.provider.boot.BootWatch;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.lifecycle.HostRequest;
import io.clusterapi.provider.lifecycle.InfraMachineController;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Allocates, deploys and releases the host of a machine. */
public final class MaasMachineController
    extends InfraMachineController<MaasMachine, MaasMachineTemplate, MaasCluster> {
  public static final String FINALIZER = "maasmachine.infrastructure.cluster.x-k8s.io";

  public MaasMachineController() {
    super(new MaasMachineCloning());
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<MaasCluster> clusterType() {
    return MaasCluster.class;
  }

  @Override
  protected Account account(MaasMachine object, MaasCluster cluster) {
    return MaasClusterController.ACCOUNT;
  }

  @Override
  protected Optional<Diagnosis> refusal(MaasMachine object) {
    return Unsupported.in(object.getSpec());
  }

  @Override
  protected Optional<ImageQuery> imageQuery(
      MaasMachine object, HostContext<MaasCluster> context, Account account) {
    return Optional.ofNullable(object.getSpec().image)
        .map(name -> ImageQuery.of(account, false, name, ""));
  }

  @Override
  protected Optional<PartState> instance(Parts parts) {
    return parts.part(PartKinds.KEY_MACHINE);
  }

  @Override
  protected DesiredParts desired(
      MaasMachine object, HostContext<MaasCluster> context, Parts parts) {
    return MachineParts.desired(object, context);
  }

  /** The time counts from the allocation, so it includes the installation. */
  @Override
  protected Optional<BootWatch> bootWatch() {
    return Optional.of(new BootWatch(PartKinds.KEY_MACHINE, Duration.ofMinutes(10)));
  }

  @Override
  protected void reportWaiting(
      MaasMachine object, String reason, String message, ClusterSnapshot snapshot) {
    MaasMachineStatus status = status(object);
    status.conditions =
        new MaasConditions(status.conditions, object, snapshot.now())
            .isFalse(MaasConditions.DEPLOYED, reason, message)
            .summarize(MaasConditions.OF_MACHINES)
            .list();
  }

  @Override
  protected void report(
      MaasMachine object,
      HostContext<MaasCluster> context,
      PartPlan plan,
      ClusterSnapshot snapshot) {
    MaasMachineStatus status = status(object);
    MaasConditions conditions = new MaasConditions(status.conditions, object, snapshot.now());
    Optional<PartState> host = plan.parts().part(PartKinds.KEY_MACHINE);
    host.filter(part -> part.id() != null).ifPresent(part -> observations(object, part));
    host.ifPresent(part -> deployed(object, conditions, part, BootWatch.failure(plan.parts())));
    conditions.reportPlacement(
        context.request(), host.map(part -> part.attribute("zone")).orElse(""));
    if (context.request().controlPlane()) {
      attached(object, conditions, context);
    }
    conditions.reportBoot(plan.parts()).summarize(MaasConditions.OF_MACHINES);
    describeOverride(object.getSpec(), context.request()).ifPresent(conditions::addNote);
    status.conditions = conditions.list();
  }

  private static Optional<String> describeOverride(MaasMachineSpec spec, HostRequest request) {
    String wanted = request.failureDomain();
    return Optional.ofNullable(spec.failureDomain)
        .filter(zone -> !zone.isEmpty() && !wanted.isEmpty() && !zone.equals(wanted))
        .map(zone ->
            ("spec.failureDomain is %s, but Machine %s specifies the zone %s, which takes precedence."
                    + " Omit spec.failureDomain in a new template, or give the Machines the same failure"
                    + " domain as the template")
                .formatted(zone, request.machine(), wanted));
  }

  private static void observations(MaasMachine object, PartState host) {
    MaasMachineStatus status = object.getStatus();
    MaasMachineSpec spec = object.getSpec();
    if (spec.systemID == null) {
      spec.systemID = host.id();
    }
    String zone = host.attribute("zone");
    if (!zone.isEmpty() && spec.providerID == null) {
      spec.providerID = MaasNames.providerId(zone, host.id());
    }
    status.machineState = host.attribute("state");
    status.machinePowered = !host.attribute("power").equals("off");
    status.hostname = host.attribute("hostname");
    if (host.ready()) {
      status.addresses = addresses(host);
      status.failureReason = null;
      status.failureMessage = null;
      status.initialization = new MaasMachineStatus.Initialization();
      status.initialization.provisioned = true;
    }
  }

  /**
   * As upstream: MAAS does not distinguish internal from external addresses, so each one is listed
   * as both.
   */
  private static List<MachineAddress> addresses(PartState host) {
    List<MachineAddress> addresses = new ArrayList<>();
    String fqdn = host.attribute("fqdn");
    if (!fqdn.isEmpty()) {
      addresses.add(address("ExternalDNS", fqdn));
      addresses.add(address("InternalDNS", fqdn));
    }
    for (String ip : host.attribute("ips").split(",")) {
      if (!ip.isEmpty()) {
        addresses.add(address("ExternalIP", ip));
        addresses.add(address("InternalIP", ip));
      }
    }
    return addresses;
  }

  private static MachineAddress address(String type, String value) {
    MachineAddress address = new MachineAddress();
    address.type = type;
    address.address = value;
    return address;
  }

  private static void deployed(
      MaasMachine object, MaasConditions conditions, PartState host, Optional<String> bootFailure) {
    MaasMachineStatus status = object.getStatus();
    if (status.addresses != null) {
      status.ready = host.ready() && !host.attribute("power").equals("off");
    }
    boolean ended = host.phase() == PartPhase.ABSENT && host.incarnation() > 0;
    if (ended) {
      status.machineState = "Released";
      status.failureReason = "UpdateError";
      status.failureMessage = host.message();
      conditions.isFalse(MaasConditions.DEPLOYED, "MachineNotFound", host.message());
    } else if (host.phase() == PartPhase.FAILED) {
      status.failureReason = status.addresses != null ? "UpdateError" : "CreateError";
      status.failureMessage = host.message();
      conditions.isFalse(
          MaasConditions.DEPLOYED,
          "MachineDeployFailed",
          host.message() + bootFailure.map(why -> "\n" + why).orElse(""));
    } else if (host.ready() && host.attribute("power").equals("off")) {
      conditions.isFalse(
          MaasConditions.DEPLOYED,
          "MachinePoweredOff",
          "Machine %s is powered off; the provider is asking MAAS to power it on"
              .formatted(host.id()));
    } else if (host.ready()) {
      conditions.isTrue(MaasConditions.DEPLOYED);
    } else {
      conditions.isFalse(
          MaasConditions.DEPLOYED,
          host.reason() == null ? "MachineDeploying" : host.reason(),
          host.message() != null
              ? host.message()
              : host.id() == null
                  ? "Waiting for MAAS to allocate a machine"
                  : "State of machine %s in MAAS: %s"
                      .formatted(host.id(), host.attribute("state")));
    }
  }

  private static void attached(
      MaasMachine object, MaasConditions conditions, HostContext<MaasCluster> context) {
    if (ClusterParts.ownEndpoint(
        context.cluster(), context.clusterName(), context.clusterParts())) {
      return;
    }
    String address = ClusterParts.address(object);
    boolean attached =
        !address.isEmpty()
            && context
                .clusterParts()
                .ready(PartKinds.KEY_DNS_NAME)
                .map(part -> List.of(part.attribute("addresses").split(",")).contains(address))
                .orElse(false);
    object.getStatus().dnsAttached = attached;
    if (attached) {
      conditions.isTrue(MaasConditions.DNS_ATTACHED);
    } else {
      conditions.isFalse(
          MaasConditions.DNS_ATTACHED,
          "DNSAttachPending",
          "The API server's DNS name does not point to this machine yet");
    }
  }

  @Override
  protected void reportRemoval(MaasMachine object, PartPlan plan, ClusterSnapshot snapshot) {
    MaasMachineStatus status = status(object);
    Optional<PartState> leaving =
        plan.parts()
            .part(PartKinds.KEY_MACHINE)
            .filter(part -> part.phase() == PartPhase.TERMINATING);
    Optional<PartState> erasing =
        leaving.filter(part -> Boolean.parseBoolean(part.attribute(PartKinds.ERASING)));
    leaving.ifPresent(
        _ -> status.machineState = erasing.isPresent() ? "Disk erasing" : "Releasing");
    MaasConditions conditions = new MaasConditions(status.conditions, object, snapshot.now());
    if (!plan.blockers().isEmpty()) {
      conditions.isFalse(MaasConditions.DEPLOYED, MaasConditions.DELETION_FAILED, plan.blockers());
    } else if (erasing.isPresent()) {
      reportErasure(conditions, erasing.get());
    } else {
      conditions.isFalse(MaasConditions.DEPLOYED, MaasConditions.DELETING, "");
    }
    status.conditions = conditions.summarize(MaasConditions.OF_MACHINES).list();
  }

  private static void reportErasure(MaasConditions conditions, PartState host) {
    String earlier = host.attribute(PartKinds.RELEASE_FAILURE);
    String progress =
        earlier.isEmpty() ? ", which can take hours" : " again, after the state " + earlier;
    conditions.isFalse(
        MaasConditions.DEPLOYED,
        earlier.isEmpty() ? MaasConditions.ERASING : MaasConditions.DELETION_FAILED,
        ("MAAS is erasing the disks of machine %s%s. If its log in MAAS shows that the machine is"
                + " defective, mark it broken to finish the deletion")
            .formatted(host.id(), progress));
  }

  private static MaasMachineStatus status(MaasMachine object) {
    if (object.getStatus() == null) {
      object.setStatus(new MaasMachineStatus());
      object.getStatus().ready = false;
    }
    return object.getStatus();
  }
}
