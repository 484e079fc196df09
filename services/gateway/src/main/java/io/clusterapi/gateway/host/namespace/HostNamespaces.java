package io.clusterapi.gateway.host.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.api.CollectionListener.Content;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.client.HostApi.Resource;
import io.clusterapi.gateway.namespace.KnownNamespaces;
import io.clusterapi.gateway.namespace.NamespaceSource;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.OwnerWatch;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Watches the host's namespaces, and keeps their copies in controlplane-svc up to date. A copy has
 * the host's labels, by which identities select, and is deleted with its original. Its annotations
 * record the services that have stored objects in the namespace.
 */
public final class HostNamespaces implements NamespaceSource {
  private static final String USED_BY = "used-by.capi.clusterapi.io/";
  private static final String NAME_LABEL = "kubernetes.io/metadata.name";
  private static final long RETRY_MILLIS = 1_000;

  private final Vertx vertx;
  private final HostApi api;
  private final Forwarding forwarding;
  private final Optional<OwnerWatch> copyWatch;

  /** The metadata of each namespace in the host. */
  private final Map<String, JsonNode> originals = new ConcurrentHashMap<>();

  /** The metadata of each Namespace in controlplane-svc. */
  private final Map<String, JsonNode> copies = new ConcurrentHashMap<>();

  /** The uses that this process has seen. They also count while a copy does not have them yet. */
  private final Map<String, Set<Owner>> uses = new ConcurrentHashMap<>();

  /** Namespaces whose copy is being written, or is about to be. */
  private final Set<String> updating = new HashSet<>();

  private Runnable observer = () -> {};
  private volatile boolean originalsListed;
  private volatile boolean copiesListed;
  private volatile boolean stopped;

  public HostNamespaces(Vertx vertx, HostApi api, Forwarding forwarding, Owners owners) {
    this.vertx = vertx;
    this.api = api;
    this.forwarding = forwarding;
    this.copyWatch =
        Optional.of(KnownNamespaces.KIND)
            .filter(owners::present)
            .map(kind ->
                new OwnerWatch(
                    vertx,
                    forwarding,
                    kind,
                    Content.METADATA,
                    KnownNamespaces.SELF,
                    new CopyListener()));
  }

  /** Sets the code that runs when a namespace appears, begins to go, or is gone. */
  public void observe(Runnable newObserver) {
    this.observer = newObserver;
  }

  public void start() {
    api.watch(Resource.all("", "namespaces"), Content.METADATA, new OriginalListener());
    copyWatch.ifPresent(watch -> watch.start(api.context()));
  }

  public void stop() {
    stopped = true;
    copyWatch.ifPresent(OwnerWatch::stop);
  }

  @Override
  public boolean isListed() {
    return originalsListed;
  }

  /** Whether {@link #isTerminating} knows both sides. */
  public boolean areCopiesListed() {
    return originalsListed && copiesListed;
  }

  public boolean exists(String namespace) {
    return originals.containsKey(namespace);
  }

  @Override
  public Future<Void> checkExists(String namespace) {
    return !originalsListed || exists(namespace)
        ? Future.succeededFuture()
        : read(namespace).mapEmpty();
  }

  /**
   * Reads a Namespace from the host, which may be ahead of the watch.
   *
   * @return fails with 404 if there is no such namespace, 503 if the host does not answer
   */
  public Future<ObjectNode> read(String namespace) {
    return api.get(ApiPaths.format(ApiPaths.of(KnownNamespaces.KIND, "", namespace)))
        .transform(result -> {
          Answer answer = result.result();
          if (answer != null && answer.ok()) {
            return Future.succeededFuture(answer.body());
          }
          return Future.failedFuture(
              answer != null && answer.code() < 500
                  ? ApiFailure.of(
                      404,
                      "NotFound",
                      "namespaces \"%s\" not found: create it in the host cluster"
                          .formatted(namespace))
                  : ApiFailure.unavailable(
                      2,
                      "cannot read namespace %s in the host cluster; try again shortly"
                          .formatted(namespace)));
        });
  }

  @Override
  public boolean isDeleting(String namespace) {
    return isDeleted(originals.get(namespace));
  }

  /** Whether the host deletes a namespace, or the gateway still empties it. */
  public boolean isTerminating(String namespace) {
    return isDeleting(namespace) || isDeleted(copies.get(namespace));
  }

  private static boolean isDeleted(JsonNode metadata) {
    return metadata != null && metadata.has("deletionTimestamp");
  }

  @Override
  public Optional<ObjectNode> labels(String namespace) {
    return Optional.ofNullable(originals.get(namespace))
        .map(metadata ->
            metadata.path("labels") instanceof ObjectNode labels
                ? labels.deepCopy()
                : Mapper.json().createObjectNode())
        .map(labels -> labels.put(NAME_LABEL, namespace));
  }

  @Override
  public void recordUse(String namespace, Owner owner) {
    if (uses.computeIfAbsent(namespace, _ -> ConcurrentHashMap.newKeySet()).add(owner)) {
      api.context().runOnContext(_ -> updateCopy(namespace));
    }
  }

  @Override
  public boolean mayHoldObjectsOf(String namespace, Owner owner) {
    JsonNode copy = copies.get(namespace);
    return !copiesListed
        || uses.getOrDefault(namespace, Set.of()).contains(owner)
        || (copy != null && copy.path("annotations").has(annotation(owner)));
  }

  private static String annotation(Owner owner) {
    return USED_BY + owner.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes the next change that a copy needs, and checks the copy again after a pause. The pause
   * keeps two gateways that see different labels from overwriting each other in a tight loop.
   */
  private void updateCopy(String namespace) {
    if (stopped || updating.contains(namespace)) {
      return;
    }
    planUpdate(namespace)
        .ifPresent(call -> {
          updating.add(namespace);
          forwarding
              .send(call)
              .compose(_ -> vertx.timer(RETRY_MILLIS))
              .onComplete(_ -> {
                updating.remove(namespace);
                updateCopy(namespace);
              });
        });
  }

  /**
   * Only a deletion that the gateway sees counts. A namespace that is simply missing in the host
   * keeps its objects: a gateway that was moved to another cluster would find all of them missing.
   */
  private Optional<ApiCall> planUpdate(String namespace) {
    JsonNode copy = copies.get(namespace);
    if (copy == null || isDeleted(copy)) {
      return Optional.empty();
    }
    Kind kind = KnownNamespaces.KIND;
    ApiPath path = ApiPaths.of(kind, "", namespace);
    if (isDeleting(namespace)) {
      return Optional.of(ApiCall.of("DELETE", kind, path, KnownNamespaces.SELF));
    }
    ObjectNode patch = Mapper.json().createObjectNode();
    labels(namespace)
        .filter(wanted -> !wanted.equals(copy.path("labels")))
        .ifPresent(wanted -> {
          ObjectNode labels = patch.withObject("/metadata/labels");
          copy.path("labels").fieldNames().forEachRemaining(labels::putNull);
          labels.setAll(wanted);
        });
    for (Owner owner : uses.getOrDefault(namespace, Set.of())) {
      if (!copy.path("annotations").has(annotation(owner))) {
        patch.withObject("/metadata/annotations").put(annotation(owner), "true");
      }
    }
    if (patch.isEmpty()) {
      return Optional.empty();
    }
    patch.withObject("/metadata").set("resourceVersion", copy.path("resourceVersion"));
    return Optional.of(
        ApiCall.of("PATCH", kind, path, KnownNamespaces.SELF).withBody(ApiCall.MERGE_PATCH, patch));
  }

  private void store(Map<String, JsonNode> side, ObjectNode namespace) {
    String name = CollectionListener.key(namespace);
    JsonNode metadata = namespace.withObject("/metadata").without("managedFields");
    JsonNode before = side.put(name, metadata);
    updateCopy(name);
    if (areCopiesListed() && (before == null || isDeleted(before) != isDeleted(metadata))) {
      observer.run();
    }
  }

  private final class OriginalListener implements CollectionListener {
    @Override
    public void onChanged(ObjectNode namespace) {
      store(originals, namespace);
    }

    @Override
    public void onDeleted(ObjectNode namespace) {
      String name = CollectionListener.key(namespace);
      JsonNode last = originals.remove(name);
      if (isDeleted(last)) {
        deleteCopy(name, copies.get(name));
      }
      observer.run();
    }

    @Override
    public void onListed() {
      originalsListed = true;
      observer.run();
    }
  }

  /** Deletes a copy that has outlived its original, because controlplane-svc was down. */
  private void deleteCopy(String namespace, JsonNode copy) {
    if (stopped || copy == null || isDeleted(copy)) {
      return;
    }
    Kind kind = KnownNamespaces.KIND;
    forwarding
        .send(
            ApiCall.of("DELETE", kind, ApiPaths.of(kind, "", namespace), KnownNamespaces.SELF)
                .withParameter("preconditions.uid", copy.path("uid").asText()))
        .onSuccess(answer -> {
          if (answer.code() >= 500) {
            vertx.setTimer(
                RETRY_MILLIS, _ -> deleteCopy(namespace, exists(namespace) ? null : copy));
          }
        });
  }

  private final class CopyListener implements CollectionListener {
    @Override
    public void onChanged(ObjectNode namespace) {
      store(copies, namespace);
    }

    @Override
    public void onDeleted(ObjectNode namespace) {
      copies.remove(CollectionListener.key(namespace));
      uses.remove(CollectionListener.key(namespace));
      observer.run();
    }

    @Override
    public void onListed() {
      copiesListed = true;
      observer.run();
    }
  }
}
