/** The objects that kubeadm keeps in a cluster: tokens, configuration, permissions, kube-proxy. */
package io.clusterapi.workload.kubeadm;
