/** Starts a service from its own annotations and settings, as Quarkus does in a real process. */
package io.clusterapi.simulation.wiring;
