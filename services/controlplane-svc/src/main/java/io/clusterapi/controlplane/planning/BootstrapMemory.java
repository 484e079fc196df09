package io.clusterapi.controlplane.planning;

/**
 * The stored memory of a KubeadmConfig's planner.
 *
 * @param tokenOrdinal numbers the operations that create or refresh the token
 * @param tokenMadeAt epoch milliseconds when the token was last made or refreshed; 0 before
 * @param tokenDeletedAt epoch milliseconds when the token was deleted; 0 before
 * @param initializes its stand-alone Machine was chosen to run {@code kubeadm init}
 */
public record BootstrapMemory(
    long tokenOrdinal, long tokenMadeAt, long tokenDeletedAt, boolean initializes) {
  static final BootstrapMemory NOTHING = new BootstrapMemory(0, 0, 0, false);

  BootstrapMemory withToken(long madeAt) {
    return new BootstrapMemory(tokenOrdinal + 1, madeAt, 0, initializes);
  }

  BootstrapMemory withoutToken(long deletedAt) {
    return new BootstrapMemory(tokenOrdinal, tokenMadeAt, deletedAt, initializes);
  }

  BootstrapMemory initializing() {
    return new BootstrapMemory(tokenOrdinal, tokenMadeAt, tokenDeletedAt, true);
  }
}
