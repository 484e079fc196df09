/** The host's namespaces and their copies in controlplane-svc. */
package io.clusterapi.gateway.host.namespace;
