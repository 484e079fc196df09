package io.clusterapi.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/** Compares the version that a kubelet reports with the declared one. */
public final class KubeletVersions {
  /** How many minor versions a kubelet may be behind its API server. */
  public static final int MAX_SKEW = 3;

  private static final Pattern MINOR = Pattern.compile("(v\\d+\\.\\d+\\.)\\d+-.*");

  /** A vendor's build of a release. A pre-release is another version. */
  private static final Pattern SUFFIX = Pattern.compile("(\\+|-(?!alpha|beta|rc)).+");

  private KubeletVersions() {}

  public static boolean matches(String reported, String declared) {
    Matcher build = MINOR.matcher(reported);
    if (build.matches()
        && ProviderCatalog.all().stream().anyMatch(provider -> provider.choosesPatchOf(reported))) {
      return declared.startsWith(build.group(1));
    }
    return reported.equals(declared)
        || (reported.startsWith(declared)
            && SUFFIX.matcher(reported.substring(declared.length())).matches());
  }

  /** Whether a version is the declared one or a later one. A cloud may upgrade by itself. */
  public static boolean hasReached(String reported, String declared) {
    Semver running = Semver.coerce(reported);
    Semver wanted = Semver.coerce(declared);
    return running != null && wanted != null && !running.isLowerThan(wanted);
  }
}
