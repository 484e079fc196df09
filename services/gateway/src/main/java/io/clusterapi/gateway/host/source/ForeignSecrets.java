package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.model.Kind;
import io.clusterapi.model.LeftVersions;
import java.util.HashSet;
import java.util.Set;

/**
 * The Secrets that a Cluster or Machine exchanges with foreign providers, which know only the host
 * (ADR 0053).
 *
 * @param toHost the Secrets that such a provider reads
 * @param fromHost the Secrets that such a provider writes for a provider of ours
 */
record ForeignSecrets(Set<Source> toHost, Set<Source> fromHost) {
  static final ForeignSecrets NONE = new ForeignSecrets(Set.of(), Set.of());

  static ForeignSecrets of(Kind kind, JsonNode object) {
    String namespace = object.at("/metadata/namespace").asText();
    JsonNode spec = object.path("spec");
    boolean infrastructure = isForeign(spec.path("infrastructureRef"));
    if (kind.kind().equals("Cluster") && infrastructure) {
      return new ForeignSecrets(
          NamedSources.ofCluster(namespace, object.at("/metadata/name").asText()), Set.of());
    }
    if (!kind.kind().equals("Machine")
        || !(infrastructure || isForeign(spec.at("/bootstrap/configRef")))) {
      return NONE;
    }
    Set<Source> toHost =
        new HashSet<>(NamedSources.ofCluster(namespace, spec.path("clusterName").asText()));
    Set<Source> fromHost = new HashSet<>();
    String data = spec.at("/bootstrap/dataSecretName").asText();
    if (!data.isEmpty()) {
      (infrastructure ? toHost : fromHost).add(Source.secret(namespace, data));
    }
    return new ForeignSecrets(toHost, fromHost);
  }

  private static boolean isForeign(JsonNode reference) {
    return reference.has("kind")
        && LeftVersions.ofProcess()
            .isForeign(reference.path("apiGroup").asText(), reference.path("kind").asText());
  }
}
