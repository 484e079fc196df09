package io.clusterapi.model.redaction;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Pattern;

/**
 * The rule for free text. It hides secrets that their form or their name gives away, and the values
 * that refusals and parsers quote. Names, ids and addresses stay, since people need them.
 *
 * <p>No rule recognizes every secret. So our own messages quote no value in the first place.
 */
public final class TextRedaction {
  public static final String HIDDEN = "[hidden]";

  /** A quoted text; its end may be cut off. */
  private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"?|'[^']*+'?";

  private static final String NAME =
      "(?:passw(?:or)?d|passphrase|secret|token|credentials?|key-data"
          + "|(?:access|api|certificate|private|secret)[_-]?key)";
  private static final String[] NAME_HINTS = {"pass", "secret", "token", "credential", "key"};

  /** The work of each form grows only with the length of the text. */
  private static final List<Form> FORMS =
      List.of(
          // A PEM block, also in Base64.
          new Form(
              "()-----BEGIN [A-Z0-9 ]{1,40}+-----[A-Za-z0-9+/=\\s\\\\]*+"
                  + "(?:-----END [A-Z0-9 ]{1,40}+-----)?",
              "-----begin "),
          new Form("()LS0tLS1CRUdJTi[A-Za-z0-9+/=]*+", "ls0tls1crudjti"),
          // A named value. After a colon it needs quotes, since prose has colons too.
          new Form("(?i)(" + NAME + "=)(?:" + QUOTED + "|[^\\s&\"]++)", NAME_HINTS),
          new Form("(?i)(" + NAME + "[\"']? ?[:=] ?)(?:" + QUOTED + ")", NAME_HINTS),
          new Form("(?i)(--[\\w-]{0,30}" + NAME + " )(?:" + QUOTED + "|\\S++)", "--"),
          new Form("(?i)(authorization\"?[:=] ?[\"\\[]?(?:Basic|Bearer|OAuth) ).++", "authoriz"),
          new Form("(Bearer )[\\w.~+/=-]{16,}+", "bearer "),
          // The user and password of a URL, and the signature in its query.
          new Form("(://)[^\\s/?#\"]+(?=@)", "@"),
          new Form("(?i)([?&][\\w-]{0,20}sig(?:nature)?=)[^\\s&\"]++", "sig=", "signature="),
          // A bootstrap token, a JSON Web Token and the id of an AWS key.
          new Form("()(?<![a-z0-9])[a-z0-9]{6}\\.[a-z0-9]{16}(?![A-Za-z0-9])", "."),
          new Form("()(?<![A-Za-z0-9])eyJ[\\w.-]{10,}+", "eyj"),
          new Form("()\\bA[KS]IA[A-Z0-9]{16}", "akia", "asia"),
          // The input that Jackson and the JDK quote when they refuse it.
          new Form(
              "(from String |Unrecognized token |For input string: )(?:" + QUOTED + ")",
              "from string ",
              "unrecognized token ",
              "for input string: "),
          // PostgreSQL quotes a whole row, and server-side apply a value of the wrong type.
          new Form("(Failing row contains |Unstructured\\{Value:).++", "failing row ", "{value:"));

  private static final String LOOSE_NAME = "(?:" + NAME + "|authorization|[_-]key)[\\w-]{0,30}";

  /** These guesses would spoil a message: they also match digests, ids and prose. */
  private static final List<Form> GUESSES =
      List.of(
          // The arguments of a command that the shell traces (set -x), and a traced assignment.
          new Form("^(\\++ [^\\s=]+[\\s=]).+", "+ "),
          // A named value, up to the end of the line, since it may contain spaces.
          new Form("(?i)(" + LOOSE_NAME + "[\"']?(?:\\s*=|:)\\s*)\\S.*", "=", ":"),
          new Form("(?i)(--[\\w-]{0,30}" + LOOSE_NAME + "\\s+)(?:" + QUOTED + "|\\S+)", "--"),
          new Form("(\\b(?:Bearer|Basic) )\\S+", "bearer ", "basic "),
          new Form("(://)[^\\s/]+(?=@)", "@"),
          new Form("(?i)([?&][\\w-]{0,20}sig\\w{0,10}=)[^\\s&\"]+", "sig"),
          // A certificate key; Base64 and generated passwords, which have capitals and digits.
          new Form("()[0-9a-fA-F]{32,}", ""),
          new Form(
              "()(?<![\\w+/~-])(?=[\\w+/~-]*[A-Z][\\w+/~-]*[A-Z])(?=[\\w+/~-]*\\d)[\\w+/~-]{32,}=*",
              ""));

  private static final Pattern BASE64_LINE = Pattern.compile("[A-Za-z0-9+/=]+");

  /** A shorter known secret is in most sentences by chance. */
  private static final int SHORTEST_SECRET = 4;

  /** This much of a known secret gives it away, even if a message has cut off the rest. */
  private static final int TELLING_PREFIX = 16;

  private static final int LONGEST_SEARCHED = 1_000;
  private static final int LONGEST_REMEMBERED = 1_000;

  /**
   * Recent results, by the hash of their text. A message passes this rule on its way to the store,
   * to a topic and to the history, and again with each change of its object.
   */
  private static final AtomicReferenceArray<Result> RECENT = new AtomicReferenceArray<>(512);

  private record Result(String text, String redacted) {}

  /**
   * @param pattern its first group stays, and the rest of its match is hidden
   * @param hints in lower case; the pattern runs only on a text that has one of them
   */
  private record Form(Pattern pattern, List<String> hints) {
    Form(String pattern, String... hints) {
      this(Pattern.compile(pattern), List.of(hints));
    }
  }

  private TextRedaction() {}

  /** A message or a log entry without secrets. Null stays null. */
  public static String redact(String text) {
    if (text == null || text.isEmpty()) {
      return text;
    }
    if (text.length() > LONGEST_REMEMBERED) {
      return hide(FORMS, QuotedValues.hide(text));
    }
    int slot = Math.floorMod(text.hashCode(), RECENT.length());
    Result result = RECENT.get(slot);
    if (result == null || !result.text().equals(text)) {
      result = new Result(text, hide(FORMS, QuotedValues.hide(text)));
      RECENT.set(slot, result);
    }
    return result.redacted();
  }

  /**
   * The start of a message whose author was given these secrets, without them. A template or an
   * extension may quote them in any sentence.
   */
  public static String redact(String text, Collection<String> secrets) {
    String start = text.substring(0, Math.min(text.length(), LONGEST_SEARCHED));
    BitSet secret = new BitSet();
    secrets.stream()
        .flatMap(String::lines)
        .map(String::strip)
        .filter(line -> line.length() >= SHORTEST_SECRET)
        .forEach(line -> mark(start, line, secret));
    StringBuilder shown = new StringBuilder();
    int end = 0;
    for (int at = secret.nextSetBit(0); at >= 0; at = secret.nextSetBit(end)) {
      shown.append(start, end, at).append(HIDDEN);
      end = secret.nextClearBit(at);
    }
    return redact(shown.append(start, end, start.length()).toString());
  }

  /** A refusal that quotes no values but those of this JSON, which its readers have already. */
  public static String redactAnswer(String text, String json) {
    return hide(FORMS, QuotedValues.hide(text, json));
  }

  /** An address that a user typed, without its login. The address may be malformed. */
  public static String redactAddress(String address) {
    int at = address.lastIndexOf('@');
    int scheme = address.indexOf("://");
    int login = scheme >= 0 && scheme < at ? scheme + "://".length() : 0;
    int colon = address.indexOf(':', login);
    return redactOutput(
        colon >= 0 && colon < at
            ? address.substring(0, login) + HIDDEN + address.substring(at)
            : address);
  }

  /**
   * A short line that any program may have printed, such as one of a boot log. In doubt it loses
   * too much.
   */
  public static String redactOutput(String line) {
    return redact(hide(GUESSES, line));
  }

  /** Replaces each PEM block by one line, also when the output lacks its beginning or its end. */
  public static List<String> withoutPemBlocks(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean inside = false;
    for (String line : lines) {
      int begin = line.indexOf("-----BEGIN ");
      if (begin >= 0) {
        kept.add(line.substring(0, begin) + HIDDEN);
        inside = !line.contains("-----END ");
      } else if (line.contains("-----END ")) {
        while (!inside && !kept.isEmpty() && BASE64_LINE.matcher(kept.getLast()).matches()) {
          kept.removeLast();
        }
        inside = false;
      } else if (!inside || !BASE64_LINE.matcher(line).matches()) {
        kept.add(line);
      }
    }
    return kept;
  }

  private static String hide(List<Form> forms, String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    String shown = text;
    for (Form form : forms) {
      if (form.hints().stream().anyMatch(lowerCase::contains)) {
        shown = form.pattern().matcher(shown).replaceAll("$1" + HIDDEN);
      }
    }
    return shown;
  }

  private static void mark(String text, String secret, BitSet marks) {
    String prefix = secret.substring(0, Math.min(secret.length(), TELLING_PREFIX));
    int at = text.indexOf(prefix);
    while (at >= 0) {
      int end = at + prefix.length();
      while (end < Math.min(text.length(), at + secret.length())
          && text.charAt(end) == secret.charAt(end - at)) {
        end++;
      }
      marks.set(at, end);
      at = text.indexOf(prefix, end);
    }
  }
}
