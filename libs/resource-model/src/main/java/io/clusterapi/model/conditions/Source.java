package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/**
 * One of the objects whose conditions are aggregated, or several that have the same conditions.
 *
 * @param firstNames the first {@link #NAMES} names of the objects, sorted
 * @param count the number of the objects
 * @param controlPlaneMachine whether its messages come first, since nothing else can be repaired
 *     without the control plane
 */
public record Source(
    String kind,
    List<String> firstNames,
    int count,
    boolean controlPlaneMachine,
    List<Condition> conditions) {
  /** A message names at most this many objects. */
  public static final int NAMES = 3;

  public Source {
    conditions = conditions == null ? List.of() : List.copyOf(conditions);
  }

  public Source(String kind, String name, boolean controlPlaneMachine, List<Condition> conditions) {
    this(kind, List.of(name), 1, controlPlaneMachine, conditions);
  }

  public static Source of(String kind, String name, List<Condition> conditions) {
    return new Source(kind, name, false, conditions);
  }

  /** The first name. */
  public String name() {
    return firstNames.getFirst();
  }
}
