/** Upgrades the Kubernetes version of a workload cluster: carries out a plan, or undoes one. */
package io.clusterapi.clusterctl.clusterupgrade;
