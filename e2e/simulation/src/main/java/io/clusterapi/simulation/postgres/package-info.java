/** A real PostgreSQL behind a proxy that keeps it in step with the simulation. */
package io.clusterapi.simulation.postgres;
