package io.clusterapi.e2e.stack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Addresses for the API servers of vSphere clusters, which the user must choose. The suite runs in
 * two JVMs, and both simulators listen on this machine, so each JVM has a block of its own.
 */
public final class EndpointAddresses {
  /** The variable of the templates that takes such an address. */
  public static final String VARIABLE = "CONTROL_PLANE_ENDPOINT_IP";

  private static final int BLOCKS = 100;

  /** Stays open, so that its lock lasts as long as this JVM. */
  private static final FileChannel CLAIMS = openClaims();

  private static final int BLOCK = 24 + claimBlock();
  private static final AtomicInteger GIVEN = new AtomicInteger();

  private EndpointAddresses() {}

  private static FileChannel openClaims() {
    try {
      Path file = Settings.root().resolve("e2e/target/address-blocks.lock");
      return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Each JVM locks the byte of its block. Other checkouts most likely begin at another block. */
  private static int claimBlock() {
    try {
      for (int i = 0; i < BLOCKS; i++) {
        int block = (int) ((ProcessHandle.current().pid() + i) % BLOCKS);
        if (CLAIMS.tryLock(block, 1, false) != null) {
          return block;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new IllegalStateException("Other tests hold all blocks of addresses.");
  }

  /** Returns an address that none of the last 250 calls has returned. */
  public static String next() {
    return "127.77.%d.%d".formatted(BLOCK, 1 + GIVEN.getAndIncrement() % 251);
  }
}
