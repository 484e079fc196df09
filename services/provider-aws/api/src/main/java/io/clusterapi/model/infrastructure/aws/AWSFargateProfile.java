package io.clusterapi.model.infrastructure.aws;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Selects the Pods of an EKS cluster that run on Fargate. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("AWSFargateProfile")
@Plural("awsfargateprofiles")
@Singular("awsfargateprofile")
@ShortNames("awsfp")
@Categories(Groups.CATEGORY)
public class AWSFargateProfile
    extends CustomResource<AWSFargateProfileSpec, AWSFargateProfileStatus> implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AWSFargateProfileSpec initSpec() {
    return null;
  }

  @Override
  protected AWSFargateProfileStatus initStatus() {
    return null;
  }
}
