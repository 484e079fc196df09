package io.clusterapi.model.move;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A cluster that nobody plans until an operator releases it, and how it differed at the restore.
 *
 * @param managedElsewhere whether only a take-back ends the hold. Only cluster-svc knows that
 */
public record HeldCluster(
    ClusterName cluster,
    List<String> reasons,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean managedElsewhere) {
  public HeldCluster(ClusterName cluster, List<String> reasons) {
    this(cluster, reasons, false);
  }
}
