package io.clusterapi.loop.leadership;

import java.util.Map;

/**
 * The rows that all replicas of a service read each second, from one snapshot.
 *
 * @param round raised by each step of a move that all replicas have to follow
 * @param move id of the open move; empty for none
 * @param revision of the last commit
 */
public record SharedStatus(
    long epoch, long round, String move, long revision, Map<Integer, Partition> partitions) {
  /**
   * @param asked another replica waits for its lock
   * @param round the last one that its owner has caught up with
   */
  public record Partition(long term, boolean asked, long round) {}
}
