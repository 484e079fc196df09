package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Which Secrets and ConfigMaps an object names.
 *
 * @param identityNamespaces where the Secrets of each provider's cluster-scoped identities are
 */
public record NamedSources(Map<Owner, String> identityNamespaces) {

  /** Kinds whose objects name any. */
  static final List<Kind> KINDS =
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

  /** What users may supply for a cluster, by name alone. */
  private static final List<String> OF_CLUSTERS =
      List.of("ca", "etcd", "proxy", "sa", "apiserver-etcd-client", "kubeconfig");

  private static Optional<UsedObject.Reader> providerReader(Kind kind) {
    return ProviderCatalog.of(kind.owner())
        .map(provider -> provider.usedSecrets().get(kind.kind()));
  }

  private static Kind kind(String group, String name) {
    return Kinds.find(group, name)
        .orElseThrow(() -> new IllegalStateException(name + " is no kind"));
  }

  /** Secrets a cluster uses if its user has made them, and which are made for it otherwise. */
  static Set<Source> ofCluster(String namespace, String cluster) {
    Set<Source> sources = new HashSet<>();
    OF_CLUSTERS.forEach(suffix -> sources.add(Source.secret(namespace, cluster + "-" + suffix)));
    return sources;
  }

  /** Whether it may be a certificate or the kubeconfig of a cluster, which nothing may replace. */
  static boolean mayBeOfCluster(Source source) {
    return source.kind().equals(Source.SECRET)
        && OF_CLUSTERS.stream().anyMatch(suffix -> source.name().endsWith("-" + suffix));
  }

  Set<Source> of(Kind kind, JsonNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    JsonNode spec = object.path("spec");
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
      case "Cluster" -> sources.addAll(ofCluster(namespace, object.at("/metadata/name").asText()));
      case "Machine" -> bootstrap(spec, secret);
      case "MachineSet", "MachineDeployment" -> bootstrap(spec.at("/template/spec"), secret);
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

  /** With a config to make the data from, the Secret is made for the Machine. */
  private static void bootstrap(JsonNode machine, Consumer<JsonNode> secret) {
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
