package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource.Policy;
import io.clusterapi.model.infrastructure.azure.embedded.ResourceReference;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves owners and references by name among the objects of one cluster. */
public final class References {
  private record Entry(EmbeddedResource resource, Declaration holder) {}

  private final List<Entry> entries;
  private final Declaration own;

  /** An identifier is not known. The message tells the user why. */
  public static final class Unresolved extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean mistake;

    Unresolved(String message, boolean mistake) {
      super(message, null, false, false);
      this.mistake = mistake;
    }

    /** Whether the user must act. */
    public boolean isMistake() {
      return mistake;
    }
  }

  private final boolean complete;

  /**
   * @param other the cluster's other object with embedded resources, once it is known
   */
  public References(Declaration own, Optional<Declaration> other) {
    this.own = own;
    this.complete = other.isPresent();
    this.entries =
        Stream.concat(Stream.of(own), other.stream())
            .flatMap(
                holder -> holder.resources().stream().map(resource -> new Entry(resource, holder)))
            .toList();
  }

  public ObjectNode document(EmbeddedResource resource) {
    return resource.document(this::id);
  }

  public String id(EmbeddedResource resource) {
    return id(new Entry(resource, own));
  }

  public String id(ResourceReference reference) {
    return reference.byId() ? reference.armId() : id(named(reference));
  }

  private String id(Entry entry) {
    String subscription = entry.holder.subscription();
    EmbeddedResource resource = entry.resource;
    if (subscription.isEmpty()) {
      throw new Unresolved(
          "waiting for the subscription ID from " + entry.holder.login().identity(), false);
    }
    String parent = resource.owner().map(this::id).orElse("/subscriptions/" + subscription);
    if (!subscriptionOf(parent).equalsIgnoreCase(subscription)) {
      throw new Unresolved(
          ("%s is in subscription %s, but the credentials are for subscription %s: use an owner and"
                  + " credentials from the same subscription")
              .formatted(resource.field("spec.owner"), subscriptionOf(parent), subscription),
          true);
    }
    return resource.kind().id(parent, resource.azureName());
  }

  private Entry named(ResourceReference reference) {
    EmbeddedKind kind = reference.kind().orElseThrow();
    return entries.stream()
        .filter(entry ->
            entry.resource.kind() == kind && entry.resource.name().equals(reference.name()))
        .findFirst()
        .orElseThrow(() ->
            new Unresolved(
                ("%s references %s %s, which neither the infrastructure cluster nor the control"
                        + " plane declares: declare it, or give its armId")
                    .formatted(reference.field(), kind.kind(), reference.name()),
                complete));
  }

  /**
   * Why a resource cannot be created yet: its owner, or a resource that it refers to, is not ready.
   */
  public Optional<String> findAwaited(EmbeddedResource resource) {
    try {
      Set<String> needed =
          Stream.concat(resource.owner().stream(), resource.references().stream())
              .map(this::id)
              .map(ArmType::key)
              .collect(Collectors.toSet());
      return entries.stream()
          .filter(entry ->
              findId(entry).filter(id -> needed.contains(ArmType.key(id))).isPresent()
                  || precedesCluster(entry, resource))
          .filter(entry ->
              findPart(entry).filter(part -> AksParams.isTrue(part, AksParams.WORKED)).isEmpty())
          .map(entry -> "waiting for " + entry.resource)
          .findFirst();
    } catch (Unresolved unknown) {
      return Optional.of(unknown.getMessage());
    }
  }

  /**
   * The object's parts without those that must not be deleted. A part may not have applied its
   * policy yet.
   */
  public Parts withoutKept() {
    Map<String, PartState> parts = new TreeMap<>(own.parts().parts());
    own.resources().stream()
        .filter(resource -> resource.policy() != Policy.MANAGE)
        .flatMap(resource -> findPart(new Entry(resource, own)).stream())
        .forEach(part -> parts.remove(part.key()));
    return own.parts().with(parts);
  }

  /** The first pools may be in any declared subnet. */
  private static boolean precedesCluster(Entry entry, EmbeddedResource resource) {
    return resource.kind() == EmbeddedKind.MANAGED_CLUSTER
        && entry.resource.kind() == EmbeddedKind.SUBNET;
  }

  /** The part of a resource's owner, if the same object declares both. */
  Optional<PartState> findParent(EmbeddedResource resource) {
    return resource
        .owner()
        .map(this::id)
        .flatMap(parent ->
            own.resources().stream()
                .map(other -> new Entry(other, own))
                .filter(entry -> findId(entry).filter(parent::equalsIgnoreCase).isPresent())
                .findFirst())
        .flatMap(this::findPart);
  }

  private Optional<PartState> findPart(Entry entry) {
    return findId(entry)
        .flatMap(id -> entry.holder.parts().part(partKey(entry.resource.kind(), id)));
  }

  private Optional<String> findId(Entry entry) {
    try {
      return Optional.of(id(entry));
    } catch (Unresolved _) {
      return Optional.empty();
    }
  }

  /**
   * Such as {@code subnet/group/network/name}. The names in Azure decide, so a renamed entry keeps
   * its resource.
   */
  static String partKey(EmbeddedKind kind, String id) {
    if (kind == EmbeddedKind.MANAGED_CLUSTER) {
      return AksParams.KEY_CLUSTER;
    }
    String[] segments = id.split("/");
    StringBuilder key =
        new StringBuilder(AksParams.armType(kind).name()).append('/').append(segments[4]);
    for (int name = 8; name < segments.length; name += 2) {
      key.append('/').append(segments[name]);
    }
    return ArmType.key(key.toString());
  }

  static String subscriptionOf(String id) {
    return id.split("/")[2];
  }
}
