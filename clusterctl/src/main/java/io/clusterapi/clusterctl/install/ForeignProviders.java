package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Applied;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.ResourceType;
import io.clusterapi.clusterctl.foreign.Components;
import io.clusterapi.clusterctl.foreign.ProviderRequest;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.StandIns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs and deletes the objects of foreign providers. */
final class ForeignProviders {
  private static final String NAMESPACE = "Namespace";

  private final Host host;

  ForeignProviders(Host host) {
    this.host = host;
  }

  Optional<ForeignRecord> find(String label) {
    return ForeignRecord.list(host).stream()
        .filter(found -> found.label().equals(label))
        .findFirst();
  }

  /** A second run must not upgrade a provider because a newer release has appeared. */
  ProviderRequest pin(ProviderRequest request) {
    return find(request.label()).map(found -> request.orVersion(found.version())).orElse(request);
  }

  /** Whether the gateway serves the object's kind, as it does an ExtensionConfig. */
  static boolean isOfGateway(ObjectId id) {
    return Kinds.findByApiVersion(id.apiVersion(), id.kind())
        .filter(kind -> !kind.ofKubernetes())
        .isPresent();
  }

  /** Applies a provider, and deletes the objects that only its earlier version had. */
  List<Applied> install(Components provider) {
    String label = provider.request().label();
    List<ObjectId> earlier = find(label).map(ForeignRecord::objects).orElse(List.of());
    List<ObjectNode> objects =
        provider.objects().stream().map(object -> place(object, provider)).toList();
    List<ObjectId> wanted = objects.stream().map(ObjectId::of).toList();
    List<ObjectId> obsolete =
        earlier.stream().filter(id -> wanted.stream().noneMatch(id::sameObject)).toList();
    save(provider, wanted, obsolete);

    List<Applied> applied = new ArrayList<>(apply(objects, id -> id.kind().equals(NAMESPACE)));
    List<ObjectId> definitions = wanted.stream().filter(ForeignProviders::isDefinition).toList();
    definitions.forEach(this::deleteStandIn);
    applied.addAll(apply(objects, ForeignProviders::isDefinition));
    awaitKinds(definitions, wanted);
    // Webhooks come after the other objects, since no Pod answers them yet.
    Predicate<ObjectId> late = id -> id.runsPods() || id.kind().endsWith("WebhookConfiguration");
    applied.addAll(apply(objects, id -> !holdsObjects(id) && !late.test(id)));
    applied.addAll(apply(objects, late));

    deleteUnshared(label, obsolete.stream().filter(id -> !holdsObjects(id)).toList());
    save(provider, wanted, obsolete.stream().filter(ForeignProviders::holdsObjects).toList());
    return applied;
  }

  private void save(Components provider, List<ObjectId> wanted, List<ObjectId> earlier) {
    new ForeignRecord(
            provider.request().label(),
            provider.version(),
            Stream.concat(wanted.stream(), earlier.stream()).toList())
        .save(host);
  }

  /** A copy with the provider's namespace if it lacks one, and with none if its kind has none. */
  private ObjectNode place(ObjectNode object, Components provider) {
    ObjectId id = ObjectId.of(object);
    ObjectNode copy = object.deepCopy();
    if (!isNamespaced(id, provider)) {
      copy.withObject("/metadata").remove("namespace");
    } else if (id.namespace().isEmpty()) {
      copy.withObject("/metadata")
          .put("namespace", ObjectId.of(provider.ofKind(NAMESPACE).getFirst()).name());
    }
    return copy;
  }

  private boolean isNamespaced(ObjectId id, Components provider) {
    return provider.ofKind(Components.DEFINITION).stream()
        .filter(definition -> definition.at("/spec/names/kind").asText().equals(id.kind()))
        .map(definition -> definition.at("/spec/scope").asText().equals("Namespaced"))
        .findFirst()
        .or(() -> Kinds.findByApiVersion(id.apiVersion(), id.kind()).map(kind -> kind.namespaced()))
        .or(() -> host.api().type(id.apiVersion(), id.kind()).map(ResourceType::namespaced))
        .orElseThrow();
  }

  private List<Applied> apply(List<ObjectNode> objects, Predicate<ObjectId> test) {
    return objects.stream()
        .filter(object -> test.test(ObjectId.of(object)))
        .map(host.api()::applyOnServer)
        .toList();
  }

  /** The gateway has left a CRD of this name for a provider of ours that ran here before. */
  private void deleteStandIn(ObjectId definition) {
    if (host.get(definition).filter(StandIns::isStandIn).isPresent()) {
      host.delete(definition);
      host.await(
          List.of(definition),
          () -> host.get(definition).stream().map(_ -> definition + " is being deleted").toList());
    }
  }

  /** Waits until the host serves the kinds of all objects, also its own and the gateway's. */
  private void awaitKinds(List<ObjectId> definitions, List<ObjectId> objects) {
    host.await(
        definitions,
        () ->
            definitions.stream()
                .filter(id ->
                    host.get(id).filter(found -> Readiness.has(found, "Established")).isEmpty())
                .map(id -> id + " is not established")
                .toList());
    host.await(
        List.of(),
        () -> {
          for (ObjectId id : objects) {
            if (!host.serves(id)) {
              host.api().forgetKinds();
              // No watch reports a change of discovery, and a failure makes the wait ask again.
              throw Text.failure(
                  "the Kubernetes cluster's API does not serve the kind " + id.kind() + " yet", "");
            }
          }
          return List.of();
        });
  }

  /** The provider's Deployments and their like. */
  List<ObjectId> listWorkloads(Components provider) {
    return find(provider.request().label()).stream()
        .flatMap(found -> found.ofKind("Deployment").stream())
        .toList();
  }

  /** The Clusters, Machines and pools that refer to a kind of the provider. */
  List<String> listUsers(ForeignRecord provider) {
    Set<String> kinds =
        readDefinitions(provider)
            .map(found ->
                found.at("/spec/group").asText() + "/" + found.at("/spec/names/kind").asText())
            .collect(Collectors.toSet());
    for (String kind : List.of("Cluster", "Machine", "MachinePool")) {
      List<String> users =
          host.api().list("cluster.x-k8s.io/v1beta2", kind, "").items().stream()
              .filter(object ->
                  object.path("spec").findParents("apiGroup").stream()
                      .anyMatch(reference ->
                          kinds.contains(
                              reference.path("apiGroup").asText()
                                  + "/"
                                  + reference.path("kind").asText())))
              .map(ForeignProviders::describe)
              .toList();
      if (!users.isEmpty()) {
        return users;
      }
    }
    return List.of();
  }

  /** The objects of the provider's kinds, except those that its components file installed. */
  List<String> listObjects(ForeignRecord provider) {
    return readDefinitions(provider)
        .flatMap(definition ->
            Components.listServed(definition).stream()
                .filter(version -> isStored(definition, version))
                .flatMap(version ->
                    host.list(version, definition.at("/spec/names/kind").asText(), "").stream()))
        .filter(object -> provider.objects().stream().noneMatch(ObjectId.of(object)::sameObject))
        .map(ForeignProviders::describe)
        .toList();
  }

  /** Only the stored version needs no conversion webhook. */
  private static boolean isStored(JsonNode definition, String apiVersion) {
    return definition
        .at("/spec/versions")
        .valueStream()
        .anyMatch(version ->
            version.path("storage").asBoolean()
                && apiVersion.endsWith("/" + version.path("name").asText()));
  }

  private Stream<ObjectNode> readDefinitions(ForeignRecord provider) {
    return provider.ofKind(Components.DEFINITION).stream().flatMap(id -> host.get(id).stream());
  }

  private static String describe(JsonNode object) {
    ObjectId id = ObjectId.of(object);
    return id.kind() + " " + (id.namespace().isEmpty() ? "" : id.namespace() + "/") + id.name();
  }

  /**
   * Deletes a provider. Its record stays while its CRDs or its namespace do.
   *
   * @param definitions whether also its CRDs
   * @param namespace whether also its namespace
   */
  void delete(ForeignRecord provider, boolean definitions, boolean namespace) {
    Predicate<ObjectId> stays =
        id -> (isDefinition(id) && !definitions) || (id.kind().equals(NAMESPACE) && !namespace);
    List<ObjectId> going =
        new ArrayList<>(provider.objects().stream().filter(stays.negate()).toList());
    // Without their Pods, the webhooks would refuse the other deletions.
    going.sort(Comparator.comparing(id -> !id.kind().endsWith("WebhookConfiguration")));
    deleteUnshared(provider.label(), going);
    List<ObjectId> rest = provider.objects().stream().filter(stays).toList();
    if (rest.isEmpty()) {
      host.delete(provider.id());
    } else {
      new ForeignRecord(provider.label(), "", rest).save(host);
    }
    host.say(
        "Deleted %s.%s%s"
            .formatted(
                provider.label(),
                definitions ? "" : " Its CRDs and their objects are kept.",
                namespace ? "" : " Its namespace is kept."));
  }

  /** Providers of one project may share objects, such as their namespace. */
  private void deleteUnshared(String label, List<ObjectId> objects) {
    List<ObjectId> ofOthers =
        ForeignRecord.list(host).stream()
            .filter(other -> !other.label().equals(label))
            .flatMap(other -> other.objects().stream())
            .toList();
    objects.stream()
        .filter(id -> ofOthers.stream().noneMatch(id::sameObject))
        .forEach(this::deleteObject);
  }

  /** A gateway that is down must not keep the administrator from deleting a provider. */
  private void deleteObject(ObjectId id) {
    try {
      host.delete(id);
    } catch (Failure failure) {
      if (!isOfGateway(id)) {
        throw failure;
      }
      host.say("Warning: %s stays: %s".formatted(id, failure.getMessage()));
    }
  }

  private static boolean isDefinition(ObjectId id) {
    return id.kind().equals(Components.DEFINITION);
  }

  /** Whether the deletion of this object deletes objects of users. */
  private static boolean holdsObjects(ObjectId id) {
    return isDefinition(id) || id.kind().equals(NAMESPACE);
  }
}
