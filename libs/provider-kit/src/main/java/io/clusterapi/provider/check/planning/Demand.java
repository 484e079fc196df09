package io.clusterapi.provider.check.planning;

import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The amount of a quota that one field asks for. */
public record Demand(FieldRef field, long amount) {
  /**
   * Compares demands with the rest of a quota, and blames the largest. Others may share the
   * account, so the finding names the rest only when the cluster would run into it.
   *
   * @param demands not empty
   * @param quota names it for people
   */
  public static Finding judge(List<Demand> demands, long left, String quota, String remedy) {
    long needed = demands.stream().mapToLong(Demand::amount).sum();
    // A group has one demand for each of its zones.
    Map<FieldRef, Long> byField = new LinkedHashMap<>();
    demands.forEach(demand -> byField.merge(demand.field(), demand.amount(), Long::sum));
    FieldRef largest = Collections.max(byField.entrySet(), Map.Entry.comparingByValue()).getKey();
    return needed <= left
        ? largest.passed(
            Subjects.QUOTA,
            "The quota of %s is sufficient: the cluster needs %d more, and that many are available"
                .formatted(quota, needed))
        : largest.failed(
            Subjects.QUOTA,
            "The quota of %2$s is too low: the cluster needs %1$d more, but only %3$d are available"
                .formatted(needed, quota, Math.max(0, left)),
            remedy);
  }
}
