/** Operations on keys, workload clusters and etcd. This is the only package with I/O. */
package io.clusterapi.controlplane.operation;
