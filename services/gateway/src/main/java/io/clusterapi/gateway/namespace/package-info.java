/** Creates namespaces at their first use, and empties them when they are deleted. */
package io.clusterapi.gateway.namespace;
