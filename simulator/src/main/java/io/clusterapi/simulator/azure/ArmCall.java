package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.ResourceKey;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.Transaction;
import io.clusterapi.simulator.cloud.View;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One call while it is carried out.
 *
 * @param body empty for calls without one
 * @param ifMatch ETag that has to be the present one; empty for any
 * @param onlyNew whether what exists must not be written over ({@code If-None-Match: *})
 * @param view what is there, and for writes the {@link Transaction}
 */
public record ArmCall(ArmId id, ObjectNode body, String ifMatch, boolean onlyNew, View view) {

  public static Scope scope(String subscription) {
    return new Scope(AzureCloud.CLOUD, subscription, "");
  }

  /** A call that Azure itself makes on a resource. */
  public static ArmCall on(Resource resource, View view) {
    return new ArmCall(ArmId.parse(resource.text("id")), Documents.object(), "", false, view);
  }

  /** A further call in the same transaction. */
  public ArmCall to(ArmId other, ObjectNode document) {
    return new ArmCall(other, document, "", false, view);
  }

  public Scope scope() {
    return scope(id.subscription());
  }

  public Transaction transaction() {
    return (Transaction) view;
  }

  public Optional<Resource> find(ArmId other) {
    return view.find(key(other));
  }

  public Collection<Resource> list(String type) {
    return view.list(scope(), typeKey(type));
  }

  /** The resources of a type that are nested in another. */
  public List<Resource> children(ArmId parent, AzureType type) {
    String prefix = parent.key() + "/";
    return list(type.arm()).stream().filter(one -> one.id().startsWith(prefix)).toList();
  }

  /** The resource in which the called one is nested. */
  public Resource parent() {
    return find(id.parent())
        .orElseThrow(() ->
            new ArmError(
                404,
                "ParentResourceNotFound",
                "Failed to perform the operation on a nested resource. Parent resource '%s' not found."
                    .formatted(id.parent().name())));
  }

  static String groupPrefix(String subscription, String group) {
    return ("/subscriptions/" + subscription + "/resourceGroups/" + group + "/")
        .toLowerCase(Locale.ROOT);
  }

  public static ResourceKey key(ArmId id) {
    return new ResourceKey(scope(id.subscription()), typeKey(id.type()), id.key());
  }

  public static String typeKey(String type) {
    return type.toLowerCase(Locale.ROOT);
  }
}
