/** Installs, upgrades and deletes the management plane on a Kubernetes cluster. */
package io.clusterapi.clusterctl.install;
