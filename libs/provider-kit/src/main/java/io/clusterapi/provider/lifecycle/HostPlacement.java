package io.clusterapi.provider.lifecycle;

import java.util.Optional;

/**
 * Warns of a host outside the failure domain of its Machine. The host works, so the warning is no
 * part of the condition Ready, and nothing replaces the host.
 */
public final class HostPlacement {
  /** The type of the condition. It only exists while the host is misplaced. */
  public static final String CONDITION = "HostInFailureDomain";

  public static final String REASON = "HostOutsideFailureDomain";

  private HostPlacement() {}

  /**
   * The warning, if the Machine names another zone than the host has.
   *
   * @param zone the host's zone as the cloud reports it; empty if unknown
   */
  public static Optional<String> warning(HostRequest request, String zone) {
    String wanted = request.failureDomain();
    return wanted.isEmpty() || zone.isEmpty() || zone.equals(wanted)
        ? Optional.empty()
        : Optional.of(describe(request, "in " + zone));
  }

  /** The warning for a host that is known to be misplaced. The place follows "its host runs". */
  public static String describe(HostRequest request, String place) {
    return ("spec.failureDomain of Machine %s is %s, but its instance runs %s."
            + " The provider does not move instances."
            + " To replace the instance, check that the machine template fits the failure domain, and"
            + " delete the Machine")
        .formatted(request.machine(), request.failureDomain(), place);
  }
}
