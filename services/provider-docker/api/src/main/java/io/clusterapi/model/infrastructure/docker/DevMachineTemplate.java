package io.clusterapi.model.infrastructure.docker;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Template from which DevMachines are made. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("DevMachineTemplate")
@Plural("devmachinetemplates")
@Singular("devmachinetemplate")
@Categories(Groups.CATEGORY)
public class DevMachineTemplate
    extends CustomResource<DevMachineTemplateSpec, DevMachineTemplateStatus> implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected DevMachineTemplateSpec initSpec() {
    return null;
  }

  @Override
  protected DevMachineTemplateStatus initStatus() {
    return null;
  }
}
