/** Limits on the work and memory of the templates and rules that users write. */
package io.clusterapi.topology.limit;
