package io.clusterapi.machine.planning.health;

/**
 * The memory of a MachineHealthCheck.
 *
 * @param initializedAt when the check first saw the Cluster initialized, in epoch milliseconds; 0
 *     before. The startup timeout of a Machine starts no earlier.
 * @param failingSince when a Machine failed the check, in epoch milliseconds; 0 once a Machine that
 *     was created since then has passed it
 */
public record HealthCheckMemory(long initializedAt, long failingSince) {
  static final HealthCheckMemory NOTHING = new HealthCheckMemory(0, 0);
}
