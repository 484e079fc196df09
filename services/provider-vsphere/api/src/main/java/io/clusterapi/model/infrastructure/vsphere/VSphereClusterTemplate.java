package io.clusterapi.model.infrastructure.vsphere;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Template from which VSphereClusters are made. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("VSphereClusterTemplate")
@Plural("vsphereclustertemplates")
@Singular("vsphereclustertemplate")
@Categories(Groups.CATEGORY)
public class VSphereClusterTemplate extends CustomResource<VSphereClusterTemplateSpec, Void>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected VSphereClusterTemplateSpec initSpec() {
    return null;
  }

  @Override
  protected Void initStatus() {
    return null;
  }
}
