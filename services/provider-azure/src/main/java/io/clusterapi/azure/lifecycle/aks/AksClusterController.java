package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.Declaration;
import io.clusterapi.azure.planning.aks.EmbeddedParts;
import io.clusterapi.azure.planning.aks.Hindrance;
import io.clusterapi.azure.planning.aks.References;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.managed.ManagedClusterController;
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

/**
 * Builds and removes the groups and networks of an AKS cluster. It is ready once the control plane
 * has its endpoint.
 */
public final class AksClusterController<C extends HasMetadata, P extends HasMetadata>
    extends ManagedClusterController<C, P> {
  private final AksFamily<C, P> family;
  private final AksAdapter<C> adapter;

  AksClusterController(AksFamily<C, P> family) {
    super(family.kind());
    this.family = family;
    this.adapter = family.cluster();
  }

  @Override
  public Class<C> type() {
    return adapter.type();
  }

  @Override
  protected String finalizer() {
    return adapter.finalizer();
  }

  @Override
  protected Class<? extends HasMetadata> machineType() {
    return AzureMachine.class;
  }

  /** The control plane lives in the group, and its pools in the subnets. */
  @Override
  protected List<Class<? extends HasMetadata>> poolTypes() {
    return List.of(family.plane().type());
  }

  @Override
  protected Account account(C object, ClusterSnapshot snapshot) {
    return AksFamily.account(adapter, object, snapshot);
  }

  @Override
  protected Optional<Refusal> refusal(C object, Parts parts, ClusterSnapshot snapshot) {
    return super.refusal(object, parts, snapshot).or(() -> adapter.refusal(object, snapshot));
  }

  @Override
  protected Optional<String> denial(C object, Parts parts, ClusterSnapshot snapshot) {
    return adapter.denial(object, snapshot);
  }

  @Override
  protected DesiredParts desired(
      C object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    return embedded(AksFamily.declare(adapter, object, parts, snapshot), snapshot).desired();
  }

  @Override
  protected Parts withoutKept(C object, Parts parts, ClusterSnapshot snapshot) {
    return references(AksFamily.declare(adapter, object, parts, snapshot), snapshot).withoutKept();
  }

  private References references(Declaration own, ClusterSnapshot snapshot) {
    return new References(
        own,
        family
            .findPlane(snapshot)
            .map(plane -> AksFamily.declare(family.plane(), plane, snapshot)));
  }

  private EmbeddedParts embedded(Declaration own, ClusterSnapshot snapshot) {
    return new EmbeddedParts(own, references(own, snapshot), snapshot.cluster(), Optional.empty());
  }

  @Override
  protected void reportWith(
      C object, Optional<P> readyPlane, PartPlan plan, ClusterSnapshot snapshot) {
    Declaration own = AksFamily.declare(adapter, object, plan.parts(), snapshot);
    EmbeddedParts embedded = embedded(own, snapshot);
    List<Hindrance> hindrances = new ArrayList<>(embedded.hindrances());
    Optional<AksFindings.Endpoint> endpoint =
        readyPlane
            .map(ManagedKind::endpoint)
            .map(found -> new AksFindings.Endpoint(found.getHost(), found.getPort()));
    boolean wasReady = InfraContract.isClusterProvisioned(object);
    if (endpoint.isEmpty() && !wasReady) {
      hindrances.add(Hindrance.waiting("waiting for the endpoint of the control plane"));
    }
    adapter.report(
        object,
        new AksFindings(
            wasReady || hindrances.isEmpty(),
            endpoint,
            Optional.empty(),
            Optional.empty(),
            AksFindings.resourcesOf(own, embedded)),
        snapshot.now());
    AksConditions<C> conditions = new AksConditions<>(adapter, object, snapshot.now());
    conditions.set(V1Beta1Conditions.READY, hindrances);
    conditions.setTolerated(embedded.tolerated());
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.of(V1Beta1Conditions.READY);
  }

  @Override
  protected void reportRefusal(C object, Refusal refusal, ClusterSnapshot snapshot) {
    new AksConditions<>(adapter, object, snapshot.now()).setRefused(refusal);
  }

  @Override
  protected void reportRemoval(C object, String waitingFor, ClusterSnapshot snapshot) {
    new AksConditions<>(adapter, object, snapshot.now())
        .setDeleting(
            family
                .findPlane(snapshot)
                .map(plane ->
                    "Waiting for the deletion of %s %s"
                        .formatted(plane.getKind(), plane.getMetadata().getName()))
                .orElse(waitingFor));
  }

  @Override
  protected boolean isMain(PartState part) {
    return !part.kind().equals(AksParams.partKind(ArmType.GROUP));
  }
}
