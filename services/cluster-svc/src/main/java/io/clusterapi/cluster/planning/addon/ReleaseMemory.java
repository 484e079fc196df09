package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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

  /** The release of the last successful change. Only that success makes a release ours. */
  public HelmWork.Place deployed;

  /** The name of the chart in the deployed release; null if unknown. */
  public String deployedChart;

  /** When the chart was first seen deleted or deselected; null while it is wanted. */
  public Instant abandonedAt;

  /** A chart that has since seemed meant to take the release; else null. */
  public String possibleSuccessor;

  /** Helm has rejected the first install, because another release owns its objects. */
  public boolean collided;

  /** Overrides the default name of the release; else null. */
  public Adopted adopted;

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

  /**
   * @param inherited such an entry counts only once the release is deployed. It is stored when the
   *     change begins, so that release 0.7 can complete the change after a rollback
   */
  record Adopted(HelmWork.Place place, String chartName, boolean inherited) {}

  /** Release 0.6 stored only the places, in the order of their first attempts. */
  Optional<HelmWork.Place> findDeployed() {
    return deployed == null && installed != null && !places.isEmpty()
        ? Optional.of(places.get(attempt == null ? places.size() - 1 : 0))
        : Optional.ofNullable(deployed);
  }

  void adopt(HelmWork.Place place, String chartName) {
    adopted = new Adopted(place, chartName, false);
    retry = null;
  }

  /** Gives a release up without uninstalling it. */
  void disown(HelmWork.Place place) {
    places.remove(place);
    if (place.equals(deployed)) {
      installed = null;
      deployed = null;
    }
  }

  ReleaseMemory copy() {
    ReleaseMemory copy = StoredJson.read(StoredJson.text(this), ReleaseMemory.class);
    copy.deployed = findDeployed().orElse(null);
    return copy;
  }
}
