package io.clusterapi.maas.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.maas.planning.ClusterParts;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.core.FailureDomain;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasClusterSpec;
import io.clusterapi.model.infrastructure.maas.MaasClusterStatus;
import io.clusterapi.model.infrastructure.maas.MaasMachine;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates and deletes the DNS name of a cluster's API server, and keeps its addresses up to date.
 */
public final class MaasClusterController extends InfraClusterController<MaasCluster> {
  private static final Index<MaasMachine, Boolean> CONTROL_PLANE =
      Index.of(MaasMachine.class, host -> Marks.label(host, Marks.CONTROL_PLANE).isPresent());

  public static final String FINALIZER = "maascluster.infrastructure.cluster.x-k8s.io";

  /** The provider calls one MAAS as one user. */
  public static final Account ACCOUNT = new Account("maas", "default");

  @Override
  public Class<MaasCluster> type() {
    return MaasCluster.class;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return MaasMachine.class;
  }

  @Override
  protected Account account(MaasCluster object, ClusterSnapshot snapshot) {
    return ACCOUNT;
  }

  /** The name's addresses are those of the machines. */
  @Override
  public boolean isAffectedBy(MaasCluster object, Object change) {
    return change instanceof MaasMachine || super.isAffectedBy(object, change);
  }

  @Override
  protected Optional<Refusal> refusal(MaasCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object);
  }

  @Override
  protected DesiredParts desired(
      MaasCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return new ClusterParts(
            object, cluster.getMeta().getName(), snapshot.find(CONTROL_PLANE, true), parts)
        .desired();
  }

  @Override
  protected void report(
      MaasCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    MaasClusterStatus status = status(object);
    String name = cluster.getMeta().getName();
    boolean own = ClusterParts.ownEndpoint(object, name, plan.parts());
    boolean named =
        own
            || plan.parts()
                .part(PartKinds.KEY_DNS_NAME)
                .map(part -> part.id() != null)
                .orElse(false);
    if (named && !Boolean.TRUE.equals(status.ready)) {
      provisioned(object, own ? null : ClusterParts.name(object, name, plan.parts()), cluster);
    }
    status.failureDomains = failureDomains(object);
    MaasConditions conditions = new MaasConditions(status.conditions, object, snapshot.now());
    if (named && plan.problems().isEmpty()) {
      conditions.isTrue(MaasConditions.LOAD_BALANCER, own ? "" : leadsTo(plan));
    } else {
      boolean waits = plan.problems().isEmpty();
      conditions.isFalse(
          MaasConditions.LOAD_BALANCER,
          waits ? "WaitForDNSName" : "LoadBalancerFailed",
          waits ? "Waiting for MAAS to create the API server's DNS name" : problem(plan));
    }
    boolean answers =
        snapshot
            .view(ClusterObserved.class)
            .filter(seen -> seen.getMeta().getUid().equals(cluster.getMeta().getUid()))
            .map(ClusterObserved::getControlPlaneInitialized)
            .orElse(false);
    if (answers) {
      conditions.isTrue(MaasConditions.API_SERVER);
    } else {
      conditions.isUnknown(
          MaasConditions.API_SERVER,
          "APIServerNotReady",
          "Waiting for the API server on the first control plane machine to respond");
    }
    status.conditions = conditions.summarize(MaasConditions.OF_CLUSTERS).list();
  }

  private static void provisioned(MaasCluster object, String name, ClusterDesired cluster) {
    MaasClusterStatus status = object.getStatus();
    MaasClusterSpec spec = object.getSpec();
    if (name != null) {
      status.network = new MaasClusterStatus.Network();
      status.network.dnsName = name;
      if (spec.controlPlaneEndpoint == null) {
        spec.controlPlaneEndpoint = new MaasClusterSpec.ControlPlaneEndpoint();
      }
      MaasClusterSpec.ControlPlaneEndpoint endpoint = spec.controlPlaneEndpoint;
      endpoint.host = name;
      if (endpoint.port == null || endpoint.port == 0) {
        endpoint.port =
            Objects.requireNonNullElse(cluster.getApiServerPort(), InfraContract.DEFAULT_PORT);
      }
    }
    status.ready = true;
    status.initialization = new MaasClusterStatus.Initialization();
    status.initialization.provisioned = true;
  }

  // This message also changes the object, by which the machines learn that the name points to them.
  private static String leadsTo(PartPlan plan) {
    String addresses =
        plan.parts()
            .ready(PartKinds.KEY_DNS_NAME)
            .map(part -> part.attribute("addresses"))
            .orElse("");
    return addresses.isEmpty()
        ? "The API server's DNS name points to no machine yet"
        : "The API server's DNS name points to " + addresses.replace(",", ", ");
  }

  private static String problem(PartPlan plan) {
    return String.join("; ", plan.problems().stream().map(part -> part.message()).toList());
  }

  private static List<FailureDomain> failureDomains(MaasCluster object) {
    List<String> zones = object.getSpec().failureDomains;
    if (zones == null || zones.isEmpty()) {
      return null;
    }
    List<FailureDomain> domains = new ArrayList<>();
    // Upstream's templates name the user's zone and "default", which may be the same.
    for (String zone : new LinkedHashSet<>(zones)) {
      FailureDomain domain = new FailureDomain();
      domain.name = zone;
      domain.controlPlane = true;
      domains.add(domain);
    }
    return domains;
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(MaasConditions.LOAD_BALANCER);
  }

  @Override
  protected void reportRefusal(MaasCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    MaasClusterStatus status = status(object);
    status.conditions =
        new MaasConditions(status.conditions, object, snapshot.now())
            .isFalse(refusal.condition(), refusal.reason(), refusal.message())
            .summarize(MaasConditions.OF_CLUSTERS)
            .list();
  }

  @Override
  protected void reportRemoval(MaasCluster object, String waitingFor, ClusterSnapshot snapshot) {
    reportDeletion(object, waitingFor, waitingFor.isEmpty(), snapshot);
  }

  @Override
  protected void reportAwaitedMachines(
      MaasCluster object, String message, ClusterSnapshot snapshot) {
    reportDeletion(object, message, true, snapshot);
  }

  private void reportDeletion(
      MaasCluster object, String waitingFor, boolean plain, ClusterSnapshot snapshot) {
    MaasClusterStatus status = status(object);
    status.conditions =
        new MaasConditions(status.conditions, object, snapshot.now())
            .isFalse(
                MaasConditions.READY,
                plain ? MaasConditions.DELETING : MaasConditions.DELETION_FAILED,
                waitingFor)
            .list();
  }

  private static MaasClusterStatus status(MaasCluster object) {
    if (object.getStatus() == null) {
      object.setStatus(new MaasClusterStatus());
      object.getStatus().ready = false;
    }
    return object.getStatus();
  }
}
