package io.clusterapi.provider.part;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Where the resources of one owner are (ADR 0081).
 *
 * @param scope of the {@link Account} with which the parts were last planned
 * @param name the cloud account that has them; null until an operation or a search has shown it
 * @param mismatch why the credentials do not lead there; null if they do
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountRecord(String scope, String name, String mismatch) {
  /** The reason of conditions and operations while credentials lead to another cloud account. */
  public static final String MISMATCH = "CloudAccountMismatch";

  /** The field of an operation's result that names the cloud account in which it ran. */
  public static final String RESULT_FIELD = "cloudAccount";

  static final AccountRecord NONE = new AccountRecord(null, null, null);
}
