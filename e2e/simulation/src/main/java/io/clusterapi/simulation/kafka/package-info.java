/** A log in memory in the place of the broker. It carries the real records. */
package io.clusterapi.simulation.kafka;
