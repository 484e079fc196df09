/** The gateway's side of TLS: its certificate, and the certificates of clients. */
package io.clusterapi.gateway.tls;
