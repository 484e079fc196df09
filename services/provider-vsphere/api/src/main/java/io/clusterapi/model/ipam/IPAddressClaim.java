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

/** Asks a pool for one address. */
@Group(Groups.IPAM)
@Version(Groups.V1BETA2)
@Kind("IPAddressClaim")
@Plural("ipaddressclaims")
@Singular("ipaddressclaim")
@Categories(Groups.CATEGORY)
public class IPAddressClaim extends CustomResource<IPAddressClaimSpec, IPAddressClaimStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected IPAddressClaimSpec initSpec() {
    return null;
  }

  @Override
  protected IPAddressClaimStatus initStatus() {
    return null;
  }
}
