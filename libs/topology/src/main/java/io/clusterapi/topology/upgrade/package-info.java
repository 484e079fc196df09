/**
 * Plans a cluster's Kubernetes upgrade, with or without a topology: its checks, versions, images
 * and edits. The gateway and clusterctl both run this code.
 */
package io.clusterapi.topology.upgrade;
