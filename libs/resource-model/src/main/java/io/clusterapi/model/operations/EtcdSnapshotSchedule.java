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

/** Takes snapshots of the selected Clusters, and deletes old ones. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("EtcdSnapshotSchedule")
@Plural("etcdsnapshotschedules")
@Singular("etcdsnapshotschedule")
@Categories(Groups.CATEGORY)
public class EtcdSnapshotSchedule
    extends CustomResource<EtcdSnapshotScheduleSpec, EtcdSnapshotScheduleStatus>
    implements Namespaced {

  /** On a control plane: the names of the schedules that take its snapshots, with commas. */
  public static final String IN_FORCE = Groups.OPERATIONS + "/snapshot-schedules";

  @Override
  protected EtcdSnapshotScheduleSpec initSpec() {
    return null;
  }

  @Override
  protected EtcdSnapshotScheduleStatus initStatus() {
    return null;
  }
}
