package io.clusterapi.model.conditions;

/**
 * A condition of a MachineHealthCheck. It is False, and exists only from the failure of a
 * replacement until a new Machine passes the check.
 */
public final class Replacements {
  public static final String TYPE = "ReplacementsHealthy";
  public static final String FAILED = "ReplacementFailed";

  private Replacements() {}
}
