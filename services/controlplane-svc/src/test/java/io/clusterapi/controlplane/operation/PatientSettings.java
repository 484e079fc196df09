package io.clusterapi.controlplane.operation;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import io.clusterapi.workload.api.WorkloadSettings;
import java.util.List;

/** Timeouts for workload clusters that a slow machine does not reach. */
public final class PatientSettings {
  public static final WorkloadSettings PATIENT =
      new WorkloadSettings(
          CALL_TIMEOUT, CALL_TIMEOUT, CALL_TIMEOUT, CALL_TIMEOUT, CALL_TIMEOUT, List.of());

  private PatientSettings() {}
}
