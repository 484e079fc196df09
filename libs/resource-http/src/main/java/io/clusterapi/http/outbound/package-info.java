/** HTTP clients for servers outside the management plane, with their proxies and CAs. */
package io.clusterapi.http.outbound;
