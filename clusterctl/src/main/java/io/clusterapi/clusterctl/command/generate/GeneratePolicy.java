package io.clusterapi.clusterctl.command.generate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.generate.PolicyNotes;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.core.InlineTemplate;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestInvalid;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code generate policy}: works without a management API. */
@Command(
    name = "policy",
    description = {
      "Prints the cloud permissions that a provider needs: an IAM policy, an Azure role, or vSphere's"
          + " privileges. Changes nothing.",
      "Permissions are grouped into features."
          + " If you specify neither -f nor --features, the policy covers most features, but not"
          + " those that let the provider grant permissions to other identities."
          + " Notes are printed to standard error."
    },
    footer = {
      "",
      "Examples:",
      "  clusterctl generate policy -i aws > policy.json",
      "  clusterctl generate policy -f cluster.yaml --features pools"
    })
final class GeneratePolicy implements Runnable {
  private final Terminal terminal;

  @Option(
      names = {"-i", "--infrastructure"},
      paramLabel = "PROVIDER",
      description = "Infrastructure provider. Default: the provider of the objects in the files.")
  private String infrastructure;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description =
          "Includes the permissions for the features that these manifests use; - reads standard input.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = "--features",
      paramLabel = "NAME",
      split = ",",
      description =
          "Includes the permissions for these features (see --list-features)."
              + " The feature named base, and the features that the -f manifests use, are always included.")
  private List<String> features = new ArrayList<>();

  @Option(
      names = "--list-features",
      description =
          "Lists the features (groups of permissions) that --features accepts, instead of printing the policy.")
  private boolean listFeatures;

  @Option(
      names = "--addons",
      description =
          "Prints the permissions that the cloud controller manager and the CSI driver need,"
              + " instead of the provider's permissions.")
  private boolean addons;

  GeneratePolicy(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    List<ObjectNode> objects = files.stream().flatMap(file -> read(file).stream()).toList();
    String provider = infrastructure == null ? providerOf(objects) : infrastructure;
    ProviderPolicy policy =
        ProviderCatalog.named(provider)
            .flatMap(addons ? ProviderDescriptor::addonPolicy : ProviderDescriptor::policy)
            .orElseThrow(() ->
                new Failure(
                    "There is no cloud permissions policy for %s.".formatted(provider), choice()));
    requireWhole(provider, objects);
    List<String> chosen = choose(provider, policy, objects);
    if (addons && policy.rights(chosen).isEmpty()) {
      throw new Failure(
          "The manifests given with -f contain no Helm chart that needs cloud permissions.",
          "Generate the files with clusterctl generate cluster --flavor complete, or omit -f.");
    }
    ProviderDescriptor descriptor = ProviderCatalog.named(provider).orElseThrow();
    if (listFeatures) {
      chosen.forEach(terminal.out()::println);
    } else if (descriptor.needsJointRole(objects)) {
      printJointRole(
          policy,
          chosen,
          (addons ? descriptor.policy() : descriptor.addonPolicy()).orElseThrow(),
          objects);
    } else {
      String document = policy.write(chosen, objects);
      terminal.data().println(document);
      Stream.concat(policy.notes(chosen).stream(), PolicyNotes.list(document).stream())
          .forEach(note -> terminal.err().println("note: " + note));
      if (!addons && !descriptor.addonRights(objects).isEmpty()) {
        terminal
            .err()
            .println(
                "note: The cluster's add-ons (Helm charts) need their own cloud permissions."
                    + " To print those permissions, add --addons.");
      }
    }
  }

  private void printJointRole(
      ProviderPolicy policy, List<String> chosen, ProviderPolicy other, List<ObjectNode> objects) {
    List<String> used = other.featuresOf(objects);
    terminal.data().println(policy.write(chosen, other.rights(used), objects));
    terminal
        .err()
        .println(
            "note: The provider and the add-ons share a cloud account, so this one role"
                + " covers both.");
    Stream.concat(policy.notes(chosen).stream(), other.notes(used).stream())
        .forEach(note -> terminal.err().println("note: " + note));
  }

  private List<ObjectNode> read(String file) {
    String text = InputText.read("-f", terminal.workingDirectory(), file, terminal.in());
    try {
      return Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList();
    } catch (ManifestInvalid e) {
      throw new Failure(file + ", " + e.getMessage() + ".", "");
    }
  }

  private String providerOf(List<ObjectNode> objects) {
    if (files.isEmpty()) {
      throw new Failure("Neither a provider nor a file is specified.", choice());
    }
    List<String> found = providers(objects);
    if (found.isEmpty()) {
      throw nothingOf("a provider");
    }
    if (found.size() > 1) {
      throw new Failure(
          "The files contain objects of several providers: %s."
              .formatted(String.join(" and ", found)),
          choice());
    }
    return found.getFirst();
  }

  /** A policy for a part of a cluster's objects would lack rights without a word. */
  private void requireWhole(String provider, List<ObjectNode> objects) {
    if (!files.isEmpty() && !providers(objects).contains(provider)) {
      throw nothingOf(provider);
    }
    boolean hasClass = objects.stream().anyMatch(object -> kind(object).equals("ClusterClass"));
    for (ObjectNode object : objects) {
      if (!hasClass && kind(object).equals("Cluster") && !object.at("/spec/topology").isEmpty()) {
        throw new Failure(
            "Cluster %s has spec.topology, but the files contain no ClusterClass."
                .formatted(object.at("/metadata/name").asText()),
            "Add the ClusterClass and its templates with another -f.");
      }
    }
  }

  private static Failure nothingOf(String provider) {
    return new Failure(
        "The manifests given with -f contain no object for the provider %s.".formatted(provider),
        "Use -f to specify all manifests of the cluster, including those of its ClusterClass.");
  }

  private List<String> choose(String provider, ProviderPolicy policy, List<ObjectNode> objects) {
    for (String feature : features) {
      if (!policy.features().contains(feature)) {
        throw new Failure(
            "The policy for %s has no feature %s.".formatted(provider, feature),
            "Choose from %s.".formatted(String.join(", ", policy.features())));
      }
    }
    if (files.isEmpty() && features.isEmpty()) {
      return listFeatures ? policy.features() : policy.defaultFeatures();
    }
    List<String> used = policy.featuresOf(objects);
    return policy.features().stream()
        .filter(feature -> used.contains(feature) || features.contains(feature))
        .toList();
  }

  private static List<String> providers(List<ObjectNode> objects) {
    return objects.stream()
        .flatMap(object -> InlineTemplate.kindsIn(object).stream())
        .flatMap(kind -> ProviderCatalog.ofKind(kind).stream())
        .map(ProviderDescriptor::name)
        .distinct()
        .toList();
  }

  private static String kind(ObjectNode object) {
    return object.path("kind").asText();
  }

  private static String choice() {
    List<String> names =
        ProviderCatalog.all().stream()
            .filter(provider -> provider.policy().isPresent())
            .map(ProviderDescriptor::name)
            .sorted()
            .toList();
    return "Choose one of %s with -i.".formatted(String.join(", ", names));
  }
}
