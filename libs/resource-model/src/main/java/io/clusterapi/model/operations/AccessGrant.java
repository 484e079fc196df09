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

/** A short-lived client certificate for one user and one Cluster. It goes when that ends. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("AccessGrant")
@Plural("accessgrants")
@Singular("accessgrant")
@Categories(Groups.CATEGORY)
public class AccessGrant extends CustomResource<AccessGrantSpec, AccessGrantStatus>
    implements Namespaced {

  /** A user who may assume a role of this resource, by its name, may take that role. */
  public static final String ROLES = "accessroles";

  public static final String ASSUME = "assume";

  @Override
  protected AccessGrantSpec initSpec() {
    return null;
  }

  @Override
  protected AccessGrantStatus initStatus() {
    return null;
  }
}
