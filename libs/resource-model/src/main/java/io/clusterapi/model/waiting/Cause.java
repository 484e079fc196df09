package io.clusterapi.model.waiting;

import static io.clusterapi.model.waiting.Need.Release;
import static io.clusterapi.model.waiting.Need.Repair;
import static io.clusterapi.model.waiting.Need.Retry;
import static io.clusterapi.model.waiting.Need.Time;

/**
 * Everything that a cluster can wait for. Scripts read these names. Each needs a case in
 * clusterctl's {@code waits.yaml}, or the build fails.
 */
public enum Cause {
  None(Need.Nothing),

  // the whole cluster
  Paused(Release),
  Deleting(Time),
  Restoring(Time),
  RestoreStalled(Repair),
  ControlPlaneLost(Repair),
  ApiServerSilent(Retry),
  CertificatesUnusable(Retry),
  CertificatesExpired(Repair),
  ClassNotReady(Retry),
  TopologyFailed(Repair),
  ExtensionHook(Release),
  KindNotServed(Retry),
  ObjectMissing(Retry),
  PlanningFails(Retry),
  Unavailable(Time),

  // clouds
  CloudAtWork(Time),
  CloudCallFails(Retry),
  CredentialsRefused(Repair),
  CloudAccountMismatch(Repair),
  QuotaExceeded(Repair),
  NoCapacity(Repair),
  RequestRefused(Repair),
  ProviderFault(Repair),

  // Machines
  BootstrapDataPending(Time),
  HostPending(Time),
  NodePending(Time),
  NodeNotReady(Time),
  NetworkPluginMissing(Repair),
  BootstrapFailed(Repair),
  ImageMismatch(Repair),
  HostStopped(Repair),
  HostGone(Repair),
  NodeLost(Repair),
  Unhealthy(Repair),
  RepairBlocked(Repair),
  DeletionHook(Release),
  SuccessorPending(Time),
  Draining(Time),
  VolumesAttached(Time),
  MachineDeleting(Time),

  // control planes, MachineDeployments and MachinePools
  Replacing(Time),
  Scaling(Time),
  ScalingBlocked(Retry),
  AdoptionRefused(Repair),
  AddOnsFail(Retry),
  ObjectPaused(Release),
  ReplacedByHand(Release),
  UpgradeDeferred(Release),
  Downgrade(Repair),
  SnapshotBeforeUpgrade(Time),

  // rotations, and orders from a file
  Rotating(Time),
  RotationStalled(Repair),
  RotationAtRest(Release),
  OrderHeld(Release),

  // windows and policies
  Freeze(Release),
  WindowClosed(Release),
  Approval(Release),
  Turn(Release),
  Skipped(Release),
  PolicyPaused(Release),
  PolicyUnclear(Repair),
  RolloutStopped(Repair),
  PreflightRunning(Time),
  PreflightFailed(Repair),
  GateClosed(Release),
  GateUnknown(Repair);

  private final Need need;

  Cause(Need need) {
    this.need = need;
  }

  public Need need() {
    return need;
  }

  /** Whether any condition of a provider's object can report this cause. */
  public boolean isFailureOfProvider() {
    return switch (this) {
      case KindNotServed,
          ObjectMissing,
          PlanningFails,
          CloudCallFails,
          CredentialsRefused,
          CloudAccountMismatch,
          QuotaExceeded,
          NoCapacity,
          RequestRefused,
          ProviderFault,
          BootstrapFailed,
          HostStopped,
          HostGone ->
          true;
      default -> false;
    };
  }
}
