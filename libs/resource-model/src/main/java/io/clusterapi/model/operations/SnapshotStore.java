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

/** A bucket or folder for the encrypted etcd snapshots of a namespace. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("SnapshotStore")
@Plural("snapshotstores")
@Singular("snapshotstore")
@Categories(Groups.CATEGORY)
public class SnapshotStore extends CustomResource<SnapshotStoreSpec, SnapshotStoreStatus>
    implements Namespaced {
  @Override
  protected SnapshotStoreSpec initSpec() {
    return null;
  }

  @Override
  protected SnapshotStoreStatus initStatus() {
    return null;
  }
}
