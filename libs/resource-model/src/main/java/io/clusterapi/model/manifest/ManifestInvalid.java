package io.clusterapi.model.manifest;

/**
 * The input is not a valid manifest. The message names the document, the position, the problem and
 * its solution.
 */
public class ManifestInvalid extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int document;
  private final int line;
  private final int column;
  private final String publicProblem;

  ManifestInvalid(int document, int line, int column, String problem) {
    this(document, line, column, problem, problem);
  }

  /**
   * @param publicProblem quotes no input
   */
  ManifestInvalid(int document, int line, int column, String problem, String publicProblem) {
    super(place(document, line, column) + problem);
    this.document = document;
    this.line = line;
    this.column = column;
    this.publicProblem = publicProblem;
  }

  /** The message without quotes from the input, for everybody but its writer. */
  public String withoutInput() {
    return place(document, line, column) + publicProblem;
  }

  /** Number of the document, from 1; 0 when the problem concerns the whole input. */
  public int document() {
    return document;
  }

  /** Line in the input, from 1; 0 when unknown. */
  public int line() {
    return line;
  }

  /** Column in the line, from 1; 0 when unknown. */
  public int column() {
    return column;
  }

  private static String place(int document, int line, int column) {
    if (document == 0) {
      return "";
    }
    if (line == 0) {
      return "document " + document + ": ";
    }
    return "document " + document + ", line " + line + ", column " + column + ": ";
  }
}
