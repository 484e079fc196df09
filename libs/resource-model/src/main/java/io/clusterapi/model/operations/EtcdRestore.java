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

/** Replaces a Cluster's control plane with one that starts from a snapshot. It runs once. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("EtcdRestore")
@Plural("etcdrestores")
@Singular("etcdrestore")
@Categories(Groups.CATEGORY)
public class EtcdRestore extends CustomResource<EtcdRestoreSpec, EtcdRestoreStatus>
    implements Namespaced {
  /**
   * A control plane has this annotation, with the restore's name, while its Machines are replaced.
   */
  public static final String IN_PROGRESS = "operations.clusterapi.io/restore-in-progress";

  /**
   * A restored control plane has this annotation, with the number of its finished restores. A
   * service that remembers facts about the workload cluster renews them when the number changes.
   */
  public static final String COUNT = "operations.clusterapi.io/restores";

  /** On a control plane: when the snapshot of its last restore was taken. */
  public static final String SNAPSHOT_TIME = "operations.clusterapi.io/restored-to";

  /**
   * A control plane has this annotation while an unfinished restore names an older version. A
   * change to that version is an undo, and needs no permit.
   */
  public static final String VERSION = "operations.clusterapi.io/restore-version";

  @Override
  protected EtcdRestoreSpec initSpec() {
    return null;
  }

  @Override
  protected EtcdRestoreStatus initStatus() {
    return null;
  }
}
