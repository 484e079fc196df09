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

/** Deletes a Cluster after a grace period. Deleting the request calls the deletion off. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("DeletionRequest")
@Plural("deletionrequests")
@Singular("deletionrequest")
@Categories(Groups.CATEGORY)
public class DeletionRequest extends CustomResource<DeletionRequestSpec, DeletionRequestStatus>
    implements Namespaced {
  @Override
  protected DeletionRequestSpec initSpec() {
    return null;
  }

  @Override
  protected DeletionRequestStatus initStatus() {
    return null;
  }
}
