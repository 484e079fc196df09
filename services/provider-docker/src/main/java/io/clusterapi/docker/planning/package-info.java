/** The parts that a cluster and a machine need on a container engine. Pure. */
package io.clusterapi.docker.planning;
