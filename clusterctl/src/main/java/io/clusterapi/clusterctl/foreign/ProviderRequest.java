package io.clusterapi.clusterctl.foreign;

import io.clusterapi.clusterctl.Failure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A provider as an option names it: {@code NAME[:VERSION][=LOCATION]}.
 *
 * @param version empty for the newest
 * @param location a file, folder or URL; empty for the location in the list of providers
 */
public record ProviderRequest(ProviderType type, String name, String version, String location) {
  private static final Pattern FORM =
      Pattern.compile("([a-z0-9](?:[a-z0-9-]{0,40}[a-z0-9])?)(?::(\\w[\\w.+-]*))?(?:=(.+))?");

  public static ProviderRequest parse(ProviderType type, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new Failure(
          "--%s is \"%s\", which is not a valid provider name.".formatted(type.word(), text),
          "Specify a provider as NAME, NAME:VERSION or NAME=FILE, with NAME in lower case.");
    }
    return new ProviderRequest(
        type,
        parts.group(1),
        parts.group(2) == null || parts.group(2).equals("latest") ? "" : parts.group(2),
        parts.group(3) == null ? "" : parts.group(3));
  }

  /** Upstream's value of the label {@code cluster.x-k8s.io/provider}. */
  public String label() {
    return type.word() + "-" + name;
  }

  public String option() {
    return "--" + type.word();
  }

  /** This request with a version, unless the user has chosen a version or a location. */
  public ProviderRequest orVersion(String installed) {
    return version.isEmpty() && location.isEmpty()
        ? new ProviderRequest(type, name, installed, location)
        : this;
  }
}
