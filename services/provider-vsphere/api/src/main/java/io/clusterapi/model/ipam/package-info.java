/** The kinds of {@code ipam.cluster.x-k8s.io}, and the arithmetic of their addresses. */
package io.clusterapi.model.ipam;
