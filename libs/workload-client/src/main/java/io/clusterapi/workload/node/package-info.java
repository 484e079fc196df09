/** Reads, changes and watches Nodes and the static Pods of the control plane. */
package io.clusterapi.workload.node;
