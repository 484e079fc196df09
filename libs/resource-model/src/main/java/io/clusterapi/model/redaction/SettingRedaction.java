package io.clusterapi.model.redaction;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule for settings. A value leaves a service only if the last word of its key is listed here,
 * so a new or misspelt key is hidden.
 */
public final class SettingRedaction {
  private static final Set<String> PLAIN =
      Set.of(
          """
          addresses body bytes claim cluster delay endpoint endpoints host id image interval issuer
          level life listen mechanism memory mode mounts namespace once partitions period policies
          port prefix protocol replication retention schema scope scopes servers settle size threads
          timeout topics url user username versions
          """
              .strip()
              .split("\\s+"));

  /** These keys name files. Somebody may have written the file's content instead. */
  private static final Set<String> PATHS = Set.of("ca", "certificate", "file", "folder");

  private static final Pattern PATH = Pattern.compile("\\.{0,2}/[\\w./@ -]{0,300}");
  private static final Pattern SWITCH_OR_TIME = Pattern.compile("(?i)true|false|\\d{1,4}[smhd]");
  private static final Pattern PARAMETERS = Pattern.compile("[?#;]");
  private static final Pattern SCHEME = Pattern.compile("[a-z+]{1,20}://");

  private SettingRedaction() {}

  /**
   * @param key in either spelling, such as {@code capi.log.level} or {@code CAPI_LOG_LEVEL}
   */
  public static String redact(String key, String value) {
    String word = key.toLowerCase(Locale.ROOT).replaceFirst(".*[._-]", "");
    if (value.isEmpty()
        || SWITCH_OR_TIME.matcher(value).matches()
        || (PATHS.contains(word) && PATH.matcher(value).matches())) {
      return value;
    }
    return PLAIN.contains(word) ? TextRedaction.redact(bareAddress(value)) : TextRedaction.HIDDEN;
  }

  /** Hides the login and the parameters of an address, which may be malformed. */
  private static String bareAddress(String value) {
    Matcher parameters = PARAMETERS.matcher(value);
    int end = parameters.find() ? parameters.start() : value.length();
    int at = value.lastIndexOf('@');
    if (at > end) {
      // Either a password holds a question mark, or a parameter holds an at sign.
      return TextRedaction.HIDDEN;
    }
    Matcher scheme = SCHEME.matcher(value);
    String login = at < 0 ? "" : (scheme.lookingAt() ? scheme.group() : "") + TextRedaction.HIDDEN;
    return login
        + value.substring(Math.max(0, at), end)
        + (end < value.length() ? value.charAt(end) + TextRedaction.HIDDEN : "");
  }
}
