package io.clusterapi.simulator.workload.etcd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The sizes of the members' database files. Not kept over a restart. Safe for several threads. */
public final class EtcdStorage {
  private static final long QUOTA = 2L << 30;
  private static final int PAGE = 4096;

  /** What goes wrong in the middle of each snapshot. */
  public enum SnapshotFault {
    NONE,
    CUT,
    FLIPPED_BYTE,
    SILENCE
  }

  /**
   * The bytes of a database file, rounded down to whole pages.
   *
   * @param live current keys; at least one page
   * @param history old revisions, which a compaction frees
   * @param free pages that a defragmentation gives back
   */
  public record Contents(long live, long history, long free, SnapshotFault snapshots) {
    public Contents {
      if (live < 0 || history < 0 || free < 0) {
        throw new IllegalArgumentException("live, history and free must be 0 or more");
      }
      live = Math.max(PAGE, live - live % PAGE);
      history -= history % PAGE;
      free -= free % PAGE;
      snapshots = snapshots == null ? SnapshotFault.NONE : snapshots;
    }
  }

  private final Map<Long, Long> shrunkTo = new HashMap<>();
  private final List<Long> defragmented = new ArrayList<>();
  private Contents contents = new Contents(1 << 20, 0, 1 << 20, null);
  private long compactedRevision;
  private long sentBytes;

  static long wholePages(long bytes) {
    return (bytes + PAGE - 1) / PAGE * PAGE;
  }

  synchronized void fill(Contents next) {
    contents = next;
    shrunkTo.clear();
  }

  public synchronized long size(long member) {
    return shrunkTo.getOrDefault(member, inUse() + contents.free());
  }

  synchronized long inUse() {
    return contents.live() + contents.history();
  }

  boolean isFull(long member) {
    return size(member) >= QUOTA;
  }

  synchronized SnapshotFault snapshotFault() {
    return contents.snapshots();
  }

  synchronized void countSent(int bytes) {
    sentBytes += bytes;
  }

  /** How much of all snapshots the members have sent. */
  public synchronized long sentBytes() {
    return sentBytes;
  }

  synchronized void compact(long revision) {
    if (revision <= compactedRevision) {
      throw EtcdException.compacted();
    }
    compactedRevision = revision;
    contents =
        new Contents(contents.live(), 0, contents.free() + contents.history(), snapshotFault());
  }

  /** A new member gets the leader's file. */
  synchronized void copy(long leader, long member) {
    if (shrunkTo.containsKey(leader)) {
      shrunkTo.put(member, shrunkTo.get(leader));
    }
  }

  synchronized void defragment(long member) {
    shrunkTo.put(member, inUse());
    defragmented.add(member);
  }

  /** The member of each defragmentation, oldest first. */
  public synchronized List<Long> defragmented() {
    return List.copyOf(defragmented);
  }
}
