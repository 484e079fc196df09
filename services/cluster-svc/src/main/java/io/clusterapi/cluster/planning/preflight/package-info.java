/** Judges the facts that a pre-flight has read. */
package io.clusterapi.cluster.planning.preflight;
