/** Changes classes as they load, so that they take time, threads and chance from the simulation. */
package io.clusterapi.simulation.agent;
