package io.clusterapi.simulator.docker;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a configuration as HAProxy 2.2 does, the version in kind's image. It knows only the
 * keywords below, each from that version's manual, and refuses all others.
 */
final class HaProxy {
  static final String CONFIG = "/usr/local/etc/haproxy/haproxy.cfg";

  private static final Pattern SOCKET = Pattern.compile("stats socket (\\S+)");
  private static final String OF_SERVERS =
      "( (check|check-ssl|verify none|(inter|fall|rise|tcp-ut) \\d+\\w*))*";
  private static final String FRONT = "mode (tcp|http)|maxconn \\d+|timeout client \\w+";
  private static final String BACK =
      "mode (tcp|http)|timeout (connect|check|server) \\w+|retries \\d+"
          + "|option (redispatch( -?\\d+)?|srvtcpka|httpchk( \\S+){0,3})|default-server"
          + OF_SERVERS;

  /** The lines that each section takes. */
  private static final Map<String, Pattern> SECTIONS =
      Map.of(
          "global",
          Pattern.compile("maxconn \\d+|stats socket \\S+( mode \\d+| level (user|admin))*"),
          "defaults",
          Pattern.compile(FRONT + "|" + BACK),
          "frontend",
          Pattern.compile(
              FRONT
                  + "|bind \\S+|default_backend \\S+"
                  + "|use_backend \\S+ if \\{ nbsrv\\(\\S+\\) (eq|gt|lt) \\d+ }"),
          "backend",
          Pattern.compile(BACK + "|server \\S+ \\S+" + OF_SERVERS));

  private HaProxy() {}

  /** Whether HAProxy takes the text. One unknown keyword is fatal. */
  static boolean accepts(String config) {
    Pattern section = null;
    for (String text : config.lines().map(String::strip).toList()) {
      String first = text.replaceFirst(" .*", "");
      if (SECTIONS.containsKey(first)) {
        section = SECTIONS.get(first);
      } else if (!text.isEmpty() && (section == null || !section.matcher(text).matches())) {
        return false;
      }
    }
    return true;
  }

  /** The socket file that HAProxy creates when it has loaded the text. */
  static Optional<String> findSocket(String config) {
    Matcher socket = SOCKET.matcher(config);
    return socket.find() ? Optional.of(socket.group(1)) : Optional.empty();
  }
}
