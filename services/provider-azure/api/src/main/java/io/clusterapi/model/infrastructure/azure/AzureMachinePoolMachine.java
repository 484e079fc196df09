package io.clusterapi.model.infrastructure.azure;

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

/**
 * Shows one instance of a scale set. The provider writes it; the instance's Machine controls it.
 */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA1)
@Kind("AzureMachinePoolMachine")
@Plural("azuremachinepoolmachines")
@Singular("azuremachinepoolmachine")
@ShortNames("ampm")
@Categories(Groups.CATEGORY)
public class AzureMachinePoolMachine
    extends CustomResource<AzureMachinePoolMachineSpec, AzureMachinePoolMachineStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AzureMachinePoolMachineSpec initSpec() {
    return null;
  }

  @Override
  protected AzureMachinePoolMachineStatus initStatus() {
    return null;
  }
}
