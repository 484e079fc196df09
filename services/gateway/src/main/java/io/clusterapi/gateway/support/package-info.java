/** The diagnostics of the plane, which a support bundle holds beside the objects. */
package io.clusterapi.gateway.support;
