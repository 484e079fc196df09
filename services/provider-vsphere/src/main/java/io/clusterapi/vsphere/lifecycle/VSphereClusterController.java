package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterStatus;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachine;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.lifecycle.InfraClusterController;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a cluster's vCenter can be used. The cluster itself needs no objects there. */
public final class VSphereClusterController extends InfraClusterController<VSphereCluster> {
  public static final String FINALIZER = "vspherecluster.infrastructure.cluster.x-k8s.io";

  @Override
  public Class<VSphereCluster> type() {
    return VSphereCluster.class;
  }

  @Override
  protected String finalizer() {
    return FINALIZER;
  }

  @Override
  protected Class<VSphereMachine> machineType() {
    return VSphereMachine.class;
  }

  @Override
  protected Account account(VSphereCluster object, ClusterSnapshot snapshot) {
    return Identities.account(object, snapshot).account();
  }

  @Override
  protected Optional<Refusal> refusal(
      VSphereCluster object, Parts parts, ClusterSnapshot snapshot) {
    return Unsupported.in(object).or(() -> Identities.refusal(object, snapshot));
  }

  @Override
  protected DesiredParts desired(
      VSphereCluster object, ClusterDesired cluster, Parts parts, ClusterSnapshot snapshot) {
    List<PartSpec> all = new ArrayList<>();
    all.add(vcenter());
    Account account = account(object, snapshot);
    PartSpec login = newLogin(account);
    if (!parts.mayUse(account)
        || parts.part(login.key()).filter(part -> !part.ready()).isPresent()) {
      all.add(login);
    }
    all.addAll(new ChosenZones(object, snapshot).parts());
    return DesiredParts.all(all);
  }

  private static PartSpec vcenter() {
    return PartSpec.of(PartKinds.KEY_VCENTER, PartKinds.VCENTER, new Params.VCenter())
        .lookedUp()
        .watched();
  }

  /** Tries an edited account once, since nothing else calls vCenter for a settled cluster. */
  private static PartSpec newLogin(Account account) {
    String key = "login-" + ChildNames.suffix(8, account.scope(), account.identity());
    return PartSpec.of(key, PartKinds.VCENTER, new Params.VCenter()).lookedUp();
  }

  @Override
  protected void report(
      VSphereCluster object, ClusterDesired cluster, PartPlan plan, ClusterSnapshot snapshot) {
    VSphereClusterStatus status = status(object);
    VSphereConditions conditions = conditions(object, snapshot);
    Optional<PartState> vcenter =
        plan.parts()
            .part(newLogin(account(object, snapshot)).key())
            .filter(login -> login.message() != null)
            .or(() -> plan.parts().part(PartKinds.KEY_VCENTER));
    ChosenZones zones = new ChosenZones(object, snapshot);
    zones.report(conditions, plan.parts());
    status.failureDomains = zones.failureDomains(plan.parts());
    if (vcenter.map(PartState::ready).orElse(false)) {
      conditions.set(VSphereConditions.VCENTER, true, VSphereConditions.AVAILABLE, "");
      status.vCenterVersion = vcenter.get().attribute("version");
      if (object.getSpec().controlPlaneEndpoint.port == null) {
        object.getSpec().controlPlaneEndpoint.port = port(cluster);
      }
      // This places the control plane's first machine for good, so it waits for the answers about
      // all zones.
      if (zones.answered(plan.parts()) && !InfraContract.isClusterProvisioned(object)) {
        status.initialization = new VSphereClusterStatus.Initialization();
        status.initialization.provisioned = true;
      }
    } else {
      String message = vcenter.map(PartState::message).orElse(null);
      conditions.set(
          VSphereConditions.VCENTER,
          false,
          VSphereConditions.UNREACHABLE,
          message == null ? "Connecting to " + object.getSpec().server : message);
    }
    status.conditions =
        conditions.summarize(VSphereConditions.VCENTER, VSphereConditions.FAILURE_DOMAINS).list();
  }

  private static int port(ClusterDesired cluster) {
    return cluster.getApiServerPort() == null
        ? InfraContract.DEFAULT_PORT
        : cluster.getApiServerPort();
  }

  @Override
  protected Optional<String> resourcesCondition() {
    return Optional.empty();
  }

  @Override
  protected Optional<String> credentialsCondition() {
    return Optional.of(VSphereConditions.VCENTER);
  }

  @Override
  protected void reportRefusal(VSphereCluster object, Refusal refusal, ClusterSnapshot snapshot) {
    status(object).conditions =
        conditions(object, snapshot)
            .set(refusal.condition(), false, refusal.reason(), refusal.message())
            .summarize(refusal.condition())
            .list();
  }

  @Override
  protected void reportRemoval(VSphereCluster object, String waitingFor, ClusterSnapshot snapshot) {
    status(object).conditions =
        conditions(object, snapshot)
            .set(VSphereConditions.VCENTER, false, VSphereConditions.DELETING, waitingFor)
            .summarize(VSphereConditions.VCENTER)
            .list();
  }

  private static VSphereClusterStatus status(VSphereCluster object) {
    if (object.getStatus() == null) {
      object.setStatus(new VSphereClusterStatus());
    }
    return object.getStatus();
  }

  private static VSphereConditions conditions(VSphereCluster object, ClusterSnapshot snapshot) {
    return new VSphereConditions(
        status(object).conditions, object.getMetadata().getGeneration(), snapshot.now());
  }
}
