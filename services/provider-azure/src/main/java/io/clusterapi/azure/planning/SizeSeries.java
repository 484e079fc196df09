package io.clusterapi.azure.planning;

import java.util.regex.Pattern;

/** The VM size series that Azure has closed to growth. */
public final class SizeSeries {
  /**
   * From Microsoft's "Previous-generation VM size series capacity growth restrictions", 2026-08-18.
   */
  private static final Pattern RESTRICTED =
      Pattern.compile(
          "(?i)Standard_(?:%s)"
              .formatted(
                  String.join(
                      "|",
                      "A#m?_v2",
                      "B#[lm]?s",
                      "DS?#(_v2)?",
                      "[DE]#[ad]?s?_v[34]",
                      "[FL]#s?(_v2)?",
                      "GS?#"))
              .replace("#", "[\\d-]+"));

  private SizeSeries() {}

  /** Whether new subscriptions cannot use the size, and others get no more quota for it. */
  public static boolean isRestricted(String size) {
    return RESTRICTED.matcher(size).matches();
  }
}
