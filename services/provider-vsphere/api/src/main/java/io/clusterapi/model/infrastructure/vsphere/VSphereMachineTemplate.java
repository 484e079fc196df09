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

/** Template from which VSphereMachines are made. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("VSphereMachineTemplate")
@Plural("vspheremachinetemplates")
@Singular("vspheremachinetemplate")
@Categories(Groups.CATEGORY)
public class VSphereMachineTemplate
    extends CustomResource<VSphereMachineTemplateSpec, VSphereMachineTemplateStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected VSphereMachineTemplateSpec initSpec() {
    return null;
  }

  @Override
  protected VSphereMachineTemplateStatus initStatus() {
    return null;
  }
}
