/** The encrypted files of etcd snapshots, which controlplane-svc and clusterctl read. */
package io.clusterapi.certificates.sealed;
