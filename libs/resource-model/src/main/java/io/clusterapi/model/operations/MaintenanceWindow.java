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

/** Limits the times at which the selected Clusters begin to replace a Machine. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("MaintenanceWindow")
@Plural("maintenancewindows")
@Singular("maintenancewindow")
@Categories(Groups.CATEGORY)
public class MaintenanceWindow
    extends CustomResource<MaintenanceWindowSpec, MaintenanceWindowStatus> implements Namespaced {
  @Override
  protected MaintenanceWindowSpec initSpec() {
    return null;
  }

  @Override
  protected MaintenanceWindowStatus initStatus() {
    return null;
  }
}
