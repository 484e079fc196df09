package io.clusterapi.bridge.planning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A kind of the host that fulfils a contract.
 *
 * @param version the newest served version that the contract's label lists
 */
public record Definition(
    String group, String kind, String plural, String version, Contract contract) {
  /** Kubernetes' order of versions: alpha, beta, then released, each by its numbers. */
  private static final Comparator<String> AGE =
      Comparator.<String>comparingInt(
              version -> version.contains("alpha") ? 0 : version.contains("beta") ? 1 : 2)
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  /** Reads a CustomResourceDefinition; empty unless it is namespaced and names a contract. */
  public static Optional<Definition> of(JsonNode crd) {
    if (!crd.at("/spec/scope").asText().equals("Namespaced")) {
      return Optional.empty();
    }
    return Stream.of(Contract.values())
        .flatMap(contract ->
            findVersion(crd, contract).stream()
                .map(version ->
                    new Definition(
                        crd.at("/spec/group").asText(),
                        crd.at("/spec/names/kind").asText(),
                        crd.at("/spec/names/plural").asText(),
                        version,
                        contract)))
        .findFirst();
  }

  /** The newest contract of each API version that a CustomResourceDefinition's labels list. */
  public static Map<String, Contract> listContracts(JsonNode crd) {
    Map<String, Contract> contracts = new HashMap<>();
    for (Contract contract : Contract.values()) {
      streamVersions(crd, contract).forEach(version -> contracts.putIfAbsent(version, contract));
    }
    return contracts;
  }

  public boolean isTemplate() {
    return kind.endsWith("Template");
  }

  /** Whether the host serves objects of a CustomResourceDefinition. */
  public static boolean isServed(JsonNode crd) {
    return !servedVersions(crd).isEmpty()
        && crd.at("/status/conditions")
            .valueStream()
            .filter(condition -> condition.path("type").asText().equals("Established"))
            .anyMatch(condition -> condition.path("status").asText().equals("True"));
  }

  private static Optional<String> findVersion(JsonNode crd, Contract contract) {
    return streamVersions(crd, contract).max(AGE);
  }

  private static Stream<String> streamVersions(JsonNode crd, Contract contract) {
    return Stream.of(crd.at("/metadata/labels").path(contract.label()).asText().split("_", -1))
        .filter(servedVersions(crd)::contains);
  }

  private static List<String> servedVersions(JsonNode crd) {
    return crd.at("/spec/versions")
        .valueStream()
        .filter(version -> version.path("served").asBoolean())
        .map(version -> version.path("name").asText())
        .toList();
  }

  /** The path of the kind's collection in a namespace. */
  public String path(String namespace) {
    return "/apis/%s/%s/namespaces/%s/%s".formatted(group, version, namespace, plural);
  }
}
