package io.clusterapi.topology.proposal;

/**
 * A proposal may be valid, but its plan needs a runtime extension or the bridge. Only cluster-svc
 * calls those.
 */
public final class PlanUnavailable extends ProposalRefused {
  private static final long serialVersionUID = 1L;

  private PlanUnavailable(String why) {
    super(why, "After you apply the change, the Cluster's events show what the topology changed.");
  }

  static PlanUnavailable ofExternal(String part) {
    return new PlanUnavailable(
        "The "
            + part
            + " of the ClusterClass is external, and a preview does not call runtime extensions.");
  }

  static PlanUnavailable ofForeignKind(String kind) {
    return new PlanUnavailable(
        kind
            + " is not a built-in kind, and a preview does not read objects of foreign (third-party) providers.");
  }
}
