package io.clusterapi.e2e.documents;

import io.clusterapi.local.Component;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings that the sources of a module read, and the defaults that they give them. */
public final class SettingsInCode {
  /** A place that reads a key. */
  public record Use(String module, String key, Optional<String> standard) {}

  private static final String VALUE =
      "(\"[^\"]+\"|\\d[\\d_]*|true|false|(?:\\w+\\.)?[A-Z][A-Z_]+)(?=\\s*[,);])";
  private static final Pattern INJECTED =
      Pattern.compile(
          "@ConfigProperty\\(\\s*name = (\"capi\\.[^\"]+\"|(?:\\w+\\.)?[A-Z_]+)"
              + "(?:,\\s*defaultValue = (?:\"\" \\+ )?"
              + VALUE
              + ")?");
  private static final Pattern PROPERTY = Pattern.compile("(?m)^(capi\\.[a-z.-]+)=(.*)$");
  private static final Pattern MAPPING =
      Pattern.compile("@ConfigMapping\\(prefix = \"([^\"]+)\"\\)");
  private static final Pattern MAPPED =
      Pattern.compile(
          "(?:@WithName\\(\"([^\"]+)\"\\)\\s*)?(?:@WithDefault\\(\"([^\"]*)\"\\)\\s*)?"
              + "[\\w<>]+ (\\w+)\\(\\);");
  private static final Pattern PREFIX = Pattern.compile("String PREFIX = \"(capi\\.[a-z.]+\\.)\"");

  /** The default is the next argument, or that of an {@code orElse} on the value that was read. */
  private static final Pattern PREFIXED =
      Pattern.compile(
          "(?:PREFIX \\+ |properties, )\"([a-z][a-z0-9.-]*)\""
              + "(?:(?:, |(?:, \\w+\\.class)?\\)(?:\\.map\\([\\w:]+\\))?\\.orElse\\()"
              + VALUE
              + ")?");

  private static final Pattern NAMED =
      Pattern.compile(
          "(?:static final String \\w+ = (?=\"capi\\.(?:simulator|mirror|extensions|local|external|data)[.-]"
              + "|\"capi\\.kafka\\.prefix\")"
              + "|(?:keys\\.put|set\\.apply|\\.getOptionalValue)\\()\"(capi\\.[a-z.-]*[a-z])\"");

  private final String module;
  private final List<Path> files;
  private final List<Use> uses = new ArrayList<>();

  private SettingsInCode(String module, List<Path> files) {
    this.module = module;
    this.files = files;
  }

  static List<Use> of(String module) throws IOException {
    Path sources = Manual.ROOT.resolve(module).resolve("src/main");
    if (!Files.isDirectory(sources)) {
      return List.of();
    }
    try (Stream<Path> walk = Files.walk(sources)) {
      var code = new SettingsInCode(module, walk.filter(Files::isRegularFile).sorted().toList());
      code.files.forEach(code::collect);
      return code.uses;
    }
  }

  private void collect(Path file) {
    String name = file.getFileName().toString();
    if (name.endsWith(".properties")) {
      find(PROPERTY, Manual.text(file), match -> add(match.group(1), match.group(2)));
    } else if (name.endsWith(".java")) {
      String text = Manual.text(file);
      if (text.contains("\"capi.") || text.contains("@ConfigProperty")) {
        collectInJava(text);
        collectComputedKeys(name);
      }
    }
  }

  private void collectInJava(String text) {
    find(INJECTED, text, match -> add(value(match.group(1), text), value(match.group(2), text)));
    find(NAMED, text, match -> add(match.group(1), null));
    Matcher mapping = MAPPING.matcher(text);
    if (mapping.find()) {
      find(
          MAPPED,
          text,
          match -> {
            String name = match.group(1) == null ? kebab(match.group(3)) : match.group(1);
            add(mapping.group(1) + "." + name, match.group(2));
          });
    }
    Matcher prefix = PREFIX.matcher(text);
    if (prefix.find()) {
      find(
          PREFIXED,
          text,
          match -> {
            String key = prefix.group(1) + match.group(1);
            add(key.endsWith(".") ? key + "any" : key, value(match.group(2), text));
          });
    }
  }

  private void collectComputedKeys(String file) {
    if (file.equals("ServiceClient.java")) {
      add("capi.services.cluster.url", null);
    } else if (file.equals("Component.java")) {
      for (Component part : Component.values()) {
        add(part.portSetting(), Integer.toString(part.defaultPort()));
      }
    }
  }

  /** The value of a literal or of a constant of this module; null for anything else. */
  private String value(String expression, String text) {
    if (expression == null || expression.matches("true|false")) {
      return expression;
    }
    if (expression.startsWith("\"")) {
      return expression.substring(1, expression.length() - 1);
    }
    if (Character.isDigit(expression.charAt(0))) {
      return expression.replace("_", "");
    }
    int dot = expression.indexOf('.');
    String owner = dot < 0 ? text : textOfClass(expression.substring(0, dot));
    Matcher constant =
        Pattern.compile(" " + expression.substring(dot + 1) + " =\\s+" + VALUE).matcher(owner);
    return constant.find() ? value(constant.group(1), owner) : null;
  }

  private String textOfClass(String name) {
    return files.stream()
        .filter(file -> file.endsWith(name + ".java"))
        .findFirst()
        .map(Manual::text)
        .orElse("");
  }

  private void add(String key, String standard) {
    if (key != null && key.startsWith("capi.")) {
      uses.add(new Use(module, key, Optional.ofNullable(standard).filter(each -> !each.isEmpty())));
    }
  }

  private static void find(Pattern pattern, String text, Consumer<MatchResult> found) {
    pattern.matcher(text).results().forEach(found);
  }

  private static String kebab(String method) {
    return method.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }
}
