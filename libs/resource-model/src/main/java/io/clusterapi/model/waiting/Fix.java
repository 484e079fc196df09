package io.clusterapi.model.waiting;

/**
 * Every step with the effect {@link Effect#Fix}. Scripts read these names. A simulated scenario
 * must follow each of them, or {@code FixCoverageTest} fails.
 */
public enum Fix {
  // the cluster and its objects
  ResumeBySpec("To resume it"),
  ResumeByAnnotation("To resume it"),
  CancelDeletion("To cancel the deletion"),
  ShortenField("Shorten the field named in the message"),
  RevertField("Set the field named in the message back to its running value"),
  CorrectTopology("Correct the variable, the patch or the extension named in the message"),
  ReferenceServedKind("Run that provider, or reference another kind"),
  ReferenceExistingObject("Create that object, or reference another"),
  InstallCniPlugin("If the cluster has no CNI plugin, install one, such as Calico or Cilium"),

  // requests that a cloud cannot fulfill
  ChooseOtherCapacity("Wait for capacity, or choose another machine type, failure domain or pool"),
  CorrectTemplate("Copy the machine template, correct the copy, and reference the copy"),
  CorrectField("Correct the field named in the message"),
  CorrectVariable("Correct the variable that sets the field, or else the ClusterClass's template"),
  ChooseImage("Choose an image for %s. If a machine template names it, reference a corrected copy"),
  CorrectRenewal("Correct the machine template, and keep the Kubernetes version"),

  // versions
  RestoreVersion("Set the newer version again"),
  LowerVersion("Upgrade the control plane, or lower this version"),
  RaiseVersion("Upgrade these workers to %s"),
  EndDeferral("Remove the annotation defer-upgrade or hold-upgrade-sequence from the workers"),

  // rotations, and orders from a file
  ContinueRotation("Fetch the cluster's kubeconfigs again, then continue"),
  DiscardOrder("To discard it"),
  ReleaseOrder("To let it run"),

  // windows and policies
  EndFreeze("%s end the freeze for all Clusters that it selects"),
  AddWindow("%s add a window for all Clusters that it selects"),
  Approve("To approve all changes that wait in this stage"),
  ApproveLater("Approve the change once it is pending"),
  ReleaseEarly("To release it ahead of the earlier stages"),
  ResumePolicy("To resume the rollout"),
  IncludeCluster("To include the Cluster again"),
  SkipCluster("Fix the cause. To continue without this Cluster"),
  SkipFailedCluster("To continue without it"),
  CorrectPolicy("Correct the policy, or the labels of its Clusters"),
  CorrectGates("Correct spec.gates"),
  WaiveFindings("To accept all findings");

  private final String advice;

  Fix(String advice) {
    this.advice = advice;
  }

  String advice(Object... values) {
    return advice.formatted(values);
  }
}
