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

/** The pre-flight of one upgrade of a Cluster. It only reads the cluster and its cloud. */
@Group(Groups.OPERATIONS)
@Version(Groups.V1ALPHA1)
@Kind("UpgradeCheck")
@Plural("upgradechecks")
@Singular("upgradecheck")
@Categories(Groups.CATEGORY)
public class UpgradeCheck extends CustomResource<UpgradeCheckSpec, UpgradeCheckStatus>
    implements Namespaced {
  @Override
  protected UpgradeCheckSpec initSpec() {
    return null;
  }

  @Override
  protected UpgradeCheckStatus initStatus() {
    return null;
  }
}
