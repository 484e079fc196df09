/** The CEL expressions of health checks, which classes, topologies and machine-svc share. */
package io.clusterapi.topology.health;
