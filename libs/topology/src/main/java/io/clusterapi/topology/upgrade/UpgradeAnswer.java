package io.clusterapi.topology.upgrade;

/**
 * The gateway's answer to an {@link UpgradeRequest}: a rejection or a plan. The other is null.
 *
 * @param next null unless the plan has a stage
 */
public record UpgradeAnswer(UpgradeRejected.Details rejection, UpgradePlan plan, NextEdits next) {
  /**
   * @param mostWrites how many writes a client can send at once
   * @throws UpgradeRejected when the upgrade is not allowed, or could not end
   */
  public static UpgradeAnswer of(UpgradeFacts facts, UpgradeRequest request, int mostWrites) {
    UpgradePlan plan = UpgradePlanning.plan(facts, request);
    return new UpgradeAnswer(
        null, plan, plan.stages().isEmpty() ? null : NextEdits.of(facts, plan, mostWrites));
  }

  public static UpgradeAnswer of(UpgradeRejected rejected) {
    return new UpgradeAnswer(rejected.details(), null, null);
  }
}
