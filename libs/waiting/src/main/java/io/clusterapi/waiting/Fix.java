package io.clusterapi.waiting;

/**
 * Every step with the effect {@link Effect#Fix}. Scripts read these names. A simulated scenario
 * must follow each of them, or {@code FixCoverageTest} fails.
 */
public enum Fix {
  // the cluster and its objects
  ResumeBySpec("To resume it"),
  ResumeByAnnotation("To resume it"),
  CancelDeletion("To cancel the deletion"),
  ShortenField("Shorten the field that is reported as too long"),
  RevertField("Set the edited field back to the value that the cluster is still using"),
  CorrectTopology(
      "Correct the topology variable, ClusterClass patch or runtime extension that causes the error"),
  ReferenceServedKind(
      "Run the provider that implements the referenced kind, or reference another kind"),
  ReferenceExistingObject("Create the missing object, or reference an existing one"),
  InstallCniPlugin("If the cluster has no CNI plugin, install one, such as Calico or Cilium"),

  // requests that a cloud cannot fulfill
  ChooseOtherCapacity("Wait for capacity, or choose another machine type, failure domain or pool"),
  CorrectTemplate("Copy the machine template, correct the copy, and reference the copy"),
  CorrectField("Correct the field that the provider rejects"),
  CorrectVariable(
      "Correct the topology variable that sets the rejected field."
          + " If no variable sets that field, correct the ClusterClass's template"),
  ChooseImage(
      "Choose an image for %s. If a machine template specifies the image, reference a"
          + " corrected copy of the template"),
  CorrectRenewal("Correct the machine template, without changing the Kubernetes version"),

  // versions
  RestoreVersion("Set the Kubernetes version back to the newer version that you had before"),
  LowerVersion("Upgrade the control plane, or lower the version of these workers"),
  RaiseVersion("Upgrade these workers to %s"),
  EndDeferral("Remove the annotation defer-upgrade or hold-upgrade-sequence from the workers"),

  // rotations, and orders from a file
  ContinueRotation("Fetch the cluster's kubeconfigs again, then continue the rotation"),
  DiscardOrder("To discard it"),
  ReleaseOrder("To let it run"),

  // windows and policies
  EndFreeze("%s end the freeze for all Clusters that it selects"),
  AddWindow("%s add a window for all Clusters that it selects"),
  Approve("To approve all changes that wait in this stage"),
  ApproveLater("This change will need approval. Once it is waiting for approval, approve it"),
  ReleaseEarly("To start this change without waiting for the earlier stages"),
  ResumePolicy("To resume the rollout"),
  IncludeCluster("To include the Cluster again"),
  SkipCluster("Fix the cause. To continue the rollout without this Cluster"),
  SkipFailedCluster("To continue the rollout without the Cluster that stopped it"),
  CorrectPolicy("Correct the RolloutPolicy, or the labels of the Clusters that it should select"),
  CorrectGates("Correct spec.gates"),
  WaiveFindings("To proceed despite all findings");

  private final String advice;

  Fix(String advice) {
    this.advice = advice;
  }

  String advice(Object... values) {
    return advice.formatted(values);
  }
}
