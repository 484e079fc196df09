package io.clusterapi.cluster.planning.preflight;

import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one run.
 *
 * @param counts for the next run
 */
public record PreflightOutcome(
    List<UpgradeFinding> findings, Map<String, RemovedApis.Count> counts) {
  private static final int MAX_PER_CHECK = 10;
  private static final Comparator<UpgradeFinding> WORST_FIRST =
      Comparator.comparingInt(finding -> -UpgradeFinding.RESULTS.indexOf(finding.result));

  /** Orders the findings, and keeps the worst of each check. */
  public static PreflightOutcome of(
      List<UpgradeFinding> findings, Map<String, RemovedApis.Count> counts) {
    List<UpgradeFinding> kept = new ArrayList<>();
    for (UpgradeRisk risk : UpgradeRisk.values()) {
      Map<String, UpgradeFinding> distinct = new LinkedHashMap<>();
      findings.stream()
          .filter(finding -> finding.check.equals(risk.word()))
          .sorted(WORST_FIRST)
          .forEachOrdered(finding -> distinct.putIfAbsent(finding.describe(), finding));
      distinct.values().stream().limit(MAX_PER_CHECK).forEachOrdered(kept::add);
      long more =
          distinct.values().stream()
              .skip(MAX_PER_CHECK)
              .filter(finding -> finding.remedy != null)
              .count();
      if (more > 0) {
        kept.add(
            risk.warning(
                null,
                "%d more findings are not shown".formatted(more),
                "Resolve the listed findings, and check again"));
      }
    }
    return new PreflightOutcome(kept, counts);
  }
}
