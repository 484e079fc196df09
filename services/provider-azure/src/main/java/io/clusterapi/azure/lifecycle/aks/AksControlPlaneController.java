package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.Volumes;
import io.clusterapi.azure.planning.aks.AksCluster;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.EmbeddedParts;
import io.clusterapi.azure.planning.aks.Hindrance;
import io.clusterapi.azure.planning.aks.KubeconfigParts;
import io.clusterapi.azure.planning.aks.ManagedClusterPart;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.provider.lifecycle.FailedCreation;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.managed.KubeconfigRenewal;
import io.clusterapi.provider.managed.ManagedControlPlaneController;
import io.clusterapi.provider.managed.ManagedKind;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds and removes an AKS cluster with its maintenance schedules and kubeconfigs. */
public final class AksControlPlaneController<P extends HasMetadata>
    extends ManagedControlPlaneController<P> {
  private static final int HTTPS = 443;

  private final AksFamily<?, P> family;
  private final AksPlaneAdapter<P> adapter;

  AksControlPlaneController(AksFamily<?, P> family) {
    super(family.kind());
    this.family = family;
    this.adapter = family.plane();
  }

  @Override
  protected String finalizer() {
    return adapter.finalizer();
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AzureMachine.class;
  }

  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(family.poolType());
  }

  @Override
  protected Account account(P plane, ClusterSnapshot snapshot) {
    return AksFamily.account(adapter, plane, snapshot);
  }

  @Override
  protected Optional<Refusal> refusal(P plane, Parts parts, ClusterSnapshot snapshot) {
    return adapter.refusal(plane, snapshot);
  }

  @Override
  protected Optional<String> denial(P plane, Parts parts, ClusterSnapshot snapshot) {
    return adapter.denial(plane, snapshot);
  }

  @Override
  protected Optional<String> runningVersion(Parts parts) {
    return AksCluster.runningVersion(parts);
  }

  /** AKS deletes the maintenance schedules with the cluster. */
  @Override
  protected Optional<String> whole(P plane, Parts parts) {
    return parts.part(AksParams.KEY_CLUSTER).map(PartState::key);
  }

  @Override
  protected DesiredParts desiredAt(
      String version, P plane, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    AksCluster aks = family.describe(plane, parts, snapshot);
    return new KubeconfigParts(aks, snapshot.cluster())
        .addTo(
            embedded(aks, version, cluster, snapshot).desired(),
            snapshot.namespace(),
            snapshot.now());
  }

  @Override
  protected Parts withoutKept(P plane, Parts parts, ClusterSnapshot snapshot) {
    return Volumes.addConsent(
        family.describe(plane, parts, snapshot).references().withoutKept(),
        AksParams.partKind(ArmType.MANAGED_CLUSTER),
        plane);
  }

  private EmbeddedParts embedded(
      AksCluster aks, String version, ClusterDesired cluster, ClusterSnapshot snapshot) {
    FirstPools pools = family.firstPools();
    FirstPools.Result first =
        aks.part().map(PartState::id).isPresent()
            ? new FirstPools.Result(List.of(), null)
            : pools.of(aks, snapshot);
    ManagedClusterPart managed =
        new ManagedClusterPart(
            aks,
            cluster,
            version,
            first.profiles(),
            first.waitsFor(),
            next -> pools.findLagging(next, snapshot),
            aks.declaration().parts().id(KubeconfigRenewal.KEY).isPresent());
    return new EmbeddedParts(
        aks.declaration(), aks.references(), snapshot.cluster(), Optional.of(managed));
  }

  @Override
  protected void reportParts(
      P plane, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    AksCluster aks = family.describe(plane, plan.parts(), snapshot);
    EmbeddedParts embedded = embedded(aks, adapter.version(plane), cluster, snapshot);
    List<Hindrance> hindrances = new ArrayList<>(embedded.hindrances());
    hindrances.replaceAll(found -> family.firstPools().withPoolNames(found, snapshot));
    hindrances.addAll(new KubeconfigParts(aks, snapshot.cluster()).hindrances());
    boolean serves = aks.id().isPresent() && plan.parts().ready(KubeconfigRenewal.KEY).isPresent();
    adapter.report(
        plane,
        new AksFindings(
            serves || InfraContract.isClusterProvisioned(plane),
            findFact(aks, AksParams.HOST).map(host -> new AksFindings.Endpoint(host, HTTPS)),
            aks.version().map(ManagedKind::normalize),
            findFact(aks, AksParams.ISSUER),
            AksFindings.resourcesOf(aks.declaration(), embedded)),
        snapshot.now());
    AksConditions<P> conditions = new AksConditions<>(adapter, plane, snapshot.now());
    conditions.set(V1Beta1Conditions.READY, hindrances);
    boolean stopped = findFact(aks, AksParams.STOPPED).filter("true"::equals).isPresent();
    conditions.set(AksConditions.AVAILABLE, serves && !stopped ? List.of() : hindrances);
    conditions.setUpdating(serves && aks.isBusy());
    conditions.setTolerated(embedded.tolerated());
  }

  private static Optional<String> findFact(AksCluster aks, String attribute) {
    return aks.id()
        .flatMap(_ -> aks.part())
        .map(part -> part.attribute(attribute))
        .filter(value -> !value.isEmpty());
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(V1Beta1Conditions.READY);
  }

  @Override
  protected void reportRefusal(P plane, Refusal refusal, ClusterSnapshot snapshot) {
    new AksConditions<>(adapter, plane, snapshot.now()).setRefused(refusal);
  }

  @Override
  protected void reportRemoval(P plane, String waitingFor, ClusterSnapshot snapshot) {
    new AksConditions<>(adapter, plane, snapshot.now()).setDeleting(waitingFor);
  }

  @Override
  public boolean isAffectedBy(P plane, Object change) {
    return change instanceof MachinePoolDesired
        || change instanceof PoolInstancesDesired
        || change instanceof PoolInstancesObserved
        || super.isAffectedBy(plane, change);
  }

  @Override
  protected boolean isMain(PartState part) {
    return part.key().equals(AksParams.KEY_CLUSTER);
  }

  @Override
  protected boolean followsFailure(ClusterSnapshot snapshot) {
    return snapshot.all(family.cluster().type()).stream().anyMatch(FailedCreation::isMarked);
  }
}
