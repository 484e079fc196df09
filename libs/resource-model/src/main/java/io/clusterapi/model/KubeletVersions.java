package io.clusterapi.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the version that a kubelet reports with the declared one. */
public final class KubeletVersions {
  /** EKS and its images take a minor version, and choose the patch release themselves. */
  private static final Pattern EKS = Pattern.compile("(v\\d+\\.\\d+\\.)\\d+-eks-.*");

  /** A vendor's build of a release. A pre-release is another version. */
  private static final Pattern SUFFIX = Pattern.compile("(\\+|-(?!alpha|beta|rc)).+");

  private KubeletVersions() {}

  public static boolean matches(String reported, String declared) {
    Matcher eks = EKS.matcher(reported);
    if (eks.matches()) {
      return declared.startsWith(eks.group(1));
    }
    return reported.equals(declared)
        || (reported.startsWith(declared)
            && SUFFIX.matcher(reported.substring(declared.length())).matches());
  }
}
