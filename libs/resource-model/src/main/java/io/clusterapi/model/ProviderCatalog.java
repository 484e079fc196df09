package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The descriptors on the class path. A program has those of all providers when it depends on {@code
 * capi-provider-catalog}.
 */
public final class ProviderCatalog {
  private static final List<ProviderDescriptor> ALL =
      check(
          ServiceLoader.load(ProviderDescriptor.class, ProviderDescriptor.class.getClassLoader())
              .stream()
              .map(ServiceLoader.Provider::get)
              .sorted(Comparator.comparingInt(ProviderDescriptor::port))
              .toList());

  private ProviderCatalog() {}

  /** All providers, in the order of their ports. */
  public static List<ProviderDescriptor> all() {
    return ALL;
  }

  /** The names of all providers, in alphabetical order. */
  public static List<String> names() {
    return ALL.stream().map(ProviderDescriptor::name).sorted().toList();
  }

  public static Optional<ProviderDescriptor> named(String name) {
    return ALL.stream().filter(provider -> provider.name().equals(name)).findFirst();
  }

  /** Empty for a core service. */
  public static Optional<ProviderDescriptor> of(Owner owner) {
    return named(owner.id());
  }

  /** The provider of an infrastructure kind, such as {@code AWSMachine}. */
  public static Optional<ProviderDescriptor> ofKind(String kind) {
    return ALL.stream()
        .filter(provider -> provider.kinds().stream().anyMatch(own -> own.kind().equals(kind)))
        .findFirst();
  }

  /**
   * The field in which a machine template names an image that does not follow the Machine's
   * version, as a JSON pointer into the machine's spec.
   */
  public static Optional<String> findPinnedImage(JsonNode template) {
    return ofKind(template.path("kind").asText()).stream()
        .flatMap(provider -> provider.imageFields().stream())
        .filter(path -> {
          String image = machineSpec(template).at(path).asText();
          return !image.isEmpty() && !image.contains(".K8sVersion");
        })
        .findFirst();
  }

  /** The settings of new machines, in a template or in an infrastructure pool. */
  public static JsonNode machineSpec(JsonNode object) {
    return object.at(
        object.path("kind").asText().endsWith("Template") ? "/spec/template/spec" : "/spec");
  }

  /**
   * The namespace in which each provider reads the Secrets of cluster-scoped identities.
   *
   * @param settings returns the value of a setting
   */
  public static Map<Owner, String> identityNamespaces(Function<String, Optional<String>> settings) {
    Map<Owner, String> namespaces = new TreeMap<>();
    for (ProviderDescriptor provider : ALL) {
      if (provider.kinds().stream().anyMatch(provider::usesIdentityNamespace)) {
        namespaces.put(
            provider.owner(),
            settings
                .apply("capi." + provider.name() + ".identity-namespace")
                .orElse(provider.namespace()));
      }
    }
    return namespaces;
  }

  /** The descriptors that also implement another interface. */
  public static <T> List<T> implementing(Class<T> type) {
    return ALL.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Refuses descriptors that would share a topic, settings or a port. */
  static List<ProviderDescriptor> check(List<ProviderDescriptor> providers) {
    Set<String> names =
        new HashSet<>(Set.of("cluster", "machine", "controlplane", "bridge", "gateway"));
    Set<Integer> ports = new HashSet<>();
    for (ProviderDescriptor provider : providers) {
      String type = provider.getClass().getName();
      if (!provider.name().matches("[a-z][a-z0-9]*") || !names.add(provider.name())) {
        throw new IllegalStateException(
            "%s has the name \"%s\"; choose a lower-case word that no other service has"
                .formatted(type, provider.name()));
      }
      if (!ports.add(provider.port())) {
        throw new IllegalStateException(
            "%s has the port %d; choose a port that no other provider has"
                .formatted(type, provider.port()));
      }
    }
    return providers;
  }
}
