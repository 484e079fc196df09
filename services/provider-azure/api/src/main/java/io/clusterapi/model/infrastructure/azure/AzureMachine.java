package io.clusterapi.model.infrastructure.azure;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** One virtual machine on Azure. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA1)
@Kind("AzureMachine")
@Plural("azuremachines")
@Singular("azuremachine")
@Categories(Groups.CATEGORY)
public class AzureMachine extends CustomResource<AzureMachineSpec, AzureMachineStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AzureMachineSpec initSpec() {
    return null;
  }

  @Override
  protected AzureMachineStatus initStatus() {
    return null;
  }
}
