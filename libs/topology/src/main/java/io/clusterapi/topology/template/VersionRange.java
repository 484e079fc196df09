package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;
import org.semver4j.SemverException;

/**
 * {@code semverCompare}. A range has groups joined by {@code ||}, and at least one group must
 * match. A group has conditions joined by commas or spaces, and all must hold. A pre-release
 * matches only a group that names a pre-release, such as {@code >= 1.33.0-0}.
 */
final class VersionRange {
  private static final String VERSION =
      "v?([0-9]{1,9}|[xX*])(?:\\.([0-9]{1,9}|[xX*]))?(?:\\.([0-9]{1,9}|[xX*]))?(?:-([0-9A-Za-z.-]+))?(?:\\+[0-9A-Za-z.-]+)?";
  private static final Pattern CONDITION =
      Pattern.compile("\\s*(=|==|!=|>|<|>=|=>|<=|=<|~|~>|\\^)?\\s*" + VERSION + "\\s*,?");
  private static final Pattern HYPHEN =
      Pattern.compile("(" + VERSION + ")\\s+-\\s+(" + VERSION + ")");

  private static final int MAX_LENGTH = 256;

  private VersionRange() {}

  /** The result of {@code semver}. */
  record Version(String text, Map<String, Object> fields) {}

  static Version parse(Arguments args) {
    Semver version = version(args, 0);
    Map<String, Object> fields = new TreeMap<>();
    fields.put("Major", (long) version.getMajor());
    fields.put("Minor", (long) version.getMinor());
    fields.put("Patch", (long) version.getPatch());
    fields.put("Prerelease", String.join(".", version.getPreRelease()));
    fields.put("Metadata", String.join(".", version.getBuild()));
    fields.put("Original", args.text(0));
    fields.put("String", version.getVersion());
    return new Version(version.getVersion(), fields);
  }

  static boolean matches(Arguments args) {
    spendOnParsing(args, 0);
    Semver version = version(args, 1).withClearedBuild();
    return groups(args).anyMatch(group -> matchesGroup(args, group, version));
  }

  /** Fails if {@link #matches} would fail for every version. It stops at a group that matches. */
  static void checkFirstGroup(Arguments args) {
    spendOnParsing(args, 0);
    groups(args).findFirst().ifPresent(group -> matchesGroup(args, group, Semver.ZERO));
  }

  private static Stream<String> groups(Arguments args) {
    return Stream.of(args.text(0).split("\\|\\|"))
        .map(group -> HYPHEN.matcher(group).replaceAll(VersionRange::bounds));
  }

  private static String bounds(java.util.regex.MatchResult range) {
    return ">=" + range.group(1) + ", <=" + range.group(6);
  }

  /** Java's regular expressions recurse for each part of a version. */
  private static void spendOnParsing(Arguments args, int i) {
    if (args.text(i).length() > MAX_LENGTH) {
      throw args.wrong(i, "at most " + MAX_LENGTH + " characters");
    }
    args.budget().spend(5L * Budget.STEP * (10 + args.text(i).length()));
  }

  private static Semver version(Arguments args, int i) {
    spendOnParsing(args, i);
    Semver version = args.text(i).matches(VERSION) ? Semver.coerce(args.text(i)) : null;
    Semver exact = Semver.parse(args.text(i).replaceFirst("^v", ""));
    if (exact == null && version == null) {
      throw args.failure("expects a version such as v1.33.1 as argument " + (i + 1));
    }
    return exact != null ? exact : version;
  }

  private static boolean matchesGroup(Arguments args, String group, Semver version) {
    Matcher condition = CONDITION.matcher(group);
    int end = 0;
    boolean holds = true;
    boolean considered = version.getPreRelease().isEmpty();
    while (end < group.length()) {
      if (!condition.find(end) || condition.start() != end) {
        throw args.failure(
            "expects version constraints such as \">= 1.33.0, < 1.35\", found \""
                + args.text(0)
                + '"');
      }
      holds &= holds(args, condition, version);
      considered |= condition.group(5) != null;
      end = condition.end();
    }
    return holds && considered;
  }

  private static boolean holds(Arguments args, Matcher condition, Semver version) {
    try {
      return holds(condition, version);
    } catch (SemverException _) {
      throw args.failure(
          "expects version constraints with a valid pre-release, such as \">= 1.33.0-rc.1\", found \""
              + args.text(0)
              + "\"; remove leading zeros and empty parts");
    } catch (NumberFormatException _) {
      throw args.failure(
          "expects each number in a version's pre-release suffix to have at most 18 digits");
    }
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
    Semver low = new Semver(major + "." + orZero(minor) + "." + orZero(patch) + pre);
    // The first version above all versions that the given parts match.
    Semver next =
        minor == null
            ? new Semver(major + 1 + ".0.0-0")
            : patch == null ? nextMinor(major, minor) : low;
    boolean partial = patch == null;
    return switch (operator) {
      case "", "=", "==" -> partial ? isWithin(version, low, next) : version.isEqualTo(low);
      case "!=" -> !(partial ? isWithin(version, low, next) : version.isEqualTo(low));
      case ">" -> partial ? !version.isLowerThan(next) : version.isGreaterThan(low);
      case ">=", "=>" -> !version.isLowerThan(low);
      case "<" -> version.isLowerThan(low);
      case "<=", "=<" -> partial ? version.isLowerThan(next) : !version.isGreaterThan(low);
      case "~", "~>" ->
          isWithin(
              version,
              low,
              minor == null ? new Semver(major + 1 + ".0.0-0") : nextMinor(major, minor));
      default -> isWithin(version, low, caret(major, minor, patch));
    };
  }

  /** The upper bound of {@code ^}: the first part that is not 0 must stay the same. */
  private static Semver caret(int major, Integer minor, Integer patch) {
    if (major > 0 || minor == null) {
      return new Semver(major + 1 + ".0.0-0");
    }
    return minor > 0 || patch == null ? nextMinor(0, minor) : new Semver("0.0." + (patch + 1));
  }

  private static Semver nextMinor(int major, int minor) {
    return new Semver(major + "." + (minor + 1) + ".0-0");
  }

  private static boolean isWithin(Semver version, Semver low, Semver next) {
    return !version.isLowerThan(low) && version.isLowerThan(next);
  }

  private static Integer part(String text) {
    return text == null || text.matches("[xX*]") ? null : Integer.valueOf(text);
  }

  private static int orZero(Integer part) {
    return part == null ? 0 : part;
  }
}
