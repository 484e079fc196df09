package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/**
 * Shows a condition of another object on this one, for example an infrastructure's Ready as the
 * Cluster's InfrastructureReady. It keeps the original's time, so it tells when the state changed
 * and not when this object learned of it.
 */
public final class Mirror {
  private final String sourceType;
  private final Condition fallback;

  private Mirror(String sourceType, Condition fallback) {
    this.sourceType = sourceType;
    this.fallback = fallback;
  }

  public static Mirror of(String sourceType) {
    return new Mirror(sourceType, null);
  }

  /**
   * The condition to use when the other object lacks this type, for example from a boolean of its
   * contract.
   */
  public Mirror fallback(boolean status, String reason, String message) {
    return new Mirror(sourceType, Conditions.of(sourceType, status, reason, message));
  }

  public Mirror fallback(String status, String reason, String message) {
    return new Mirror(sourceType, Conditions.of(sourceType, status, reason, message));
  }

  /**
   * The condition of the given type, for {@link Conditions#set}; Unknown without source and
   * fallback.
   */
  public Condition condition(String targetType, List<Condition> sourceConditions) {
    Condition source =
        Conditions.get(sourceConditions, sourceType)
            .orElseGet(() ->
                fallback != null
                    ? fallback
                    : Conditions.notYetReported(
                        sourceType, "Condition " + sourceType + " not yet reported"));
    Condition mirrored =
        Conditions.of(targetType, source.getStatus(), source.getReason(), source.getMessage());
    mirrored.setLastTransitionTime(source.getLastTransitionTime());
    return mirrored;
  }
}
