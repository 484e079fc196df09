/** Reaches etcd members and API server certificates through port-forwards to their Pods. */
package io.clusterapi.workload.etcd;
