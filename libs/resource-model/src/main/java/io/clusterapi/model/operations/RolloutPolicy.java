package io.clusterapi.model.operations;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Holds back changes that replace Machines, and permits them stage by stage. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("RolloutPolicy")
@Plural("rolloutpolicies")
@Singular("rolloutpolicy")
@Categories(Groups.CATEGORY)
public class RolloutPolicy extends CustomResource<RolloutPolicySpec, RolloutPolicyStatus>
    implements Namespaced {
  @Override
  protected RolloutPolicySpec initSpec() {
    return null;
  }

  @Override
  protected RolloutPolicyStatus initStatus() {
    return null;
  }
}
