package io.clusterapi.cluster.planning.addon;

import io.clusterapi.planning.Reason;

/** The reasons in the conditions and events of charts and releases. */
public enum AddonReason implements Reason {
  Ready,
  NoClusters,
  HelmReleaseProxySpecsUpdating,
  PreparingToHelmInstall,
  HelmReleasePending,
  HelmReleaseNotReady,
  HelmReleaseDeleted,
  RolloutHeld,
  UninstallHeld,
  ChartProxyMissing,
  ReleaseConflict,
  ValueParsingFailed,
  GetCredentialsFailed,
  GetKubeconfigFailed,
  RepositoryNotAllowed,
  ChartUnavailable,
  ChartRefused,
  HelmLimitExceeded,
  HelmInstallOrUpgradeFailed,
  HelmReleaseDeletionFailed
}
