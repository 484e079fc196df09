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

/** States what must hold for objects inside the selected Clusters before a Machine is replaced. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("WorkloadCheck")
@Plural("workloadchecks")
@Singular("workloadcheck")
@Categories(Groups.CATEGORY)
public class WorkloadCheck extends CustomResource<WorkloadCheckSpec, WorkloadCheckStatus>
    implements Namespaced {
  @Override
  protected WorkloadCheckSpec initSpec() {
    return null;
  }

  @Override
  protected WorkloadCheckStatus initStatus() {
    return null;
  }
}
