/** Upgrades the Kubernetes version of a workload cluster: a pure plan, and its execution. */
package io.clusterapi.clusterctl.clusterupgrade;
