package io.clusterapi.model.conditions;

import java.util.Set;

/** The reasons by which the providers, and machine-svc, say that a host no longer exists. */
public final class HostLoss {
  public static final Set<String> REASONS =
      Set.of(
          "Vanished",
          "InstanceTerminated",
          "Deleted",
          "MachineNotFound",
          "NotFoundByBIOSUUID",
          Referenced.DELETED);

  private HostLoss() {}
}
