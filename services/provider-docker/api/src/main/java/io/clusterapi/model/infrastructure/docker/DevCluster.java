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

/** The network and the load balancer of one workload cluster in containers. */
@Group(Groups.INFRASTRUCTURE)
@Version(Groups.V1BETA2)
@Kind("DevCluster")
@Plural("devclusters")
@Singular("devcluster")
@Categories(Groups.CATEGORY)
public class DevCluster extends CustomResource<DevClusterSpec, DevClusterStatus>
    implements Namespaced {
  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected DevClusterSpec initSpec() {
    return null;
  }

  @Override
  protected DevClusterStatus initStatus() {
    return null;
  }
}
