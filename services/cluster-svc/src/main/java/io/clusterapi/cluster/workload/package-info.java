/** The standing links to workload clusters, one per Cluster. No other service keeps such links. */
package io.clusterapi.cluster.workload;
