package io.clusterapi.topology.upgrade;

/** An upgrade must not begin, or could not end. */
public final class UpgradeRejected extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The fields of an {@link UpgradeRequest}. The names are those of the API. */
  public enum Field {
    to,
    via,
    images
  }

  /**
   * The form in an {@link UpgradeAnswer}.
   *
   * @param field null if the cause is in the cluster
   */
  public record Details(Field field, String message, String fix) {}

  private final Field field;
  private final String fix;

  /**
   * @param fix what to do; may be empty
   */
  public UpgradeRejected(Field field, String message, String fix) {
    super(message);
    this.field = field;
    this.fix = fix;
  }

  /** A rejection whose cause is in the cluster. */
  public UpgradeRejected(String message, String fix) {
    this(null, message, fix);
  }

  public String fix() {
    return fix;
  }

  public Details details() {
    return new Details(field, getMessage(), fix);
  }

  /** The message, and the fix on a second line. */
  public String text() {
    return fix.isEmpty() ? getMessage() : getMessage() + "\n" + fix;
  }
}
