/** Secrets and ConfigMaps of the host cluster that objects name, and what is written there. */
package io.clusterapi.gateway.host.source;
