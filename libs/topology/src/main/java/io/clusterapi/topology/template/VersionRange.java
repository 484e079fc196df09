package io.clusterapi.topology.template;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/**
 * {@code semverCompare}: conditions joined by commas or spaces all have to hold, of groups joined
 * by {@code ||} one. A pre-release fits only a group that names one, such as {@code >= 1.33.0-0}.
 */
final class VersionRange {
  private static final String VERSION =
      "v?([0-9]+|[xX*])(?:\\.([0-9]+|[xX*]))?(?:\\.([0-9]+|[xX*]))?(?:-([0-9A-Za-z.-]+))?(?:\\+[0-9A-Za-z.-]+)?";
  private static final Pattern CONDITION =
      Pattern.compile("\\s*(=|==|!=|>|<|>=|=>|<=|=<|~|~>|\\^)?\\s*" + VERSION + "\\s*,?");
  private static final Pattern HYPHEN =
      Pattern.compile("(" + VERSION + ")\\s+-\\s+(" + VERSION + ")");

  private VersionRange() {}

  /** What {@code semver} gives. */
  record Version(String text, Map<String, Object> fields) {}

  static Version fields(Arguments a) {
    Semver version = version(a, 0);
    Map<String, Object> fields = new TreeMap<>();
    fields.put("Major", (long) version.getMajor());
    fields.put("Minor", (long) version.getMinor());
    fields.put("Patch", (long) version.getPatch());
    fields.put("Prerelease", String.join(".", version.getPreRelease()));
    fields.put("Metadata", String.join(".", version.getBuild()));
    fields.put("Original", a.text(0));
    fields.put("String", version.getVersion());
    return new Version(version.getVersion(), fields);
  }

  static boolean holds(Arguments a) {
    Semver version = version(a, 1).withClearedBuild();
    for (String group : a.text(0).split("\\|\\|")) {
      if (all(a, HYPHEN.matcher(group).replaceAll(VersionRange::bounds), version)) {
        return true;
      }
    }
    return false;
  }

  private static String bounds(java.util.regex.MatchResult range) {
    return ">=" + range.group(1) + ", <=" + range.group(6);
  }

  private static Semver version(Arguments a, int i) {
    Semver version = a.text(i).matches(VERSION) ? Semver.coerce(a.text(i)) : null;
    Semver exact = Semver.parse(a.text(i).replaceFirst("^v", ""));
    if (exact == null && version == null) {
      throw a.failure("wants a version such as v1.33.1 as argument " + (i + 1));
    }
    return exact != null ? exact : version;
  }

  private static boolean all(Arguments a, String group, Semver version) {
    Matcher condition = CONDITION.matcher(group);
    int end = 0;
    boolean holds = true;
    boolean considered = version.getPreRelease().isEmpty();
    while (end < group.length()) {
      if (!condition.find(end) || condition.start() != end) {
        throw a.failure(
            "wants conditions such as \">= 1.33.0, < 1.35\", found \"" + a.text(0) + '"');
      }
      holds &= holds(condition, version);
      considered |= condition.group(5) != null;
      end = condition.end();
    }
    return holds && considered;
  }

  private static boolean holds(Matcher condition, Semver version) {
    String operator = condition.group(1) == null ? "" : condition.group(1);
    Integer major = part(condition.group(2));
    Integer minor = major == null ? null : part(condition.group(3));
    Integer patch = minor == null ? null : part(condition.group(4));
    String pre = condition.group(5) == null ? "" : "-" + condition.group(5);
    if (major == null) {
      return !operator.equals("!=");
    }
    Semver low = new Semver(major + "." + or0(minor) + "." + or0(patch) + pre);
    // The first version beyond those that the given parts name.
    Semver next =
        minor == null
            ? new Semver(major + 1 + ".0.0-0")
            : patch == null ? after(major, minor) : low;
    boolean partial = patch == null;
    return switch (operator) {
      case "", "=", "==" -> partial ? within(version, low, next) : version.isEqualTo(low);
      case "!=" -> !(partial ? within(version, low, next) : version.isEqualTo(low));
      case ">" -> partial ? !version.isLowerThan(next) : version.isGreaterThan(low);
      case ">=", "=>" -> !version.isLowerThan(low);
      case "<" -> version.isLowerThan(low);
      case "<=", "=<" -> partial ? version.isLowerThan(next) : !version.isGreaterThan(low);
      case "~", "~>" ->
          within(
              version, low, minor == null ? new Semver(major + 1 + ".0.0-0") : after(major, minor));
      default -> within(version, low, caret(major, minor, patch));
    };
  }

  /** Up to the first part that is not 0. */
  private static Semver caret(int major, Integer minor, Integer patch) {
    if (major > 0 || minor == null) {
      return new Semver(major + 1 + ".0.0-0");
    }
    return minor > 0 || patch == null ? after(0, minor) : new Semver("0.0." + (patch + 1));
  }

  private static Semver after(int major, int minor) {
    return new Semver(major + "." + (minor + 1) + ".0-0");
  }

  private static boolean within(Semver version, Semver low, Semver next) {
    return !version.isLowerThan(low) && version.isLowerThan(next);
  }

  private static Integer part(String text) {
    return text == null || text.matches("[xX*]") ? null : Integer.valueOf(text);
  }

  private static int or0(Integer part) {
    return part == null ? 0 : part;
  }
}
