/** Plans WorkloadChecks: the condition of a Cluster, and the clearances of its replacements. */
package io.clusterapi.cluster.planning.check;
