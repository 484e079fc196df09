package io.clusterapi.model.conversion;

/** The refusal to convert an object because of one of its fields; a server answers it with 400. */
public final class ConversionRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String field;
  private final String problem;
  private final String rule;

  ConversionRefused(String field, String problem) {
    this(field, problem, problem);
  }

  /**
   * @param rule the problem without the value that was found
   */
  ConversionRefused(String field, String problem, String rule) {
    super(field + ": " + problem);
    this.field = field;
    this.problem = problem;
    this.rule = rule;
  }

  /** The message without the value, for everybody but the writer. */
  public String withoutInput() {
    return field + ": " + rule;
  }

  /**
   * Path of the field in the version that was sent, for example {@code
   * spec.template.spec.nodeDrainTimeout}.
   */
  public String field() {
    return field;
  }

  /** The problem and its solution, without the path. */
  public String problem() {
    return problem;
  }
}
