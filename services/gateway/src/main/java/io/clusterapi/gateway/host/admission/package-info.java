/** Applies the host's webhooks, admission policies and quotas to the kinds of the gateway. */
package io.clusterapi.gateway.host.admission;
