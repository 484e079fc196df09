package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.api.CollectionListener.Content;
import io.clusterapi.gateway.host.client.HostApi;
import io.clusterapi.gateway.host.client.HostApi.Resource;
import io.clusterapi.gateway.host.namespace.HostNamespaces;
import io.clusterapi.gateway.host.source.CopyPlan.Facts;
import io.clusterapi.gateway.host.source.CopyPlan.NamespaceState;
import io.clusterapi.gateway.host.source.CopyPlan.State;
import io.clusterapi.gateway.host.source.CopyProgress.Event;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.gateway.routing.Forwarding;
import io.clusterapi.gateway.routing.OwnerWatch;
import io.clusterapi.gateway.routing.Owners;
import io.clusterapi.model.Kind;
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
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Copies the host's Secrets and ConfigMaps that objects name to controlplane-svc, and kubeconfigs
 * and {@link ForeignSecrets} to the host (ADR 0031). This class collects the facts from watches,
 * and drives a {@link CopyProgress} for each source.
 *
 * <p>Only the copies are stored. Several gateways may do the same work. All fields belong to the
 * event loop of {@link HostApi}.
 */
public final class HostSources {
  /** The user as whom the gateway writes copies. */
  static final User SELF = new User("system:capi:host", "", List.of());

  private static final Logger LOG = Logger.getLogger(HostSources.class);

  /** Longer than it takes to create a Cluster and to see it in a watch. */
  private static final long RESERVATION_MILLIS = 60_000;

  private final Vertx vertx;
  private final HostApi api;
  private final Forwarding forwarding;
  private final Owners owners;
  private final NamedSources naming;
  private final HostNamespaces namespaces;
  private final Copying copying;
  private final List<OwnerWatch> ownerWatches = new ArrayList<>();

  private final Side host = new Side();
  private final Side stored = new Side();
  private final SourceReferences references = new SourceReferences();
  private final SourceReferences ofClusters = new SourceReferences();
  private final SourceReferences shared = new SourceReferences();
  private final Set<Kind> unlistedReferrers = new HashSet<>();

  /** Kubeconfigs whose Cluster has the {@link KubeconfigCondition}. */
  private final Map<Source, Set<Kubeconfig>> refusalsShown = new HashMap<>();

  /** The progress of each source that is not stable. */
  private final Map<Source, CopyProgress> progress = new HashMap<>();

  private volatile boolean stopped;

  public HostSources(
      Vertx vertx,
      HostApi api,
      Forwarding forwarding,
      Owners owners,
      NamedSources naming,
      HostNamespaces namespaces) {
    this.vertx = vertx;
    this.api = api;
    this.forwarding = forwarding;
    this.owners = owners;
    this.naming = naming;
    this.namespaces = namespaces;
    this.copying = new Copying(api, forwarding);
    NamedSources.KINDS.stream().filter(owners::present).forEach(unlistedReferrers::add);
    namespaces.observe(this::advanceAll);
  }

  /** Starts the watches. Without controlplane-svc there is no place for copies. */
  public void start() {
    if (!owners.present(Source.SECRET)) {
      return;
    }
    for (Kind kind : List.of(Source.SECRET, Source.CONFIG_MAP)) {
      api.watch(Resource.all("", kind.plural()), Content.METADATA, new SourceListener(kind, host));
      watchAtOwner(kind, Content.METADATA, new SourceListener(kind, stored));
    }
    NamedSources.KINDS.stream()
        .filter(owners::present)
        .forEach(kind -> watchAtOwner(kind, Content.WHOLE, new ReferrerListener(kind)));
  }

  private void watchAtOwner(Kind kind, Content content, CollectionListener listener) {
    OwnerWatch watch = new OwnerWatch(vertx, forwarding, kind, content, SELF, listener);
    ownerWatches.add(watch);
    watch.start(api.context());
  }

  public void stop() {
    stopped = true;
    ownerWatches.forEach(OwnerWatch::stop);
  }

  /**
   * Imports the certificates that a user has created in the host for a new cluster. This must come
   * first: controlplane-svc generates missing certificates and never replaces them.
   */
  public Future<Void> copyCertificates(String namespace, String cluster) {
    Context caller = vertx.getOrCreateContext();
    Promise<Void> done = Promise.promise();
    api.context()
        .runOnContext(_ ->
            importCertificates(namespace, cluster)
                .onComplete(result -> caller.runOnContext(_ -> done.handle(result))));
    return done.future();
  }

  private Future<Void> importCertificates(String namespace, String cluster) {
    String key = referrerKey(KubeconfigCondition.CLUSTER, namespace + "/" + cluster);
    if (!owners.present(Source.SECRET) || references.hasObject(key)) {
      return Future.succeededFuture();
    }
    Set<Source> wanted = NamedSources.ofCluster(namespace, cluster);
    // A copy of a host Secret is deleted when no object refers to it. This temporary reference
    // keeps the copies until the new Cluster refers to them.
    String reservation = "reservation " + UUID.randomUUID();
    references.replace(reservation, wanted);
    ofClusters.replace(reservation, wanted);
    vertx.setTimer(
        RESERVATION_MILLIS,
        _ -> {
          ofClusters.replace(reservation, Set.of());
          replaceReferences(reservation, Set.of());
        });
    return api.listMetadata(ApiPaths.format(ApiPaths.of(Source.SECRET, namespace, "")))
        .compose(list -> {
          if (!list.ok()) {
            return Future.failedFuture(list.message());
          }
          List<Future<Void>> imports = new ArrayList<>();
          for (JsonNode item : list.body().path("items")) {
            Source source = Source.of(Source.SECRET, item);
            if (wanted.contains(source) && State.of(item).isOriginal()) {
              // The first try may lose against a watch or another gateway.
              imports.add(
                  copying
                      .importFromHost(source, false)
                      .recover(_ -> copying.importFromHost(source, false)));
            }
          }
          return Future.all(imports).mapEmpty();
        });
  }

  private void replaceReferences(String referrer, Set<Source> sources) {
    references.replace(referrer, sources).forEach(source -> advance(source, Event.FACTS_CHANGED));
  }

  private void advanceAll() {
    Set<Source> all = new HashSet<>(references.namedSources());
    all.addAll(stored.objects.keySet());
    all.forEach(source -> advance(source, Event.FACTS_CHANGED));
  }

  /** Passes an event to the state machine of a source, and enters the next state. */
  private void advance(Source source, Event event) {
    if (!stopped && host.isListed() && stored.isListed() && namespaces.areCopiesListed()) {
      progress
          .getOrDefault(source, CopyProgress.STABLE)
          .next(event, collectFacts(source))
          .ifPresent(next -> enter(source, next));
    }
  }

  private void enter(Source source, CopyProgress state) {
    progress.put(source, state);
    switch (state.phase()) {
      case STABLE -> progress.remove(source);
      case COPYING ->
          copying
              .runStep(state.basis())
              .onFailure(failure -> logFailure(source, state, failure))
              .onComplete(step ->
                  advance(source, step.succeeded() ? Event.STEP_SUCCEEDED : Event.STEP_FAILED));
      case AWAITING_WATCH, BACKING_OFF ->
          vertx.setTimer(
              state.pause().toMillis(),
              _ -> {
                if (state.equals(progress.get(source))) {
                  advance(source, Event.PAUSE_ENDED);
                }
              });
    }
  }

  private static void logFailure(Source source, CopyProgress state, Throwable failure) {
    boolean firstRefusal = failure instanceof Copying.Refused && state.failures() == 0;
    LOG.logf(
        firstRefusal ? Logger.Level.WARN : Logger.Level.DEBUG,
        "cannot copy %s, trying again: %s",
        source,
        failure.getMessage());
  }

  private Facts collectFacts(Source source) {
    Optional<State> copy = Optional.ofNullable(stored.objects.get(source));
    // A stored copy stays until the references of all kinds are known.
    boolean named =
        references.namedSources().contains(source)
            || (copy.isPresent() && !unlistedReferrers.isEmpty());
    return new Facts(
        source,
        Optional.ofNullable(host.objects.get(source)),
        copy,
        named,
        ofClusters.namedSources().contains(source) || !unlistedReferrers.isEmpty(),
        shared.namedSources().contains(source),
        namespaceState(source.namespace()),
        refusalsShown.getOrDefault(source, Set.of()).stream().findFirst());
  }

  private NamespaceState namespaceState(String namespace) {
    if (namespaces.isTerminating(namespace)) {
      return NamespaceState.TERMINATING;
    }
    return namespaces.exists(namespace) ? NamespaceState.ACTIVE : NamespaceState.MISSING;
  }

  private static String referrerKey(Kind kind, String key) {
    return kind + " " + key;
  }

  /** The Secrets and ConfigMaps of the host, or those of controlplane-svc. */
  private static final class Side {
    final Map<Source, State> objects = new HashMap<>();
    final Set<Kind> unlisted = new HashSet<>(Set.of(Source.SECRET, Source.CONFIG_MAP));

    boolean isListed() {
      return unlisted.isEmpty();
    }
  }

  private final class SourceListener implements CollectionListener {
    private final Kind kind;
    private final Side side;

    SourceListener(Kind kind, Side side) {
      this.kind = kind;
      this.side = side;
    }

    @Override
    public void onChanged(ObjectNode object) {
      Source source = Source.of(kind, object);
      side.objects.put(source, State.of(object));
      advance(source, Event.FACTS_CHANGED);
    }

    @Override
    public void onDeleted(ObjectNode object) {
      Source source = Source.of(kind, object);
      side.objects.remove(source);
      State published = host.objects.get(source);
      if (side == stored && published != null && !published.isOriginal()) {
        copying.withdraw(source, published);
      }
      advance(source, Event.FACTS_CHANGED);
    }

    @Override
    public void onListed() {
      side.unlisted.remove(kind);
      advanceAll();
    }
  }

  /** Reads the references in the objects of a kind. */
  private final class ReferrerListener implements CollectionListener {
    private final Kind kind;

    ReferrerListener(Kind kind) {
      this.kind = kind;
    }

    @Override
    public void onChanged(ObjectNode object) {
      recordReferences(object, naming.of(kind, object), ForeignSecrets.of(kind, object));
      recordRefusals(object, true);
    }

    @Override
    public void onDeleted(ObjectNode object) {
      recordReferences(object, Set.of(), ForeignSecrets.NONE);
      recordRefusals(object, false);
    }

    private void recordReferences(ObjectNode object, Set<Source> named, ForeignSecrets foreign) {
      String referrer = referrerKey(kind, CollectionListener.key(object));
      Set<Source> imported = new HashSet<>(named);
      imported.addAll(foreign.fromHost());
      if (kind.equals(KubeconfigCondition.CLUSTER)) {
        ofClusters.replace(referrer, named);
      }
      replaceReferences(referrer, imported);
      shared
          .replace(referrer, foreign.toHost())
          .forEach(source -> advance(source, Event.FACTS_CHANGED));
    }

    private void recordRefusals(ObjectNode object, boolean exists) {
      if (!kind.equals(KubeconfigCondition.CLUSTER)) {
        return;
      }
      for (Kubeconfig kubeconfig :
          Kubeconfig.ofCluster(
              object.at("/metadata/namespace").asText(), object.at("/metadata/name").asText())) {
        Source source = kubeconfig.source();
        Set<Kubeconfig> shown = refusalsShown.computeIfAbsent(source, _ -> new HashSet<>());
        boolean changed =
            exists && KubeconfigCondition.isShown(object, kubeconfig)
                ? shown.add(kubeconfig)
                : shown.remove(kubeconfig);
        if (shown.isEmpty()) {
          refusalsShown.remove(source);
        }
        if (changed) {
          advance(source, Event.FACTS_CHANGED);
        }
      }
    }

    @Override
    public void onListed() {
      if (unlistedReferrers.remove(kind) && unlistedReferrers.isEmpty()) {
        advanceAll();
      }
    }
  }
}
