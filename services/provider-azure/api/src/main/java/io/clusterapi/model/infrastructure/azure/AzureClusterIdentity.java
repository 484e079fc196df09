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

/** Credentials for Azure that clusters refer to. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA1)
@Kind("AzureClusterIdentity")
@Plural("azureclusteridentities")
@Singular("azureclusteridentity")
@Categories(Groups.CATEGORY)
public class AzureClusterIdentity
    extends CustomResource<AzureClusterIdentitySpec, AzureClusterIdentityStatus>
    implements Namespaced {
  /**
   * With the value {@code true}, an empty {@code allowedNamespaces} admits new clusters of all
   * namespaces. Up to release 0.5 it admitted only those of the identity's own.
   */
  public static final String ALL_NAMESPACES = "azure.clusterapi.io/all-namespaces";

  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected AzureClusterIdentitySpec initSpec() {
    return null;
  }

  @Override
  protected AzureClusterIdentityStatus initStatus() {
    return null;
  }
}
