package io.clusterapi.gateway.namespace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.api.Namespaces;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.OwnerClient;
import io.clusterapi.gateway.routing.OwnerConnections;
import io.clusterapi.gateway.routing.OwnerWatch;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.gateway.write.Writes;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.Namespace;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Watches the Namespace objects in controlplane-svc. It creates the object of a namespace at its
 * first use, and empties a namespace that is being deleted.
 */
@Singleton
public class KnownNamespaces implements Namespaces {
  public static final Kind KIND = Kinds.of(Namespace.class);

  /** The user as whom the gateway creates and empties namespaces. */
  public static final User SELF = new User(DeletionGuard.NAMESPACES, "", List.of());

  /** As long as Kubernetes waits. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Logger LOG = Logger.getLogger(KnownNamespaces.class);
  private static final long RETRY_MILLIS = 1_000;

  private final Vertx vertx;
  private final OwnerClient client;
  private final Forwarding forwarding;
  private final Owners owners;
  private final NamespaceSource source;
  private final NamespaceDeletion deletion;
  private final OwnerWatch watch;

  /** For each stored namespace, whether it is being deleted. */
  private final Map<String, Boolean> terminating = new ConcurrentHashMap<>();

  private final Map<String, Future<Void>> creations = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  @Inject
  KnownNamespaces(
      Vertx vertx, OwnerConnections connections, Writes writes, NamespaceSource source) {
    this(
        vertx,
        connections.client(),
        connections.forwarding(),
        connections.owners(),
        writes,
        source,
        GRACE);
  }

  /**
   * @param grace how long a deleted namespace keeps its contents
   */
  public KnownNamespaces(
      Vertx vertx,
      OwnerClient client,
      Forwarding forwarding,
      Owners owners,
      Writes writes,
      NamespaceSource source,
      Duration grace) {
    this.vertx = vertx;
    this.client = client;
    this.forwarding = forwarding;
    this.owners = owners;
    this.source = source;
    List<Kind> served = Kinds.all().stream().filter(owners::present).toList();
    this.deletion =
        new NamespaceDeletion(vertx, forwarding, writes, source, served, grace, Clock.systemUTC());
    this.watch =
        new OwnerWatch(
            vertx, forwarding, KIND, CollectionListener.Content.METADATA, SELF, new Listener());
  }

  /** Starts the watch, and creates the objects of namespaces that are in use without one. */
  public void start() {
    if (owners.present(KIND)) {
      watch.start(vertx.getOrCreateContext());
    }
    ensureExists("default");
    owners.present().forEach(this::recordUsesOf);
  }

  /** Stops all work. The next gateway that starts continues it. */
  @PreDestroy
  public void stop() {
    stopped = true;
    watch.stop();
  }

  /** The names of the stored namespaces. */
  public Set<String> names() {
    return Set.copyOf(terminating.keySet());
  }

  @Override
  public boolean isTerminating(String namespace) {
    return terminating.getOrDefault(namespace, false) || source.isDeleting(namespace);
  }

  @Override
  public Future<Void> checkExists(String namespace) {
    return source.checkExists(namespace);
  }

  @Override
  public boolean mayEmpty(String namespace, Kind kind) {
    return !source.isDeleting(namespace)
        || !terminating.containsKey(namespace)
        || deletion.hasReached(namespace, kind);
  }

  @Override
  public void recordUse(String namespace, Owner owner) {
    source.recordUse(namespace, owner);
    ensureExists(namespace);
  }

  private void ensureExists(String namespace) {
    if (terminating.containsKey(namespace) || !owners.present(KIND)) {
      return;
    }
    if (!source.isListed()) {
      // Without the host's labels the namespace could pass a selector that is meant to exclude it.
      retry(() -> ensureExists(namespace));
      return;
    }
    Promise<Void> created = Promise.promise();
    if (creations.putIfAbsent(namespace, created.future()) != null) {
      return;
    }
    ObjectNode object = Mapper.json().createObjectNode();
    object.put("apiVersion", "v1").put("kind", "Namespace");
    ObjectNode metadata = object.putObject("metadata").put("name", namespace);
    source.labels(namespace).ifPresent(labels -> metadata.set("labels", labels));
    forwarding
        .send(
            ApiCall.of("POST", KIND, ApiPaths.of(KIND, "", ""), SELF)
                .withBody(ApiCall.JSON, object))
        .onSuccess(answer -> {
          creations.remove(namespace);
          created.complete();
          if (answer.ok() || answer.code() == 409) {
            terminating.putIfAbsent(namespace, false);
          } else if (answer.code() >= 500 || answer.code() == 423 || answer.code() == 429) {
            LOG.debugf("cannot create the Namespace object of %s yet; trying again", namespace);
            retry(() -> ensureExists(namespace));
          } else {
            LOG.warnf(
                "cannot create the Namespace object for namespace %s: %s",
                namespace, answer.message());
          }
        });
  }

  @Override
  public Future<Void> awaitCreations() {
    List<Future<Void>> open = List.copyOf(creations.values());
    return open.isEmpty() ? Future.succeededFuture() : Future.join(open).mapEmpty();
  }

  /** Records the namespaces in which a service holds objects. Retries until the service answers. */
  private void recordUsesOf(Owner owner) {
    client
        .namespacesInUse(owner)
        .onSuccess(names -> names.forEach(name -> recordUse(name, owner)))
        .onFailure(_ -> retry(() -> recordUsesOf(owner)));
  }

  private void retry(Runnable work) {
    if (!stopped) {
      vertx.setTimer(RETRY_MILLIS, _ -> work.run());
    }
  }

  private final class Listener implements CollectionListener {
    private final Set<String> watched = new HashSet<>();

    @Override
    public void onChanged(ObjectNode namespace) {
      String name = CollectionListener.key(namespace);
      boolean deleted = namespace.path("metadata").has("deletionTimestamp");
      watched.add(name);
      terminating.put(name, deleted);
      if (deleted) {
        deletion.begin(name, namespace.at("/metadata/uid").asText());
      }
    }

    @Override
    public void onDeleted(ObjectNode namespace) {
      watched.remove(CollectionListener.key(namespace));
      terminating.remove(CollectionListener.key(namespace));
    }

    /** Forgets namespaces that were created and deleted while the watch was down. */
    @Override
    public void onListed() {
      if (terminating.keySet().retainAll(watched)) {
        // A use that came before the list has created no object for them.
        owners.present().forEach(KnownNamespaces.this::recordUsesOf);
      }
    }
  }
}
