package io.clusterapi.topology.proposal;

/** A proposal cannot be planned, or an owner would refuse one of its objects. */
public sealed class ProposalRefused extends RuntimeException permits PlanUnavailable {
  private static final long serialVersionUID = 1L;

  private final String advice;

  /**
   * @param reason one sentence
   * @param advice one sentence that says what to do; may be empty
   */
  ProposalRefused(String reason, String advice) {
    super(reason);
    this.advice = advice;
  }

  /** The reason, and the advice on a second line. */
  public String text() {
    return advice.isEmpty() ? getMessage() : getMessage() + "\n" + advice;
  }
}
