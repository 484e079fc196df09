package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.runtime.ExtensionConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Finds the Secrets and ConfigMaps that an object names.
 *
 * @param identityNamespaces the namespace of the Secrets of each provider's cluster-scoped
 *     identities
 */
public record NamedSources(Map<Owner, String> identityNamespaces) {
  /** The kinds whose objects name any. */
  public static final List<Kind> KINDS =
      Stream.concat(UsedSecrets.KINDS.stream(), Stream.of(Kinds.of(ExtensionConfig.class)))
          .toList();

  /** The suffixes of the Secrets that a user may supply for a cluster, by name alone. */
  private static final List<String> CLUSTER_SECRETS =
      List.of("ca", "etcd", "proxy", "sa", "apiserver-etcd-client", "kubeconfig");

  /** Reads {@code capi.PROVIDER.identity-namespace}, as each provider does. */
  public static NamedSources read(Config config) {
    return new NamedSources(
        ProviderCatalog.identityNamespaces(key -> config.getOptionalValue(key, String.class)));
  }

  /** The Secrets that a cluster uses if its user supplies them. Otherwise they are generated. */
  public static Set<Source> ofCluster(String namespace, String cluster) {
    Set<Source> sources = new HashSet<>();
    CLUSTER_SECRETS.forEach(
        suffix -> sources.add(Source.secret(namespace, cluster + "-" + suffix)));
    return sources;
  }

  /** The sources that an object in the storage version names. */
  public Set<Source> of(Kind kind, JsonNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    if (kind.kind().equals("Cluster")) {
      return ofCluster(namespace, object.at("/metadata/name").asText());
    }
    if (kind.type() == ExtensionConfig.class) {
      String[] secret =
          object.at("/metadata/annotations").path(ExtensionConfig.INJECT_CA).asText().split("/", 2);
      return secret.length == 2 ? Set.of(Source.secret(secret[0], secret[1])) : Set.of();
    }
    return UsedSecrets.find(kind, object, identityNamespaces.getOrDefault(kind.owner(), ""))
        .stream()
        .map(Source::of)
        .collect(Collectors.toSet());
  }
}
