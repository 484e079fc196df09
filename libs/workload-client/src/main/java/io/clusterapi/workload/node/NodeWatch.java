package io.clusterapi.workload.node;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Watches the Nodes of a cluster and the static Pods of its control plane. The listener is called
 * when a Node changes, but not for heartbeats. A broken watch reopens by itself and delivers the
 * missed changes.
 */
public final class NodeWatch implements AutoCloseable {
  /** Receives changes one at a time and in order. It runs on shared threads and must not block. */
  public interface Listener {
    /** A Node appeared or changed. */
    void changed(NodeObservation node);

    /** A Node is gone. */
    void gone(String nodeName, String uid);

    /** Listing or watching failed; it is tried again unless the connection is closed. */
    void failed(WorkloadException failure);
  }

  private final ApiConnection connection;
  private final Listener listener;
  private final Map<String, NodeObservation> nodes = new HashMap<>();
  private final Map<String, Map<Component, ComponentHealth>> components = new HashMap<>();
  private final CompletableFuture<List<NodeObservation>> synced = new CompletableFuture<>();
  private final FirstListing firstPods = new FirstListing();
  private final FirstListing firstNodes = new FirstListing();
  private SharedIndexInformer<Node> nodeInformer;
  private SharedIndexInformer<Pod> podInformer;
  private boolean podsListed;
  private boolean closed;

  private NodeWatch(ApiConnection connection, Listener listener) {
    this.connection = connection;
    this.listener = listener;
  }

  public static NodeWatch start(ApiConnection connection, Listener listener) {
    NodeWatch watch = new NodeWatch(connection, listener);
    watch.start();
    return watch;
  }

  /** Completes with all Nodes once the first listings of Nodes and Pods are processed. */
  public CompletionStage<List<NodeObservation>> synced() {
    return synced.copy();
  }

  /** The last known state of all Nodes. */
  public synchronized List<NodeObservation> nodes() {
    return List.copyOf(nodes.values());
  }

  private void start() {
    podInformer =
        connection
            .client()
            .pods()
            .inNamespace("kube-system")
            .withLabel("tier", "control-plane")
            .runnableInformer(0)
            .itemStore(new IdentityStore<>())
            .exceptionHandler(
                (started, failure) -> reportAndRetry("watch control-plane pods", failure))
            .addEventHandler(
                handler(
                    pod -> onPodChanged(pod, ComponentHealth.of(pod)),
                    pod -> onPodChanged(pod, null),
                    firstPods));
    nodeInformer =
        connection
            .client()
            .nodes()
            .runnableInformer(0)
            .itemStore(new IdentityStore<>())
            .exceptionHandler((started, failure) -> reportAndRetry("watch nodes", failure))
            .addEventHandler(handler(this::onNodeChanged, this::onNodeGone, firstNodes));
    // Pods are listed first. Otherwise a control-plane Node would lack all four components for a
    // moment.
    podInformer
        .start()
        .thenCompose(v -> firstPods.awaitHandled(podInformer.getStore().list()))
        .thenAccept(v -> markPodsListed())
        .thenCompose(v -> nodeInformer.start())
        .thenCompose(v -> firstNodes.awaitHandled(nodeInformer.getStore().list()))
        .whenComplete((v, failure) -> finishSync(failure));
  }

  private synchronized void markPodsListed() {
    podsListed = true;
  }

  private void finishSync(Throwable failure) {
    if (failure != null) {
      synced.completeExceptionally(
          WorkloadException.of("watch nodes of " + connection.cluster(), failure));
    } else {
      synced.complete(nodes());
    }
  }

  private boolean reportAndRetry(String action, Throwable failure) {
    synchronized (this) {
      if (closed) {
        return false;
      }
    }
    listener.failed(WorkloadException.of(action + " in " + connection.cluster(), failure));
    return true;
  }

  private synchronized void onNodeChanged(Node node) {
    if (closed) {
      return;
    }
    NodeObservation observation = NodeObservation.of(node);
    NodeObservation before = nodes.get(observation.name());
    if (before != null && !before.uid().equals(observation.uid())) {
      listener.gone(before.name(), before.uid());
    }
    publish(observation, before);
  }

  private synchronized void onNodeGone(Node node) {
    NodeObservation before = nodes.remove(node.getMetadata().getName());
    if (before != null && !closed) {
      listener.gone(before.name(), before.uid());
    }
  }

  private synchronized void onPodChanged(Pod pod, ComponentHealth health) {
    String nodeName = pod.getSpec() == null ? null : pod.getSpec().getNodeName();
    if (nodeName == null || closed) {
      return;
    }
    Component.ofPod(pod.getMetadata().getName(), nodeName)
        .ifPresent(
            component -> {
              var ofNode = components.computeIfAbsent(nodeName, n -> new TreeMap<>());
              if (health == null) {
                ofNode.remove(component);
              } else {
                ofNode.put(component, health);
              }
              if (ofNode.isEmpty()) {
                components.remove(nodeName);
              }
              NodeObservation known = nodes.get(nodeName);
              if (known != null) {
                publish(known, known);
              }
            });
  }

  private void publish(NodeObservation observation, NodeObservation before) {
    NodeObservation current = observation.with(health(observation));
    if (!current.equals(before)) {
      nodes.put(current.name(), current);
      listener.changed(current);
    }
  }

  private Map<Component, ComponentHealth> health(NodeObservation node) {
    if (!node.controlPlane() || !podsListed) {
      return Map.of();
    }
    Map<Component, ComponentHealth> known = components.getOrDefault(node.name(), Map.of());
    Map<Component, ComponentHealth> health = new TreeMap<>();
    for (Component component : Component.values()) {
      health.put(
          component,
          node.silent()
              ? ComponentHealth.STALE
              : known.getOrDefault(component, ComponentHealth.MISSING));
    }
    return health;
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    nodeInformer.stop();
    podInformer.stop();
  }

  private interface Change<T> {
    void accept(T object);
  }

  private static <T extends HasMetadata> ResourceEventHandler<T> handler(
      Change<T> changed, Change<T> gone, FirstListing first) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T object) {
        deliver(changed, object);
      }

      @Override
      public void onUpdate(T before, T object) {
        deliver(changed, object);
      }

      @Override
      public void onDelete(T object, boolean unknownFinalState) {
        deliver(gone, object);
      }

      private void deliver(Change<T> change, T object) {
        try {
          change.accept(object);
        } finally {
          first.markHandled(object);
        }
      }
    };
  }
}
