package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.follow.CollectionApi;
import io.clusterapi.gateway.follow.CollectionApi.Content;
import io.clusterapi.gateway.follow.FollowedCollection;
import io.clusterapi.gateway.host.HostClient;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.host.source.CopyPlan.Step;
import io.clusterapi.gateway.http.Forwarding;
import io.clusterapi.gateway.http.HostObjects;
import io.clusterapi.gateway.http.OwnerClient;
import io.clusterapi.gateway.http.OwnerCollections;
import io.clusterapi.gateway.http.Owners;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Keeps controlplane-svc and the host cluster in step (ADR 0031): Secrets and ConfigMaps of the
 * host that objects name are copied to the service, and kubeconfigs of clusters to the host. It
 * follows both sides by metadata alone and reads contents only to copy them.
 *
 * <p>Nothing of it is stored but the copies. Several gateways do the same and do no harm. All state
 * belongs to one event loop.
 */
public final class HostSources implements HostObjects {
  /** On whose behalf copies are written. */
  static final User SELF = new User("system:capi:host", "", List.of());

  private static final Logger LOG = Logger.getLogger(HostSources.class);
  private static final long AGAIN_MILLIS = 1_000;

  /** Longer than a request takes and its event to arrive. */
  private static final long EXPECTED_MILLIS = 60_000;

  private final Vertx vertx;
  private final Context context;
  private final HostClient host;
  private final NamedSources naming;
  private final Copying copying;
  private final Predicate<String> leaving;
  private final List<FollowedCollection> followed = new ArrayList<>();

  private final Map<Source, State> onHost = new HashMap<>();
  private final Map<Source, State> stored = new HashMap<>();

  /** What each object names, by its kind and key. */
  private final Map<String, Set<Source>> namedBy = new HashMap<>();

  private final Map<Source, Integer> names = new HashMap<>();

  /** Collections of Secrets and ConfigMaps that were not listed yet. */
  private final Set<Sources> unknownSources = new HashSet<>();

  /** Kinds whose objects were not listed yet. */
  private final Set<Kind> unknownNames = new HashSet<>();

  private final Set<Source> running = new HashSet<>();

  /**
   * @param leaving whether a namespace is being deleted
   */
  public HostSources(
      Vertx vertx,
      HostClient host,
      OwnerClient client,
      Forwarding forwarding,
      Owners owners,
      Map<Owner, String> identityNamespaces,
      Predicate<String> leaving) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.host = host;
    this.naming = new NamedSources(identityNamespaces);
    this.copying = new Copying(host, client);
    this.leaving = leaving;
    if (!owners.present(Source.SECRET)) {
      // Without the service that stores them nobody can read copies.
      return;
    }
    for (Kind kind : List.of(Source.SECRET, Source.CONFIG_MAP)) {
      follow(host, kind, Content.METADATA, new Sources(kind, onHost));
      follow(
          new OwnerCollections(client, forwarding, kind.owner(), SELF),
          kind,
          Content.METADATA,
          new Sources(kind, stored));
    }
    for (Kind kind : NamedSources.KINDS) {
      if (owners.present(kind)) {
        follow(
            new OwnerCollections(client, forwarding, kind.owner(), SELF),
            kind,
            Content.WHOLE,
            new Names(kind));
      }
    }
  }

  private void follow(
      CollectionApi api, Kind kind, Content content, FollowedCollection.Listener listener) {
    String path = (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion();
    followed.add(new FollowedCollection(vertx, api, path + "/" + kind.plural(), content, listener));
  }

  public void start() {
    context.runOnContext(now -> followed.forEach(FollowedCollection::follow));
  }

  public void stop() {
    followed.forEach(FollowedCollection::stop);
  }

  /** Once there is a cluster, certificates that are missing are generated and never replaced. */
  @Override
  public Future<Void> beforeCluster(String namespace, String cluster) {
    Context caller = vertx.getOrCreateContext();
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        now ->
            copied(namespace, cluster)
                .onComplete(result -> caller.runOnContext(back -> done.handle(result))));
    return done.future();
  }

  private Future<Void> copied(String namespace, String cluster) {
    if (followed.isEmpty()
        || namedBy.containsKey(key(NamedSources.KINDS.get(0), namespace + "/" + cluster))) {
      return Future.succeededFuture();
    }
    Set<Source> sources = NamedSources.ofCluster(namespace, cluster);
    return host.list("/api/v1/namespaces/" + namespace + "/secrets", Content.METADATA)
        .compose(
            reply -> {
              if (!reply.ok()) {
                return Future.failedFuture(reply.message());
              }
              List<Source> supplied = new ArrayList<>();
              for (JsonNode item : reply.body().path("items")) {
                Source source = Source.secret(namespace, item.at("/metadata/name").asText());
                State state = State.of(item);
                if (sources.contains(source) && state.original() && !stored.containsKey(source)) {
                  onHost.put(source, state);
                  supplied.add(source);
                }
              }
              running.addAll(supplied);
              expect(namespace + "/" + cluster, sources);
              List<Future<Void>> copies = new ArrayList<>();
              for (Source source : supplied) {
                copies.add(
                    copying
                        .run(source, Step.TAKE)
                        .onComplete(done -> running.remove(source))
                        .map(now -> learn(source, now)));
              }
              return Future.all(copies).mapEmpty();
            });
  }

  /** Names the Secrets of a cluster until it is there and does so itself. */
  private void expect(String cluster, Set<Source> sources) {
    String expected = "expected " + cluster;
    name(expected, sources);
    vertx.setTimer(EXPECTED_MILLIS, over -> name(expected, Set.of()));
  }

  /** Takes down what an object names, instead of what it named before. */
  private void name(String object, Set<Source> sources) {
    Set<Source> before = sources.isEmpty() ? namedBy.remove(object) : namedBy.put(object, sources);
    if (sources.equals(before)) {
      return;
    }
    sources.forEach(source -> names.merge(source, 1, Integer::sum));
    Set<Source> changed = new HashSet<>(sources);
    if (before != null) {
      before.forEach(source -> names.computeIfPresent(source, (any, n) -> n == 1 ? null : n - 1));
      changed.addAll(before);
    }
    changed.forEach(this::look);
  }

  private Void learn(Source source, Optional<State> now) {
    now.ifPresentOrElse(state -> stored.put(source, state), () -> stored.remove(source));
    return null;
  }

  /** Does what is to be done with a source, one step after the other. */
  private void look(Source source) {
    if (!unknownSources.isEmpty() || running.contains(source)) {
      return;
    }
    // While it is not known who names what, nothing is forgotten.
    boolean named = names.containsKey(source) || !unknownNames.isEmpty();
    if (!names.containsKey(source) && !stored.containsKey(source)) {
      return;
    }
    Step step =
        CopyPlan.step(
            source,
            Optional.ofNullable(onHost.get(source)),
            Optional.ofNullable(stored.get(source)),
            named,
            leaving.test(source.namespace()));
    if (step == Step.NOTHING) {
      return;
    }
    running.add(source);
    copying
        .run(source, step)
        .onComplete(
            done -> {
              running.remove(source);
              if (done.failed()) {
                LOG.debugf("%s: %s", source, done.cause().getMessage());
                vertx.setTimer(AGAIN_MILLIS, id -> look(source));
                return;
              }
              // What was written is known before the watch tells of it.
              if (step == Step.PUBLISH || step == Step.PUBLISH_AGAIN) {
                done.result().ifPresent(state -> onHost.put(source, state));
              } else {
                learn(source, done.result());
              }
              look(source);
            });
  }

  private void lookAtAll() {
    if (unknownSources.isEmpty()) {
      Set<Source> all = new HashSet<>(names.keySet());
      all.addAll(stored.keySet());
      all.forEach(this::look);
    }
  }

  private static String key(Kind kind, String object) {
    return kind + " " + object;
  }

  /** Secrets or ConfigMaps of one side. */
  private final class Sources implements FollowedCollection.Listener {
    private final Kind kind;
    private final Map<Source, State> known;

    Sources(Kind kind, Map<Source, State> known) {
      this.kind = kind;
      this.known = known;
      unknownSources.add(this);
    }

    private Source source(JsonNode object) {
      JsonNode metadata = object.path("metadata");
      return new Source(kind, metadata.path("namespace").asText(), metadata.path("name").asText());
    }

    @Override
    public void changed(ObjectNode object) {
      known.put(source(object), State.of(object));
      look(source(object));
    }

    @Override
    public void deleted(ObjectNode object) {
      Source source = source(object);
      known.remove(source);
      State published = onHost.get(source);
      if (known == stored && published != null && !published.original()) {
        copying.withdraw(source, published);
      }
      look(source);
    }

    @Override
    public void listed(Set<String> all) {
      known
          .keySet()
          .removeIf(
              source ->
                  source.kind().equals(kind)
                      && !all.contains(source.namespace() + "/" + source.name()));
      unknownSources.remove(this);
      lookAtAll();
    }
  }

  /** What the objects of one kind name. */
  private final class Names implements FollowedCollection.Listener {
    private final Kind kind;

    Names(Kind kind) {
      this.kind = kind;
      unknownNames.add(kind);
    }

    @Override
    public void changed(ObjectNode object) {
      name(key(kind, FollowedCollection.key(object)), naming.of(kind, object));
    }

    @Override
    public void deleted(ObjectNode object) {
      name(key(kind, FollowedCollection.key(object)), Set.of());
    }

    @Override
    public void listed(Set<String> all) {
      String start = key(kind, "");
      List.copyOf(namedBy.keySet()).stream()
          .filter(key -> key.startsWith(start) && !all.contains(key.substring(start.length())))
          .forEach(key -> name(key, Set.of()));
      unknownNames.remove(kind);
      if (unknownNames.isEmpty()) {
        lookAtAll();
      }
    }
  }
}
