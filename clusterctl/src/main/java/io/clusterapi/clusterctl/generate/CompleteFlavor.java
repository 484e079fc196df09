package io.clusterapi.clusterctl.generate;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.ProviderCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The built-in flavor with add-ons. All clouds share its network plug-ins (ADR 0070). */
public final class CompleteFlavor {
  public static final String NAME = "complete";

  /** The same cluster, created from a ClusterClass whose Clusters share the add-ons. */
  public static final String TOPOLOGY = "complete-topology";

  /** The label in which a Cluster of this flavor names its plug-in. */
  public static final String LABEL = Groups.NETWORK_LABEL;

  private static final String VARIABLE = "NETWORK_PLUGIN";
  private static final String NONE = "none";
  private static final List<String> PLUGINS = List.of("cilium", "calico");
  private static final Pattern REPOSITORY = Pattern.compile("(?m)^  repoURL: (\\S+)$");

  private CompleteFlavor() {}

  public static boolean hasAddons(String flavor) {
    return flavor.equals(NAME) || flavor.equals(TOPOLOGY);
  }

  public static boolean existsFor(String infrastructure) {
    return ProviderCatalog.named(BuiltInTemplates.providerOf(infrastructure))
        .filter(provider -> provider.flavors().contains(NAME))
        .isPresent();
  }

  /** The repositories of the charts of all clouds and plug-ins. */
  public static List<String> listRepositories() {
    return Stream.concat(
            ProviderCatalog.names().stream()
                .filter(CompleteFlavor::existsFor)
                .map(provider -> BuiltInTemplates.read(provider, NAME)),
            PLUGINS.stream().map(CompleteFlavor::readChart))
        .flatMap(CompleteFlavor::findRepositories)
        .distinct()
        .toList();
  }

  /** The lines that tell what the user must do for the add-ons of a template. */
  public static List<String> listNeeds(String template, Function<String, Optional<String>> values) {
    List<String> needs = new ArrayList<>();
    if (choosePlugin(values).equals(NONE)) {
      needs.add("No Node becomes Ready until you install a CNI plugin.");
    }
    List<String> repositories = findRepositories(template).toList();
    if (!repositories.isEmpty()) {
      needs.add(
          "If the management plane runs on Kubernetes, give it the following setting, so that it"
              + " is allowed to use the chart repositories (see docs/guide/network.md):");
      needs.add("capi.addons.allowed-repositories=" + String.join(",", repositories));
    }
    return needs;
  }

  /** The documents to append to the provider's template. */
  static String readPlugin(Function<String, Optional<String>> values) {
    String plugin = choosePlugin(values);
    return plugin.equals(NONE) ? "" : readChart(plugin);
  }

  private static String choosePlugin(Function<String, Optional<String>> values) {
    String plugin =
        values.apply(VARIABLE).filter(name -> !name.isEmpty()).orElse(PLUGINS.getFirst());
    if (!plugin.equals(NONE) && !PLUGINS.contains(plugin)) {
      throw new Failure(
          "%s is \"%s\", which is not a built-in CNI plugin.".formatted(VARIABLE, plugin),
          "Choose %s, or %s to install your own.".formatted(String.join(", ", PLUGINS), NONE));
    }
    return plugin;
  }

  private static String readChart(String plugin) {
    return BuiltInTemplates.readFile("network/" + plugin + ".yaml");
  }

  private static Stream<String> findRepositories(String template) {
    return REPOSITORY.matcher(template).results().map(found -> found.group(1));
  }
}
