package io.clusterapi.cluster.planning.preflight;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares Kubernetes versions, also those without a patch number or with a vendor's suffix. */
public final class Versions {
  private static final Pattern NUMBERS = Pattern.compile("v?1\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

  public static final Comparator<String> ORDER =
      Comparator.comparingInt(Versions::minor).thenComparingInt(version -> number(version, 2));

  private Versions() {}

  public static boolean isKnown(String version) {
    return minor(version) > 0;
  }

  /** 0 for a text that is no version. */
  public static int minor(String version) {
    return number(version, 1);
  }

  public static boolean isOlder(String version, String than) {
    return isKnown(version) && ORDER.compare(version, than) < 0;
  }

  private static int number(String version, int group) {
    Matcher numbers = NUMBERS.matcher(version);
    return numbers.lookingAt() && numbers.group(group) != null
        ? Integer.parseInt(numbers.group(group))
        : 0;
  }
}
