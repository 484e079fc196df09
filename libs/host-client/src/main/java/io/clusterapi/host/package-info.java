/** The connection to the host cluster's API server, for the gateway and the bridge. */
package io.clusterapi.host;
