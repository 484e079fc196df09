/** Evicts the Pods of a Node, and finds the volumes that are still attached to it. */
package io.clusterapi.workload.drain;
