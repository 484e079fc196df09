package io.clusterapi.model.move;

import java.util.List;

/**
 * A cluster that nobody plans until an operator releases it, and how it differed at the restore.
 */
public record HeldCluster(ClusterName cluster, List<String> reasons) {}
