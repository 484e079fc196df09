package io.clusterapi.e2e.stack;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Addresses for the API servers of vSphere clusters, which the user must choose. The suite runs in
 * two JVMs, and both simulators listen on this machine, so each JVM has a block of its own.
 */
public final class EndpointAddresses {
  /** The variable of the templates that takes such an address. */
  public static final String VARIABLE = "CONTROL_PLANE_ENDPOINT_IP";

  private static final long BLOCK =
      24 + ProcessHandle.current().pid() % 50 * 2 + Integer.getInteger("capi.e2e.fork", 0) % 2;
  private static final AtomicInteger GIVEN = new AtomicInteger();

  private EndpointAddresses() {}

  /** Returns an address that none of the last 250 calls has returned. */
  public static String next() {
    return "127.77.%d.%d".formatted(BLOCK, 1 + GIVEN.getAndIncrement() % 251);
  }
}
