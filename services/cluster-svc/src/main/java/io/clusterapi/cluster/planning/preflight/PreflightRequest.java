package io.clusterapi.cluster.planning.preflight;

import io.clusterapi.model.operations.UpgradeCheckSpec;
import java.util.List;
import java.util.Map;

/**
 * The request of the operation that runs a pre-flight. The operation reads all objects when it
 * runs.
 *
 * @param running the lowest version of the control plane; empty if it has none yet
 * @param target its version after the upgrade; empty if nothing declares one
 * @param apiPort the port of the API servers on their machines
 * @param counts from the run before
 */
public record PreflightRequest(
    UpgradeCheckSpec spec,
    String running,
    String target,
    boolean initialized,
    int apiPort,
    Map<String, RemovedApis.Count> counts) {
  public static final String OPERATION = "run-preflight";

  public List<String> via() {
    return spec.via == null ? List.of() : spec.via;
  }

  public boolean raisesMinor() {
    return Versions.minor(target) > Versions.minor(running);
  }
}
