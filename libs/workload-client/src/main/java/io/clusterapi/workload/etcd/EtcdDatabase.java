package io.clusterapi.workload.etcd;

/**
 * The database file of one member.
 *
 * @param size its bytes, which count against etcd's quota
 * @param inUse the bytes that a defragmentation would leave
 */
public record EtcdDatabase(long size, long inUse) {
  /** The share that a defragmentation would free, rounded down. */
  public long unusedPercent() {
    return size == 0 ? 0 : (size - inUse) * 100 / size;
  }
}
