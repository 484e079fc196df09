package io.clusterapi.workload.coredns;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of CoreDNS, without a vendor's suffix. */
public record CoreDnsVersion(int major, int minor, int patch)
    implements Comparable<CoreDnsVersion> {
  private static final Pattern TAG = Pattern.compile("v?([0-9]+)\\.([0-9]+)(?:\\.([0-9]+))?.*");
  private static final Pattern KUBERNETES = Pattern.compile("v?1\\.([0-9]+).*");

  /** The tag that kubeadm installs, by the first minor version of Kubernetes that has it. */
  private static final List<Map.Entry<Integer, String>> OF_KUBERNETES =
      List.of(
          Map.entry(38, "v1.14.7"),
          Map.entry(37, "v1.14.6"),
          Map.entry(36, "v1.14.2"),
          Map.entry(35, "v1.13.1"),
          Map.entry(34, "v1.12.1"),
          Map.entry(33, "v1.12.0"),
          Map.entry(31, "v1.11.3"),
          Map.entry(29, "v1.11.1"),
          Map.entry(27, "v1.10.1"),
          Map.entry(25, "v1.9.3"),
          Map.entry(23, "v1.8.6"),
          Map.entry(0, "v1.8.4"));

  /** The version a tag begins with; empty when it begins with none. */
  static Optional<CoreDnsVersion> ofTag(String tag) {
    Matcher version = TAG.matcher(tag);
    return version.matches()
        ? Optional.of(
            new CoreDnsVersion(
                Integer.parseInt(version.group(1)),
                Integer.parseInt(version.group(2)),
                version.group(3) == null ? 0 : Integer.parseInt(version.group(3))))
        : Optional.empty();
  }

  /** Tag of the image that kubeadm of this version installs. */
  static String tagOf(String kubernetesVersion) {
    Matcher version = KUBERNETES.matcher(kubernetesVersion);
    int minor = version.matches() ? Integer.parseInt(version.group(1)) : 0;
    return OF_KUBERNETES.stream()
        .filter(entry -> minor >= entry.getKey())
        .findFirst()
        .orElseThrow()
        .getValue();
  }

  @Override
  public int compareTo(CoreDnsVersion other) {
    return Comparator.comparingInt(CoreDnsVersion::major)
        .thenComparingInt(CoreDnsVersion::minor)
        .thenComparingInt(CoreDnsVersion::patch)
        .compare(this, other);
  }

  boolean isBefore(CoreDnsVersion other) {
    return compareTo(other) < 0;
  }

  @Override
  public String toString() {
    return "v" + major + "." + minor + "." + patch;
  }
}
