package io.clusterapi.topology.plan;

/** A topology cannot be planned until a user changes the Cluster, its class or a template. */
public final class TopologyFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The reason if the class refers to a template that does not exist. */
  public static final String TEMPLATE_MISSING = "ClassTemplateMissing";

  private final boolean templateMissing;

  public TopologyFailure(String message) {
    this(message, null, false);
  }

  TopologyFailure(String message, Throwable cause) {
    this(message, cause, false);
  }

  private TopologyFailure(String message, Throwable cause, boolean templateMissing) {
    super(message, cause);
    this.templateMissing = templateMissing;
  }

  static TopologyFailure ofMissingTemplate(String kind, String name) {
    return new TopologyFailure(
        "the ClusterClass refers to %s %s, which does not exist".formatted(kind, name), null, true);
  }

  public String reason() {
    return templateMissing ? TEMPLATE_MISSING : "TopologyFailed";
  }
}
