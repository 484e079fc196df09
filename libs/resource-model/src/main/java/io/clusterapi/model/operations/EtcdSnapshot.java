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

/** One snapshot of a Cluster's etcd and keys. It outlives the Cluster. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("EtcdSnapshot")
@Plural("etcdsnapshots")
@Singular("etcdsnapshot")
@Categories(Groups.CATEGORY)
public class EtcdSnapshot extends CustomResource<EtcdSnapshotSpec, EtcdSnapshotStatus>
    implements Namespaced {
  /** The snapshot that a restore took before it began has this annotation, with that one's name. */
  public static final String BEFORE_RESTORE = Groups.OPERATIONS + "/before-restore";

  /** Marks a snapshot that was taken before an upgrade. The value begins with the new version. */
  public static final String BEFORE_UPGRADE = Groups.OPERATIONS + "/before-upgrade";

  /** The label that names the schedule that has taken a snapshot. */
  public static final String SCHEDULE = Groups.OPERATIONS + "/schedule";

  @Override
  protected EtcdSnapshotSpec initSpec() {
    return null;
  }

  @Override
  protected EtcdSnapshotStatus initStatus() {
    return null;
  }
}
