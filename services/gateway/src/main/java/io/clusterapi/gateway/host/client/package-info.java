/** Requests and watches at the host's API server. */
package io.clusterapi.gateway.host.client;
