package io.clusterapi.provider.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Removes secrets from the lines of a log. In doubt it removes too much. */
final class Redaction {
  static final String HIDDEN = "[hidden]";

  private static final String SECRET_NAME =
      "(?:passw(?:or)?d|passphrase|secret|token|credential|authorization|[_-]key|apikey)[\\w-]{0,30}";
  private static final Pattern BASE64_LINE = Pattern.compile("[A-Za-z0-9+/=]+");

  /** Each pattern's first group stays, and the rest of its match is hidden. */
  private static final List<Pattern> SECRETS =
      List.of(
          // The arguments of a command that the shell traces (set -x), and a traced assignment.
          Pattern.compile("^(\\++ [^\\s=]+[\\s=]).+"),
          // A named value, up to the end of the line, since it may contain spaces.
          Pattern.compile("(?i)(" + SECRET_NAME + "[\"']?(?:\\s*=|:)\\s*)\\S.*"),
          Pattern.compile("(?i)(--[\\w-]{0,30}" + SECRET_NAME + "\\s+)(?:\"[^\"]*\"|'[^']*'|\\S+)"),
          Pattern.compile("(\\b(?:Bearer|Basic) )\\S+"),
          // The user and password of a URL, and the signature in its query.
          Pattern.compile("(://)[^\\s/]+(?=@)"),
          Pattern.compile("(?i)([?&][\\w-]{0,20}sig\\w{0,10}=)[^\\s&\"]+"),
          // A bootstrap token, a certificate key, a JSON Web Token and the id of an AWS key.
          Pattern.compile("()(?<![a-z0-9])[a-z0-9]{6}\\.[a-z0-9]{16}(?![a-z0-9])"),
          Pattern.compile("()[0-9a-fA-F]{32,}"),
          Pattern.compile("()eyJ[\\w.-]{10,}"),
          Pattern.compile("()\\bA[KS]IA[A-Z0-9]{16}"),
          // Base64 and generated passwords: long, with capital letters and digits.
          Pattern.compile(
              "()(?<![\\w+/~-])(?=[\\w+/~-]*[A-Z][\\w+/~-]*[A-Z])(?=[\\w+/~-]*\\d)[\\w+/~-]{32,}=*"));

  private Redaction() {}

  static String ofLine(String line) {
    String text = line;
    for (Pattern secret : SECRETS) {
      text = secret.matcher(text).replaceAll("$1" + HIDDEN);
    }
    return text;
  }

  /** Replaces each PEM block by one line, also when the log lacks its beginning or its end. */
  static List<String> withoutPemBlocks(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean inside = false;
    for (String line : lines) {
      int begin = line.indexOf("-----BEGIN ");
      if (begin >= 0) {
        kept.add(line.substring(0, begin) + HIDDEN);
        inside = !line.contains("-----END ");
      } else if (line.contains("-----END ")) {
        while (!inside
            && !kept.isEmpty()
            && BASE64_LINE.matcher(kept.get(kept.size() - 1)).matches()) {
          kept.remove(kept.size() - 1);
        }
        inside = false;
      } else if (!inside || !BASE64_LINE.matcher(line).matches()) {
        kept.add(line);
      }
    }
    return kept;
  }
}
