/** Keeps encrypted etcd snapshots in a bucket or a folder. All calls block. */
package io.clusterapi.controlplane.storage;
