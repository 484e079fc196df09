package io.clusterapi.clusterctl.command.stack;

import io.clusterapi.clusterctl.foreign.ProviderRequest;
import io.clusterapi.clusterctl.foreign.ProviderType;
import io.clusterapi.clusterctl.install.Choices;
import io.clusterapi.clusterctl.install.Text;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Upstream's options that name providers, each as {@code NAME[:VERSION][=FILE]}. */
public final class ProviderOptions {
  private static final List<String> KUBEADM = List.of("kubeadm");

  @Option(
      names = {"-i", "--infrastructure"},
      split = ",",
      paramLabel = "NAME",
      description =
          "Infrastructure providers, such as aws. clusterctl config repositories lists them. For a foreign (third-party) provider, NAME=FILE specifies the file, directory or URL of its components.")
  private List<String> infrastructure = new ArrayList<>();

  @Option(names = "--core", paramLabel = "NAME", description = "The core provider: cluster-api.")
  private List<String> core = new ArrayList<>();

  @Option(
      names = {"-b", "--bootstrap"},
      split = ",",
      paramLabel = "NAME",
      description = "Bootstrap providers. kubeadm is built in.")
  private List<String> bootstrap = new ArrayList<>();

  @Option(
      names = {"-c", "--control-plane"},
      split = ",",
      paramLabel = "NAME",
      description = "Control-plane providers. kubeadm is built in.")
  private List<String> controlPlane = new ArrayList<>();

  @Option(
      names = "--addon",
      split = ",",
      paramLabel = "NAME",
      description = "Add-on providers, such as helm.")
  private List<String> addons = new ArrayList<>();

  @Option(names = "--ipam", split = ",", paramLabel = "NAME", description = "IPAM providers.")
  private List<String> addressManagers = new ArrayList<>();

  @Option(
      names = "--runtime-extension",
      split = ",",
      paramLabel = "NAME",
      description = "Runtime extension providers.")
  private List<String> extensions = new ArrayList<>();

  /**
   * The providers that the options name.
   *
   * @param infrastructure the built-in ones
   */
  public record Named(
      boolean core, boolean kubeadm, List<String> infrastructure, List<ProviderRequest> foreign) {
    public boolean none() {
      return !core && !kubeadm && infrastructure.isEmpty() && foreign.isEmpty();
    }
  }

  /** Refuses versions of the built-in providers that this build does not have. */
  public Named check() {
    for (String given : core) {
      String[] parts = given.split(":", 2);
      if (!parts[0].equals("cluster-api")) {
        throw Text.failure(
            "--core specifies \"%s\", which is not a core provider.".formatted(parts[0]),
            "Choose from: cluster-api.");
      }
      requireOwnVersion("--core", parts[0], parts.length == 2 ? parts[1] : "");
    }
    List<ProviderRequest> foreign = new ArrayList<>();
    List<String> own =
        sort(ProviderType.INFRASTRUCTURE, infrastructure, Choices.PROVIDERS, foreign);
    List<String> kubeadm = sort(ProviderType.BOOTSTRAP, bootstrap, KUBEADM, foreign);
    kubeadm.addAll(sort(ProviderType.CONTROL_PLANE, controlPlane, KUBEADM, foreign));
    sort(ProviderType.IPAM, addressManagers, List.of(), foreign);
    sort(ProviderType.ADDON, addons, List.of(), foreign);
    sort(ProviderType.RUNTIME_EXTENSION, extensions, List.of(), foreign);
    return new Named(
        !core.isEmpty(),
        !kubeadm.isEmpty(),
        own.stream().distinct().toList(),
        foreign.stream().distinct().toList());
  }

  /** Returns the names of the built-in providers, and adds the others to {@code foreign}. */
  private static List<String> sort(
      ProviderType type, List<String> given, List<String> builtIn, List<ProviderRequest> foreign) {
    List<String> own = new ArrayList<>();
    // Upstream's "-" skips a default provider.
    for (String text : given.stream().filter(name -> !name.equals("-")).toList()) {
      ProviderRequest request = ProviderRequest.parse(type, text);
      if (request.location().isEmpty() && builtIn.contains(request.name())) {
        requireOwnVersion(request.option(), request.name(), request.version());
        own.add(request.name());
      } else {
        foreign.add(request);
      }
    }
    return own;
  }

  private static void requireOwnVersion(String option, String name, String version) {
    if (!version.isEmpty() && !version.equals("v" + Version.read())) {
      throw Text.failure(
          "%s requests %s:%s, but all providers built into this clusterctl have version v%s."
              .formatted(option, name, version, Version.read()),
          "Omit the provider's version, or use the clusterctl release that matches the requested version.");
    }
  }
}
