package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.UsedObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Finds the Secrets and ConfigMaps that an object names.
 *
 * @param identityNamespaces the namespace of the Secrets of each provider's cluster-scoped
 *     identities
 */
public record NamedSources(Map<Owner, String> identityNamespaces) {
  private static final String TEMPLATE = "Template";

  /** The kinds whose objects use Secrets or ConfigMaps. */
  public static final List<Kind> KINDS =
      Stream.concat(
              Stream.of(
                  kind(Groups.CLUSTER, "Cluster"),
                  kind(Groups.CLUSTER, "Machine"),
                  kind(Groups.CLUSTER, "MachineSet"),
                  kind(Groups.CLUSTER, "MachineDeployment"),
                  kind(Groups.CONTROL_PLANE, "KubeadmControlPlane"),
                  kind(Groups.BOOTSTRAP, "KubeadmConfig"),
                  kind(Groups.BOOTSTRAP, "KubeadmConfigTemplate"),
                  kind(Groups.ADDONS, "ClusterResourceSet")),
              Kinds.all().stream().filter(kind -> providerReader(kind).isPresent()))
          .toList();

  /** The suffixes of the Secrets that a user may supply for a cluster, by name alone. */
  private static final List<String> CLUSTER_SECRETS =
      List.of("ca", "etcd", "proxy", "sa", "apiserver-etcd-client", "kubeconfig");

  /** Reads {@code capi.PROVIDER.identity-namespace}, as each provider does. */
  public static NamedSources read(Config config) {
    Map<Owner, String> namespaces = new TreeMap<>();
    for (ProviderDescriptor provider : ProviderCatalog.all()) {
      if (provider.kinds().stream().anyMatch(provider::usesIdentityNamespace)) {
        namespaces.put(
            provider.owner(),
            config
                .getOptionalValue("capi." + provider.name() + ".identity-namespace", String.class)
                .orElse(provider.namespace()));
      }
    }
    return new NamedSources(namespaces);
  }

  private static Optional<UsedObject.Reader> providerReader(Kind kind) {
    return ProviderCatalog.of(kind.owner())
        .map(provider -> provider.usedSecrets().get(kind.kind()));
  }

  private static Kind kind(String group, String name) {
    return Kinds.find(group, name)
        .orElseThrow(() -> new IllegalStateException(name + " is no kind"));
  }

  /**
   * Whether objects of a kind name sources, for their own use or for the objects made from them.
   */
  static boolean namesSources(Kind kind) {
    return KINDS.contains(kind) || instanceKind(kind).filter(KINDS::contains).isPresent();
  }

  /** The kind of the objects that are made from a template; empty for other kinds. */
  private static Optional<Kind> instanceKind(Kind kind) {
    String name = kind.kind();
    return name.endsWith(TEMPLATE)
        ? Kinds.find(kind.group(), name.substring(0, name.length() - TEMPLATE.length()))
        : Optional.empty();
  }

  /** The Secrets that a cluster uses if its user supplies them. Otherwise they are generated. */
  public static Set<Source> ofCluster(String namespace, String cluster) {
    Set<Source> sources = new HashSet<>();
    CLUSTER_SECRETS.forEach(
        suffix -> sources.add(Source.secret(namespace, cluster + "-" + suffix)));
    return sources;
  }

  /** Whether a source may be a cluster's certificate or kubeconfig, which is never replaced. */
  public static boolean mayBeOfCluster(Source source) {
    return source.kind().equals(Source.SECRET)
        && CLUSTER_SECRETS.stream().anyMatch(suffix -> source.name().endsWith("-" + suffix));
  }

  /** The sources that an object in the storage version names. */
  public Set<Source> of(Kind kind, JsonNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    if (kind.kind().equals("Cluster")) {
      return ofCluster(namespace, object.at("/metadata/name").asText());
    }
    return instanceKind(kind)
        .map(instance -> ofSpec(instance, namespace, object.at("/spec/template/spec")))
        .orElseGet(() -> ofSpec(kind, namespace, object.path("spec")));
  }

  private Set<Source> ofSpec(Kind kind, String namespace, JsonNode spec) {
    Set<Source> sources = new HashSet<>();
    Consumer<JsonNode> secret = name -> add(sources, Source.SECRET, namespace, name);
    Optional<UsedObject.Reader> reader = providerReader(kind);
    if (reader.isPresent()) {
      reader.get().read(spec, namespace, identityNamespaces.getOrDefault(kind.owner(), "")).stream()
          .filter(used -> !used.name().isEmpty() && !used.namespace().isEmpty())
          .forEach(used -> sources.add(Source.secret(used.namespace(), used.name())));
      return sources;
    }
    switch (kind.kind()) {
      case "Machine" -> addBootstrapData(spec, secret);
      case "MachineSet", "MachineDeployment" -> addBootstrapData(spec.at("/template/spec"), secret);
      case "ClusterResourceSet" -> {
        for (JsonNode resource : spec.path("resources")) {
          boolean map = resource.path("kind").asText().equals("ConfigMap");
          add(sources, map ? Source.CONFIG_MAP : Source.SECRET, namespace, resource.path("name"));
        }
      }
      default -> {
        // The contents of files and the passwords of users, wherever a kind keeps its kubeadm part.
        spec.findValues("contentFrom").forEach(from -> secret.accept(from.at("/secret/name")));
        spec.findValues("passwdFrom").forEach(from -> secret.accept(from.at("/secret/name")));
      }
    }
    return sources;
  }

  /** With a {@code configRef}, the Secret is generated for the Machine. */
  private static void addBootstrapData(JsonNode machine, Consumer<JsonNode> secret) {
    if (machine.at("/bootstrap/configRef").isMissingNode()) {
      secret.accept(machine.at("/bootstrap/dataSecretName"));
    }
  }

  private static void add(Set<Source> sources, Kind kind, String namespace, JsonNode name) {
    if (!name.asText().isEmpty() && !namespace.isEmpty()) {
      sources.add(new Source(kind, namespace, name.asText()));
    }
  }
}
