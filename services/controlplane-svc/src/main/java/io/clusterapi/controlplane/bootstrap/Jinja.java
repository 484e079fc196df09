package io.clusterapi.controlplane.bootstrap;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps user content as it is although cloud-init renders the whole user data as a Jinja template.
 *
 * <p>Upstream passes everything to Jinja, so a file with a Helm chart or a Prometheus rule ({@code
 * {{ .Values.image }}}, {@code {{ $labels.instance }}}) breaks the machine's boot. Here Jinja gets
 * only expressions that refer to cloud-init's instance data, such as {@code {{
 * ds.meta_data.local_hostname }}} or {@code {{ v1.instance_id | upper }}}. Every other opening
 * delimiter is escaped. A text with a statement over instance data ({@code {% if v1.region == "x"
 * %}}) is the user's own template and stays unchanged.
 */
final class Jinja {
  /** First line of user data that cloud-init renders before reading it. */
  static final String HEADER = "## template: jinja\n";

  // Roots of cloud-init's instance data (ds.meta_data.x, v1["y"]), not as parts of other names.
  private static final String DATA =
      "(?<![\\w.$\"'-])(?:ds|v1|v2|sys_info|system_info|merged_cfg|merged_system_cfg|vendordata"
          + "|userdata)\\s*[.\\[]";
  // The keys of v1, which cloud-init also offers under their own names.
  private static final String ALIAS =
      "^[-+]?\\s*(?:availability_zone|cloud_id|cloud_name|distro|distro_release|distro_version"
          + "|instance_id|kernel_release|local_hostname|machine|platform|public_ssh_keys"
          + "|python_version|region|subplatform|system_platform|variant)\\s*(?:\\||[-+]?$)";

  private static final Pattern REFERENCE = Pattern.compile(DATA + "|" + ALIAS);
  private static final Pattern EXPRESSION =
      Pattern.compile("\\{\\{(?!\\{)((?:(?!\\}\\}|\\{\\{).)*)\\}\\}");
  // Matches only statements that Jinja would run. Other text in such brackets is escaped.
  private static final Pattern STATEMENT =
      Pattern.compile(
          "\\{%[-+]?\\s*(?:if|elif|for|set|do|with|filter|call|macro)\\b((?:(?!%\\}|\\{\\{).)*)%\\}");
  private static final Pattern OPENING = Pattern.compile("\\{[{%#]");

  private Jinja() {}

  /** Escapes the text, so that Jinja prints it unchanged except for the instance data. */
  static String protect(String text) {
    if (!OPENING.matcher(text).find()) {
      return text;
    }
    if (isUsersTemplate(text)) {
      return quotesThatSurviveYaml(text, STATEMENT, EXPRESSION);
    }
    StringBuilder result = new StringBuilder(text.length() + 16);
    Matcher opening = OPENING.matcher(text);
    Matcher expression = EXPRESSION.matcher(text);
    int at = 0;
    while (opening.find(at)) {
      result.append(text, at, opening.start());
      if (refersToInstanceData(expression, opening.start(), text)) {
        result.append(singleQuoted(expression.group()));
        at = expression.end();
      } else if (refersToInstanceData(expression, opening.start() + 1, text)) {
        // Of three braces, the last two open the expression.
        result.append("{{ '{' }}");
        at = opening.start() + 1;
      } else {
        result.append("{{ '").append(opening.group()).append("' }}");
        at = opening.end();
      }
    }
    return result.append(text, at, text.length()).toString();
  }

  private static boolean refersToInstanceData(Matcher expression, int start, String text) {
    return expression.region(start, text.length()).lookingAt()
        && REFERENCE.matcher(expression.group(1)).find();
  }

  /**
   * Writes quotes inside expressions over instance data as single ones. A double quote would be
   * escaped where the text becomes a YAML scalar, and Jinja, which runs before YAML, would choke on
   * the backslash.
   */
  static String quotesThatSurviveYaml(String text) {
    return quotesThatSurviveYaml(text, EXPRESSION);
  }

  private static String quotesThatSurviveYaml(String text, Pattern... tags) {
    String result = text;
    for (Pattern tag : tags) {
      result =
          tag.matcher(result)
              .replaceAll(match ->
                  Matcher.quoteReplacement(
                      tag == STATEMENT || REFERENCE.matcher(match.group(1)).find()
                          ? singleQuoted(match.group())
                          : match.group()));
    }
    return result;
  }

  private static boolean isUsersTemplate(String text) {
    Pattern data = Pattern.compile(DATA);
    return STATEMENT.matcher(text).results().anyMatch(m -> data.matcher(m.group(1)).find());
  }

  private static String singleQuoted(String tag) {
    return tag.indexOf('\'') < 0 ? tag.replace('"', '\'') : tag;
  }
}
