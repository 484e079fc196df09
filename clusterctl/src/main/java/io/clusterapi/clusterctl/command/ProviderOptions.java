package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.install.Choices;
import io.clusterapi.clusterctl.install.Text;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Upstream's options that name providers, each as {@code NAME[:VERSION]}. */
final class ProviderOptions {
  @Option(
      names = {"-i", "--infrastructure"},
      split = ",",
      paramLabel = "NAME",
      description =
          "Infrastructure providers, such as aws. clusterctl config repositories lists them.")
  private List<String> infrastructure = new ArrayList<>();

  @Option(names = "--core", paramLabel = "NAME", description = "The core provider: cluster-api.")
  private List<String> core = new ArrayList<>();

  @Option(
      names = {"-b", "--bootstrap"},
      paramLabel = "NAME",
      description = "The bootstrap provider: kubeadm.")
  private List<String> bootstrap = new ArrayList<>();

  @Option(
      names = {"-c", "--control-plane"},
      paramLabel = "NAME",
      description = "The control-plane provider: kubeadm.")
  private List<String> controlPlane = new ArrayList<>();

  @Option(
      names = {"--ipam", "--addon", "--runtime-extension"},
      hidden = true)
  private List<String> others = new ArrayList<>();

  /** The providers that the options name. */
  record Named(boolean core, boolean kubeadm, List<String> infrastructure) {
    boolean none() {
      return !core && !kubeadm && infrastructure.isEmpty();
    }
  }

  /** Refuses providers and versions that this build does not have. */
  Named check() {
    if (!others.isEmpty()) {
      throw Text.failure(
          "There is no IPAM, add-on or runtime extension provider \"" + others.get(0) + "\".",
          "clusterctl config repositories lists the providers.");
    }
    core.forEach(given -> name("--core", given, List.of("cluster-api")));
    bootstrap.forEach(given -> name("--bootstrap", given, List.of("kubeadm")));
    controlPlane.forEach(given -> name("--control-plane", given, List.of("kubeadm")));
    return new Named(
        !core.isEmpty(),
        !bootstrap.isEmpty() || !controlPlane.isEmpty(),
        infrastructure.stream()
            .map(given -> name("--infrastructure", given, Choices.PROVIDERS))
            .distinct()
            .toList());
  }

  private static String name(String option, String given, List<String> known) {
    String[] parts = given.split(":", 2);
    if (!known.contains(parts[0])) {
      throw Text.failure(
          "%s names \"%s\", which is no provider.".formatted(option, parts[0]),
          "Choose from: " + String.join(", ", known) + ".");
    }
    if (parts.length == 2 && !parts[1].equals("v" + Version.read())) {
      throw Text.failure(
          "%s asks for %s, but all providers of this clusterctl are v%s."
              .formatted(option, given, Version.read()),
          "Leave out the version, or use the clusterctl of that version.");
    }
    return parts[0];
  }
}
