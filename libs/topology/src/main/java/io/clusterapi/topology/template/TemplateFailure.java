package io.clusterapi.topology.template;

/** A template cannot be parsed or rendered. */
public final class TemplateFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int line;

  /**
   * @param line the line of the template, from 1
   * @param problem names the expected and the actual type, but no value of a variable, which may be
   *     secret
   */
  public TemplateFailure(int line, String problem) {
    super(problem);
    this.line = line;
  }

  /** For an exception that no check has foreseen. Its message may quote a secret. */
  TemplateFailure(int line, String problem, Throwable cause) {
    super(problem, cause);
    this.line = line;
  }

  public int line() {
    return line;
  }
}
