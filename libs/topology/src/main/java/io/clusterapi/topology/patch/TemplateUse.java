package io.clusterapi.topology.patch;

/**
 * The part of a cluster that a template of a class serves.
 *
 * @param workerClass the class of the workers; empty for other parts
 */
public record TemplateUse(Role role, String workerClass) {
  /** The kinds of parts. */
  public enum Role {
    INFRASTRUCTURE,
    CONTROL_PLANE,
    WORKERS,
    POOL
  }

  public static final TemplateUse INFRASTRUCTURE = new TemplateUse(Role.INFRASTRUCTURE, "");

  /** The control plane and its hosts: selectors do not tell them apart. */
  public static final TemplateUse CONTROL_PLANE = new TemplateUse(Role.CONTROL_PLANE, "");

  public static TemplateUse workers(String workerClass) {
    return new TemplateUse(Role.WORKERS, workerClass);
  }

  public static TemplateUse pool(String poolClass) {
    return new TemplateUse(Role.POOL, poolClass);
  }
}
