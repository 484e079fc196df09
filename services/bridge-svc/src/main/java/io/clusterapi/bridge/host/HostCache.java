package io.clusterapi.bridge.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.bridge.planning.Contract;
import io.clusterapi.bridge.planning.Definition;
import io.clusterapi.bridge.planning.HostObject;
import io.clusterapi.bridge.planning.HostView;
import io.clusterapi.bridge.planning.Lookup;
import io.clusterapi.bridge.planning.ObjectName;
import io.clusterapi.bridge.planning.TemplateRecords;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.runtime.Startup;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The host's CustomResourceDefinitions, its templates, and the objects of each kind that a plan has
 * asked for. A change wakes the clusters that have read the object. No method blocks.
 */
@Startup
@Singleton
public class HostCache implements HostView {
  /** The observation that makes the control loop plan a cluster again. */
  private record HostChanged() {}

  private final KubernetesClient client;
  private final Instance<Observations> observations;
  private final Readers readers = new Readers();
  private final Map<ObjectName, CompletableFuture<Void>> nextChanges = new ConcurrentHashMap<>();
  private final KindWatch definitionWatch;

  /** By kind and group. A kind without a contract has an empty value. */
  private final Map<String, Optional<Definition>> definitions = new HashMap<>();

  /** The contract of each API version, by kind and group. */
  private final Map<String, Map<String, Contract>> contracts = new HashMap<>();

  private final Map<Definition, Objects> kinds = new HashMap<>();

  /** The keys of the namespaces that have templates, or had some. */
  private final Set<ClusterKey> templateHolders = ConcurrentHashMap.newKeySet();

  /**
   * @param observations looked up late, since the control loop needs this bean for its planner
   */
  HostCache(KubernetesClient client, Instance<Observations> observations) {
    this.client = client;
    this.observations = observations;
    this.definitionWatch =
        new KindWatch(
            client, "apiextensions.k8s.io", "v1", "customresourcedefinitions", new Definitions());
    definitionWatch.start();
  }

  /** The view for one plan of a cluster. It replaces the view of the plan before. */
  public HostView openView(ClusterKey cluster) {
    readers.forget(cluster);
    return name -> {
      readers.add(cluster, name);
      return find(name);
    };
  }

  @Override
  public synchronized Lookup find(ObjectName name) {
    Optional<Lookup> obstacle = definitionWatch.obstacle();
    if (obstacle.isPresent()) {
      return Lookup.pending(obstacle.get().message());
    }
    if (!definitions.containsKey(name.groupKind())) {
      return Lookup.notInstalled(name);
    }
    return definition(name.group(), name.kind())
        .map(definition -> watch(definition).find(name))
        .orElseGet(() -> Lookup.withoutContract(name));
  }

  /** Empty unless the host serves the kind with a contract. */
  public synchronized Optional<Definition> definition(String group, String kind) {
    return definitions.getOrDefault(kind + "." + group, Optional.empty());
  }

  /** Empty unless the host serves this version of the object's kind with a contract. */
  public synchronized Optional<Contract> findContract(ObjectName name, String version) {
    return Optional.ofNullable(contracts.getOrDefault(name.groupKind(), Map.of()).get(version));
  }

  /** The templates of a namespace. A change of them wakes the namespace's shared key. */
  public synchronized TemplateRecords.Listing listTemplates(String namespace) {
    templateHolders.add(ClusterKey.shared(namespace));
    Map<ObjectName, HostObject> templates = new HashMap<>();
    boolean complete = definitionWatch.obstacle().isEmpty();
    for (Objects objects : kinds.values()) {
      if (objects.definition.isTemplate()) {
        complete &= objects.watch.obstacle().isEmpty();
        objects.byName.forEach((name, template) -> {
          if (name.namespace().equals(namespace)) {
            templates.put(name, template);
          }
        });
      }
    }
    return new TemplateRecords.Listing(templates, complete);
  }

  /** Completes when this cache shows the next change of an object. Cancel it if none is awaited. */
  public CompletableFuture<Void> nextChange(ObjectName name) {
    CompletableFuture<Void> change = new CompletableFuture<>();
    nextChanges.put(name, change);
    change.whenComplete((_, _) -> nextChanges.remove(name, change));
    return change;
  }

  private Objects watch(Definition definition) {
    if (!kinds.containsKey(definition)) {
      Objects objects = new Objects(definition);
      kinds.put(definition, objects);
      objects.watch.start();
    }
    return kinds.get(definition);
  }

  private void wake(Set<ClusterKey> clusters) {
    clusters.forEach(cluster -> observations.get().deliver(cluster, "host", new HostChanged()));
  }

  @PreDestroy
  synchronized void stop() {
    definitionWatch.stop();
    kinds.values().forEach(objects -> objects.watch.stop());
  }

  /** Stores a kind, or removes it for null. Returns whether that is a change. */
  private synchronized boolean define(String groupKind, ObjectNode crd) {
    Map<String, Optional<Definition>> before = Map.copyOf(definitions);
    if (crd != null && Definition.isServed(crd)) {
      definitions.put(groupKind, Definition.of(crd));
      contracts.put(groupKind, Definition.listContracts(crd));
      definitions.get(groupKind).filter(Definition::isTemplate).ifPresent(this::watch);
    } else {
      definitions.remove(groupKind);
      contracts.remove(groupKind);
    }
    before
        .getOrDefault(groupKind, Optional.empty())
        .filter(old -> !definitions.containsValue(Optional.of(old)))
        .map(kinds::remove)
        .ifPresent(objects -> objects.watch.stop());
    return !before.equals(definitions);
  }

  private final class Definitions implements KindWatch.Listener {
    /** The event of a deleted definition has only its name. */
    private final Map<String, String> kindsByName = new ConcurrentHashMap<>();

    @Override
    public void onObject(String namespace, String name, ObjectNode crd) {
      if (crd != null) {
        kindsByName.put(
            name, crd.at("/spec/names/kind").asText() + "." + crd.at("/spec/group").asText());
      }
      String groupKind = crd == null ? kindsByName.remove(name) : kindsByName.get(name);
      if (groupKind != null && define(groupKind, crd)) {
        onState();
      }
    }

    @Override
    public void onState() {
      wake(readers.all());
      wake(templateHolders);
    }
  }

  /** The objects of one kind. */
  private final class Objects implements KindWatch.Listener {
    private final Definition definition;
    private final Map<ObjectName, HostObject> byName = new ConcurrentHashMap<>();
    private final KindWatch watch;

    Objects(Definition definition) {
      this.definition = definition;
      this.watch =
          new KindWatch(
              client, definition.group(), definition.version(), definition.plural(), this);
    }

    Lookup find(ObjectName name) {
      return watch
          .obstacle()
          .or(() -> Optional.ofNullable(byName.get(name)).map(Lookup::found))
          .orElse(Lookup.ABSENT);
    }

    @Override
    public void onObject(String namespace, String name, ObjectNode object) {
      ObjectName key = new ObjectName(definition.group(), definition.kind(), namespace, name);
      if (object == null) {
        byName.remove(key);
      } else {
        byName.put(key, new HostObject(object, definition.contract()));
      }
      Optional.ofNullable(nextChanges.get(key)).ifPresent(change -> change.complete(null));
      wake(readers.of(key));
      if (definition.isTemplate()) {
        wake(Set.of(ClusterKey.shared(namespace)));
      }
    }

    @Override
    public void onState() {
      wake(readers.all());
      wake(templateHolders);
    }
  }
}
