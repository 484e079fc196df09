package io.clusterapi.model.core;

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

/** Workers that a cloud starts as one group. Each instance of the group is a Machine. */
@Group(Groups.CLUSTER)
@Version(Groups.V1BETA2)
@Kind("MachinePool")
@Plural("machinepools")
@Singular("machinepool")
@ShortNames("mp")
@Categories(Groups.CATEGORY)
public class MachinePool extends CustomResource<MachinePoolSpec, MachinePoolStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected MachinePoolSpec initSpec() {
    return null;
  }

  @Override
  protected MachinePoolStatus initStatus() {
    return null;
  }
}
