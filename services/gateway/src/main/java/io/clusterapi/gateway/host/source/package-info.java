/** Copies Secrets and ConfigMaps from the host to the services, and kubeconfigs to the host. */
package io.clusterapi.gateway.host.source;
