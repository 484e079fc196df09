package io.clusterapi.model.upstream;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds, versions and fields that {@code fields.md} lists as rejected, as having no effect, or
 * as omitted. The providers' tests check the first two kinds of tables against the code.
 */
final class DocumentedLimits {
  static final String REJECTED = "rejected";
  static final String OMITTED = "omitted";

  private static final Map<String, String> SECTIONS =
      Map.of("### Rejected", REJECTED, "### No effect", "ignored", "## Omitted", OMITTED);
  private static final Pattern ROW = Pattern.compile("\\| (`[^|]*`) \\|.*");
  private static final Pattern ITEM = Pattern.compile("- (?:`([^`]+)` of )?([^:]+): (.*)");
  private static final Pattern KIND = Pattern.compile("\\b[A-Z]\\w+");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern CHOICE = Pattern.compile("(.*?)\\{([^}]*)}(.*)");

  private final Map<String, Set<String>> types = new HashMap<>();

  DocumentedLimits(String page) {
    String type = null;
    for (String line : page.lines().toList()) {
      if (line.startsWith("#")) {
        type = SECTIONS.get(line);
      } else if (type != null) {
        for (String field : readFields(line).toList()) {
          types.computeIfAbsent(field, _ -> new TreeSet<>()).add(type);
        }
      }
    }
  }

  /**
   * Holds {@code rejected} if some or all values are, {@code ignored} for no effect, and {@code
   * omitted}. A template has the limits of the objects that are created from it.
   *
   * @param path of a field, or the name of a version, or empty for the kind itself
   */
  Set<String> find(String kind, String path) {
    Set<String> own = types.getOrDefault((kind + " " + path).strip(), Set.of());
    return own.isEmpty() && kind.endsWith("Template")
        ? find(kind.replaceFirst("Template$", ""), path.replaceFirst("^spec\\.template\\.", ""))
        : own;
  }

  private static Stream<String> readFields(String line) {
    Matcher row = ROW.matcher(line);
    if (row.matches()) {
      return CODE.matcher(row.group(1)).results().flatMap(code -> expand(code.group(1)));
    }
    Matcher item = ITEM.matcher(line);
    if (!item.matches()) {
      return Stream.empty();
    }
    String parent = item.group(1) == null ? " spec." : " spec." + item.group(1) + ".";
    List<String> names = CODE.matcher(item.group(3)).results().map(one -> one.group(1)).toList();
    return KIND.matcher(item.group(2))
        .results()
        .flatMap(kind -> names.stream().flatMap(name -> expand(kind.group() + parent + name)));
  }

  /** {@code spec.{a, b}} stands for two fields. */
  private static Stream<String> expand(String fields) {
    Matcher choice = CHOICE.matcher(fields);
    return choice.matches()
        ? Stream.of(choice.group(2).split(", "))
            .flatMap(name -> expand(choice.group(1) + name + choice.group(3)))
        : Stream.of(fields);
  }
}
