package io.clusterapi.rollout;

import io.clusterapi.model.Groups;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.util.Map;
import java.util.Optional;

/**
 * A provider's addition to the report of a pool that a managed service runs. Such a service
 * bootstraps the instances, and upgrades them in place.
 *
 * @param autoscaler the name of the service's autoscaler, for the annotation replicas-managed-by
 * @param autoscaled whether the infrastructure pool turns that autoscaler on
 * @param keptBecause why the deletion of the MachinePool must not drain its Nodes yet; null if it
 *     may
 */
public record PoolTerms(String autoscaler, boolean autoscaled, String keptBecause) {
  /** The annotation of {@code PoolInstancesObserved} that holds this record. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/pool-terms";

  /** The state of all instances while the service reimages them. Their Nodes go and come back. */
  public static final String UPGRADING = "Upgrading";

  public static Optional<PoolTerms> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, ANNOTATION, PoolTerms.class);
  }
}
