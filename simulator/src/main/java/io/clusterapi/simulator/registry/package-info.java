/** A simulated schema registry. */
package io.clusterapi.simulator.registry;
