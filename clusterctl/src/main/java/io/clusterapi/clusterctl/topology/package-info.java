/** Plans and explains Clusters of a ClusterClass with the planner that cluster-svc uses. */
package io.clusterapi.clusterctl.topology;
