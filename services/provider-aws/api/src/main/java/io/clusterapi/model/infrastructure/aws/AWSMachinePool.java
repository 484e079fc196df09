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

/** The Auto Scaling group of a MachinePool. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("AWSMachinePool")
@Plural("awsmachinepools")
@Singular("awsmachinepool")
@ShortNames("awsmp")
@Categories(Groups.CATEGORY)
public class AWSMachinePool extends CustomResource<AWSMachinePoolSpec, AWSMachinePoolStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AWSMachinePoolSpec initSpec() {
    return null;
  }

  @Override
  protected AWSMachinePoolStatus initStatus() {
    return null;
  }
}
