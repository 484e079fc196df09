/** Seeded delays and faults, and the account of a run. */
package io.clusterapi.simulation.fault;
