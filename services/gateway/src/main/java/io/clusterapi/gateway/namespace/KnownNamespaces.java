package io.clusterapi.gateway.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.follow.CollectionApi;
import io.clusterapi.gateway.http.Forwarding;
import io.clusterapi.gateway.http.Namespaces;
import io.clusterapi.gateway.http.OwnerClient;
import io.clusterapi.gateway.http.OwnerConnections;
import io.clusterapi.gateway.http.Owners;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.Namespace;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.parsetools.RecordParser;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * All namespaces, followed at the service that stores them. A namespace nobody has made gets its
 * object when something is stored in it; one that is being deleted is emptied.
 */
@Singleton
public class KnownNamespaces implements Namespaces {
  static final Kind KIND = Kinds.of(Namespace.class);

  /** On whose behalf namespaces are made and emptied. */
  static final User SELF = new User("system:capi:namespaces", "", List.of());

  /** As long as Kubernetes waits. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Logger LOG = Logger.getLogger(KnownNamespaces.class);
  private static final String COLLECTION = "/api/v1/namespaces";
  private static final long AGAIN_MILLIS = 1_000;
  private static final String NAME_LABEL = "kubernetes.io/metadata.name";
  private static final String DEFAULT = "default";

  private final Vertx vertx;
  private final OwnerClient client;
  private final Forwarding forwarding;
  private final Owners owners;
  private final NamespaceDeletion deletion;

  /** Whether each namespace is being deleted. */
  private final Map<String, Boolean> terminating = new ConcurrentHashMap<>();

  /** The metadata of each stored namespace. */
  private final Map<String, JsonNode> stored = new ConcurrentHashMap<>();

  private final Map<String, Future<Void>> making = new ConcurrentHashMap<>();
  private Optional<HostNamespaces> host = Optional.empty();
  private volatile boolean stopped;

  @Inject
  KnownNamespaces(Vertx vertx, OwnerConnections parts) {
    this(vertx, parts.client(), parts.forwarding(), parts.owners(), GRACE);
  }

  /**
   * @param grace how long a namespace that is to be deleted keeps its contents
   */
  public KnownNamespaces(
      Vertx vertx, OwnerClient client, Forwarding forwarding, Owners owners, Duration grace) {
    this.vertx = vertx;
    this.client = client;
    this.forwarding = forwarding;
    this.owners = owners;
    List<Kind> served = Kinds.all().stream().filter(owners::present).toList();
    this.deletion =
        new NamespaceDeletion(vertx, client, forwarding, served, grace, Clock.systemUTC());
  }

  /**
   * Goes by the namespaces of a host cluster: objects are made in those only, and leave with them.
   */
  public void followHost(CollectionApi api) {
    HostNamespaces namespaces = new HostNamespaces(vertx, api, this::leave, this::copyLabels);
    host = Optional.of(namespaces);
    namespaces.start();
  }

  /** Gives a namespace the labels it has in the host cluster, since identities select by them. */
  private void copyLabels(String namespace) {
    JsonNode metadata = stored.get(namespace);
    Optional<ObjectNode> wanted = hostLabels(namespace);
    if (metadata == null || wanted.isEmpty() || wanted.get().equals(metadata.path("labels"))) {
      return;
    }
    ObjectNode patch = Mapper.json().createObjectNode();
    ObjectNode labels =
        patch
            .putObject("metadata")
            .put("resourceVersion", metadata.path("resourceVersion").asText())
            .putObject("labels");
    metadata.path("labels").fieldNames().forEachRemaining(labels::putNull);
    labels.setAll(wanted.get());
    client
        .send(
            KIND,
            HttpMethod.PATCH,
            COLLECTION + "/" + namespace,
            "application/merge-patch+json",
            Mapper.toBytes(patch),
            SELF.name())
        .onComplete(
            reply -> {
              if (reply.failed() || !reply.result().ok()) {
                later(() -> copyLabels(namespace));
              }
            });
  }

  private Optional<ObjectNode> hostLabels(String namespace) {
    return host.flatMap(cluster -> cluster.labels(namespace))
        .map(
            labels ->
                labels instanceof ObjectNode some
                    ? some.deepCopy()
                    : Mapper.json().createObjectNode())
        .map(labels -> labels.put(NAME_LABEL, namespace));
  }

  /** Begins to empty a namespace that the host cluster deletes. */
  private void leave(String namespace) {
    client
        .send(KIND, HttpMethod.DELETE, COLLECTION + "/" + namespace, null, null, SELF.name())
        .onComplete(
            reply -> {
              // Without the object there is nothing in it.
              if (reply.failed() || (!reply.result().ok() && reply.result().code() != 404)) {
                later(() -> leave(namespace));
              }
            });
  }

  /** Follows the namespaces from now on, and makes those that are in use without an object. */
  public void start() {
    follow();
    used(DEFAULT);
    owners.present().forEach(this::adopt);
  }

  /** Lets go of everything; what is under way is taken up by the next gateway that starts. */
  @PreDestroy
  public void stop() {
    stopped = true;
    host.ifPresent(HostNamespaces::stop);
  }

  @Override
  public boolean isTerminating(String namespace) {
    return terminating.getOrDefault(namespace, false)
        || host.map(cluster -> cluster.isLeaving(namespace)).orElse(false);
  }

  @Override
  public boolean isMissing(String namespace) {
    return host.map(cluster -> cluster.isMissing(namespace)).orElse(false);
  }

  @Override
  public boolean mayEmpty(String namespace, Kind kind) {
    boolean leaves = host.map(cluster -> cluster.isLeaving(namespace)).orElse(false);
    return !leaves || !terminating.containsKey(namespace) || deletion.hasReached(namespace, kind);
  }

  @Override
  public void used(String namespace) {
    if (terminating.containsKey(namespace)) {
      return;
    }
    if (host.isPresent() && !host.get().isListed()) {
      // Without the host's labels it could pass a selector that is meant to keep it out.
      later(() -> used(namespace));
      return;
    }
    Promise<Void> made = Promise.promise();
    if (making.putIfAbsent(namespace, made.future()) != null) {
      return;
    }
    ObjectNode object = Mapper.json().createObjectNode();
    object.put("apiVersion", "v1").put("kind", "Namespace");
    ObjectNode metadata = object.putObject("metadata").put("name", namespace);
    hostLabels(namespace).ifPresent(labels -> metadata.set("labels", labels));
    client
        .send(
            KIND,
            HttpMethod.POST,
            COLLECTION,
            "application/json",
            Mapper.toBytes(object),
            SELF.name())
        .onComplete(
            reply -> {
              making.remove(namespace);
              made.complete();
              int code = reply.succeeded() ? reply.result().code() : 500;
              if (code < 300 || code == 409) {
                terminating.putIfAbsent(namespace, false);
              } else if (code < 500 && code != 429) {
                LOG.warnf(
                    "cannot create the Namespace object of %s: controlplane-svc answered %d",
                    namespace, code);
              } else {
                LOG.debugf("cannot create the Namespace object of %s yet; trying again", namespace);
                later(() -> used(namespace));
              }
            });
  }

  @Override
  public Future<Void> settled() {
    List<Future<Void>> open = List.copyOf(making.values());
    return open.isEmpty() ? Future.succeededFuture() : Future.join(open).mapEmpty();
  }

  /** Makes the namespaces one service holds objects in; tried until the service answers. */
  private void adopt(Owner owner) {
    client
        .namespacesInUse(owner)
        .onSuccess(names -> names.forEach(this::used))
        .onFailure(away -> later(() -> adopt(owner)));
  }

  private void follow() {
    forwarding
        .openWatch(
            KIND.owner(),
            COLLECTION
                + "?watch=true&allowWatchBookmarks=true&sendInitialEvents=true"
                + "&resourceVersionMatch=NotOlderThan",
            SELF)
        .onSuccess(this::listen)
        .onFailure(away -> later(this::follow));
  }

  private void listen(HttpClientResponse answer) {
    Set<String> current = new HashSet<>();
    answer.handler(RecordParser.newDelimited("\n", line -> told(line, current)));
    answer.exceptionHandler(cut -> later(this::follow));
    answer.endHandler(over -> later(this::follow));
    answer.resume();
  }

  private void told(Buffer line, Set<String> current) {
    JsonNode event = NamespaceDeletion.read(line);
    JsonNode metadata = event.path("object").path("metadata");
    String name = metadata.path("name").asText();
    switch (event.path("type").asText()) {
      case "ADDED", "MODIFIED" -> {
        boolean leaving = metadata.has("deletionTimestamp");
        current.add(name);
        terminating.put(name, leaving);
        stored.put(name, metadata);
        // Not at once: two gateways that see different labels would overwrite each other in a loop.
        host.ifPresent(cluster -> later(() -> copyLabels(name)));
        if (leaving) {
          deletion.begin(name, metadata.path("uid").asText());
        }
      }
      case "DELETED" -> {
        current.remove(name);
        terminating.remove(name);
        stored.remove(name);
      }
      case "BOOKMARK" -> {
        if (metadata.path("annotations").has("k8s.io/initial-events-end")) {
          // Others went while nobody listened.
          terminating.keySet().retainAll(current);
          stored.keySet().retainAll(current);
        }
      }
      default -> LOG.debugf("the watch of namespaces ends: %s", event);
    }
  }

  private void later(Runnable work) {
    if (!stopped) {
      vertx.setTimer(AGAIN_MILLIS, id -> work.run());
    }
  }
}
