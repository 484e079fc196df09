/** Watches and requests at the host's API server. */
package io.clusterapi.bridge.host;
