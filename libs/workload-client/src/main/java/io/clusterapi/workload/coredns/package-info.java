/** Upgrades CoreDNS: its image, and its Corefile from version to version. */
package io.clusterapi.workload.coredns;
