package io.clusterapi.topology.proposal;

/**
 * A proposal may be valid, but its plan needs a runtime extension. Only cluster-svc calls those.
 */
public final class PlanUnavailable extends ProposalRefused {
  private static final long serialVersionUID = 1L;

  PlanUnavailable(String part) {
    super(
        "The " + part + " of the class is external, and a preview calls no runtime extension.",
        "The Cluster's events show each plan once it is applied.");
  }
}
