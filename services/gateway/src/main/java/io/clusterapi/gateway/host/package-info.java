/**
 * Everything about the host: the Kubernetes cluster whose API server passes requests on to the
 * gateway (ADR 0031). The other packages know the host only by interfaces.
 */
package io.clusterapi.gateway.host;
