package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the objects that embedded resources name. It also reads specs that admission refuses. */
public final class AsoReferences {
  private AsoReferences() {}

  /** By kind, the readers of the credentials and of the Secrets that get a kubeconfig. */
  public static Map<String, UsedObject.Reader> secrets() {
    return readers(
        "Secret", AsoReferences::secretsOf, Stream.of(AsoKind.values()).map(AsoKind::kind));
  }

  /** By kind, the readers of the identity that lets its namesake Secret work without a password. */
  public static Map<String, UsedObject.Reader> identities() {
    return readers(
        "AzureClusterIdentity",
        entry -> Stream.of(EmbeddedResource.credentialSecretOf(entry)),
        AsoKind.names().stream());
  }

  private static Stream<String> secretsOf(JsonNode entry) {
    return Stream.concat(
        Stream.of(EmbeddedResource.credentialSecretOf(entry)),
        entry.at("/spec/operatorSpec/secrets").findValuesAsText("name").stream());
  }

  private static Map<String, UsedObject.Reader> readers(
      String usedKind, Function<JsonNode, Stream<String>> names, Stream<String> kinds) {
    UsedObject.Reader reader =
        (spec, namespace, _) ->
            spec.path("resources")
                .valueStream()
                .flatMap(names)
                .distinct()
                .map(name -> new UsedObject(usedKind, namespace, name))
                .toList();
    return kinds.collect(Collectors.toMap(kind -> kind, _ -> reader));
  }
}
