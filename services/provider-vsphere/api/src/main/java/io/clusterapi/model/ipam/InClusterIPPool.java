package io.clusterapi.model.ipam;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Addresses for the claims of one namespace. */
@Group(Groups.IPAM)
@Version(Groups.V1ALPHA2)
@Kind("InClusterIPPool")
@Plural("inclusterippools")
@Singular("inclusterippool")
@Categories(Groups.CATEGORY)
public class InClusterIPPool extends CustomResource<IPPoolSpec, IPPoolStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected IPPoolSpec initSpec() {
    return null;
  }

  @Override
  protected IPPoolStatus initStatus() {
    return null;
  }
}
