package io.clusterapi.docker.boot;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills in the host name and the instance's identifier where bootstrap data names them in Jinja. It
 * is no template engine: that would run a user's program in the process that controls the engine.
 */
record InstanceData(String hostname, String instance) {
  private static final String HEADER = "## template: jinja\n";
  private static final Pattern OPENING = Pattern.compile("\\{[{%#]");

  /** The bootstrap provider writes a user's own braces as such a literal. */
  private static final Pattern LITERAL = Pattern.compile("\\{\\{ *'([^'\\\\\n]{0,200})' *}}");

  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\{\\{ *(?:ds\\.meta_data|v1)?(?:\\.?([a-z_]{1,40})|\\['([a-z_-]{1,40})']) *}}");

  /** The data as cloud-init would render it. */
  String render(String data) {
    if (!data.startsWith(HEADER)) {
      return data;
    }
    StringBuilder rendered = new StringBuilder(data.length());
    Matcher opening = OPENING.matcher(data);
    Matcher literal = LITERAL.matcher(data);
    Matcher variable = VARIABLE.matcher(data);
    int at = HEADER.length();
    while (opening.find(at)) {
      rendered.append(data, at, opening.start());
      if (literal.region(opening.start(), data.length()).lookingAt()) {
        rendered.append(literal.group(1));
        at = literal.end();
      } else if (variable.region(opening.start(), data.length()).lookingAt()) {
        rendered.append(value(variable.group(1) == null ? variable.group(2) : variable.group(1)));
        at = variable.end();
      } else {
        throw new UnusableBootstrapData(
            "uses Jinja for something other than the host name and the instance ID in line "
                + data.substring(0, opening.end()).lines().count());
      }
    }
    return rendered.append(data, at, data.length()).toString();
  }

  private String value(String name) {
    return switch (name.replace('-', '_')) {
      case "hostname", "local_hostname" -> hostname;
      case "instance_id" -> instance;
      default -> throw new UnusableBootstrapData("uses the Jinja variable " + name);
    };
  }
}
