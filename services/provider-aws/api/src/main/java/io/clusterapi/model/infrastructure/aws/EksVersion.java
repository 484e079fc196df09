package io.clusterapi.model.infrastructure.aws;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Kubernetes version as EKS knows it: without a patch number. */
public record EksVersion(int major, int minor) {
  private static final Pattern TEXT = Pattern.compile("v?([0-9]{1,3})\\.([0-9]{1,3})(\\..*)?");

  /** Reads {@code 1.34} or {@code v1.34.2}; empty for null and for any other text. */
  public static Optional<EksVersion> parse(String text) {
    return Optional.ofNullable(text)
        .map(TEXT::matcher)
        .filter(Matcher::matches)
        .map(found ->
            new EksVersion(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))));
  }

  public boolean isBefore(EksVersion other) {
    return major != other.major ? major < other.major : minor < other.minor;
  }

  public EksVersion next() {
    return new EksVersion(major, minor + 1);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
