/** Orders and shows a cluster's etcd snapshots, restores and other safeguards. */
package io.clusterapi.clusterctl.snapshot;
