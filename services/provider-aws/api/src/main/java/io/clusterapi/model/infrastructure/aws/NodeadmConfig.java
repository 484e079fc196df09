package io.clusterapi.model.infrastructure.aws;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Bootstrap configuration of EKS nodes with Amazon Linux 2023. */
@Group(Groups.BOOTSTRAP)
@Version(Groups.V1BETA2)
@Kind("NodeadmConfig")
@Plural("nodeadmconfigs")
@Singular("nodeadmconfig")
@Categories(Groups.CATEGORY)
public class NodeadmConfig extends CustomResource<NodeadmConfigSpec, NodeadmConfigStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected NodeadmConfigSpec initSpec() {
    return null;
  }

  @Override
  protected NodeadmConfigStatus initStatus() {
    return null;
  }
}
