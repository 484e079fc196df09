package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The record of one release. Moves and backups carry it. */
final class ReleaseMemory {
  /** Numbers the operations. */
  public int operations;

  /** The fingerprint of the inputs of the last operation. */
  public String begunFor;

  public String renderedFor;
  public HelmWork.Rendered rendered;

  /** The places that Helm may have written. An entry comes before the call. */
  public List<HelmWork.Place> places = new ArrayList<>();

  /** The token of a change that has begun and not succeeded; else null. */
  public String attempt;

  public Installed installed;

  /** The workload that the release waits for: empty for none, and null before the first check. */
  public String waiting;

  public Instant checkAt;
  public Retry retry;

  /** The chart came before the cluster worked, and has never been ready. It needs no permit. */
  public boolean founding;

  /**
   * @param token names the last edit in the Cluster's rollout
   */
  record Installed(String digest, String token, String kubernetes, int restores, Instant at) {}

  ReleaseMemory copy() {
    return StoredJson.read(StoredJson.text(this), ReleaseMemory.class);
  }
}
