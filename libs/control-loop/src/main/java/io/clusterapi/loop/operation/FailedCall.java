package io.clusterapi.loop.operation;

import io.clusterapi.model.redaction.TextRedaction;
import java.util.Objects;

/**
 * A call that a cloud or a snapshot store refused or did not answer. It holds no secret.
 *
 * @param action names the call for people: {@code CreateSubnet 10.0.0.0/20}
 * @param code the cloud's own code; empty if it has none
 */
public record FailedCall(String action, String code, String message, Receipt receipt) {
  private static final int LONGEST_NAME = 200;

  /** AWS explains a missing right in an encoded text, which is useless once it is cut. */
  private static final int LONGEST_MESSAGE = 2_000;

  public FailedCall {
    action = clean(action, LONGEST_NAME);
    code = clean(code, LONGEST_NAME);
    message = clean(message, LONGEST_MESSAGE);
  }

  private static String clean(String text, int longest) {
    String shown = TextRedaction.redact(Objects.toString(text, ""));
    return shown.length() <= longest ? shown : shown.substring(0, longest - 3) + "...";
  }
}
