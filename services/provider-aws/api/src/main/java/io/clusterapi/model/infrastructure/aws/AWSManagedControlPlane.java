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

/** An EKS cluster with its network. */
@Group(Groups.CONTROL_PLANE)
@Version(Groups.V1BETA2)
@Kind("AWSManagedControlPlane")
@Plural("awsmanagedcontrolplanes")
@Singular("awsmanagedcontrolplane")
@ShortNames("awsmcp")
@Categories(Groups.CATEGORY)
public class AWSManagedControlPlane
    extends CustomResource<AWSManagedControlPlaneSpec, AWSManagedControlPlaneStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AWSManagedControlPlaneSpec initSpec() {
    return null;
  }

  @Override
  protected AWSManagedControlPlaneStatus initStatus() {
    return null;
  }
}
