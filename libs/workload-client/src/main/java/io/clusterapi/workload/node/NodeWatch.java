package io.clusterapi.workload.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.ListAndWatch;
import io.clusterapi.workload.api.WorkloadException;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches the Nodes of a cluster and the static Pods of its control plane. The listener is called
 * when a Node changes, but not for heartbeats. After any failure, both are listed and watched
 * again. Only {@link #close} ends that.
 */
public final class NodeWatch implements AutoCloseable {
  /** Receives changes one at a time and in order. It runs on shared threads and must not block. */
  public interface Listener {
    /** These are all Nodes: at the start, and again after each failure. */
    void listed(List<NodeObservation> nodes);

    /** A Node appeared or changed. It replaces an earlier Node of its name. */
    void changed(NodeObservation node);

    void gone(String nodeName);

    /** Listing or watching failed, and is tried again. */
    void failed(WorkloadException failure);
  }

  private static final String PODS =
      "/api/v1/namespaces/kube-system/pods?labelSelector=tier%3Dcontrol-plane";
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** A failure this long after a listing is a new one, and the pauses begin again. */
  private static final Duration RECOVERED = Duration.ofSeconds(3);

  private final ApiConnection connection;
  private final Listener listener;

  /** Null in a pause, and after closing. */
  private Attempt current;

  private Duration pause = FIRST_PAUSE;
  private Runnable cancelRetry = () -> {};
  private boolean closed;

  private NodeWatch(ApiConnection connection, Listener listener) {
    this.connection = connection;
    this.listener = listener;
  }

  public static NodeWatch start(ApiConnection connection, Listener listener) {
    NodeWatch watch = new NodeWatch(connection, listener);
    watch.begin();
    return watch;
  }

  private synchronized void begin() {
    if (!closed) {
      current = new Attempt();
      current.start();
    }
  }

  private synchronized void retry(Attempt attempt, String what, Throwable failure) {
    if (current != attempt) {
      return;
    }
    if (attempt.listed && System.nanoTime() - attempt.listedAt > RECOVERED.toNanos()) {
      pause = FIRST_PAUSE;
    }
    // First, so that nothing below can prevent the next try.
    cancelRetry = connection.timers().after(pause, this::begin);
    Duration doubled = pause.multipliedBy(2);
    pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
    endAttempt();
    listener.failed(
        WorkloadException.during("watch " + what + " in " + connection.cluster(), failure));
  }

  private void endAttempt() {
    Attempt ended = current;
    current = null;
    if (ended != null) {
      ended.podWatch.close();
      ended.nodeWatch.close();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    cancelRetry.run();
    endAttempt();
  }

  /** One listing and the events after it. The watch's lock guards it. */
  private final class Attempt {
    private final Map<String, NodeObservation> nodes = new HashMap<>();
    private final Map<String, Map<Component, ComponentHealth>> components = new HashMap<>();
    private final ListAndWatch podWatch = new ListAndWatch(connection, PODS, new Pods());
    private final ListAndWatch nodeWatch =
        new ListAndWatch(connection, "/api/v1/nodes", new AllNodes());
    private boolean listed;
    private long listedAt;

    /** Pods come first. Otherwise a control-plane Node would lack its components for a moment. */
    void start() {
      podWatch.start(failure -> retry(this, "control-plane pods", failure));
    }

    private void ifCurrent(Runnable step) {
      synchronized (NodeWatch.this) {
        if (current == this) {
          step.run();
        }
      }
    }

    private void publish(NodeObservation observation) {
      NodeObservation node = observation.with(health(observation));
      if (!node.equals(nodes.get(node.name()))) {
        nodes.put(node.name(), node);
        if (listed) {
          listener.changed(node);
        }
      }
    }

    private Map<Component, ComponentHealth> health(NodeObservation node) {
      if (!node.controlPlane()) {
        return Map.of();
      }
      Map<Component, ComponentHealth> known = components.getOrDefault(node.name(), Map.of());
      Map<Component, ComponentHealth> health = new EnumMap<>(Component.class);
      for (Component component : Component.values()) {
        health.put(
            component,
            node.silent()
                ? ComponentHealth.STALE
                : known.getOrDefault(component, ComponentHealth.MISSING));
      }
      return Collections.unmodifiableMap(health);
    }

    private final class AllNodes implements ListAndWatch.Receiver {
      @Override
      public void present(ObjectNode object) {
        // Most of a Node's size, and nobody reads it.
        object.withObjectProperty("metadata").remove("managedFields");
        object.withObjectProperty("status").remove(List.of("images", "capacity", "allocatable"));
        NodeObservation node = NodeObservation.of(ListAndWatch.read(object, Node.class));
        ifCurrent(() -> publish(node));
      }

      @Override
      public void deleted(ObjectNode object) {
        String name = object.at("/metadata/name").asText();
        ifCurrent(() -> {
          if (nodes.remove(name) != null) {
            listener.gone(name);
          }
        });
      }

      @Override
      public void listed() {
        ifCurrent(() -> {
          listed = true;
          listedAt = System.nanoTime();
          listener.listed(List.copyOf(nodes.values()));
        });
      }
    }

    private final class Pods implements ListAndWatch.Receiver {
      @Override
      public void present(ObjectNode pod) {
        Pod status =
            ListAndWatch.read(pod.objectNode().set("status", pod.get("status")), Pod.class);
        set(pod, ComponentHealth.of(status));
      }

      @Override
      public void deleted(ObjectNode pod) {
        set(pod, null);
      }

      @Override
      public void listed() {
        ifCurrent(() -> nodeWatch.start(failure -> retry(Attempt.this, "nodes", failure)));
      }

      private void set(ObjectNode pod, ComponentHealth health) {
        String nodeName = pod.at("/spec/nodeName").asText("");
        Component.ofPod(pod.at("/metadata/name").asText(), nodeName)
            .ifPresent(component -> ifCurrent(() -> set(nodeName, component, health)));
      }

      private void set(String nodeName, Component component, ComponentHealth health) {
        var ofNode = components.computeIfAbsent(nodeName, _ -> new EnumMap<>(Component.class));
        if (health == null) {
          ofNode.remove(component);
        } else {
          ofNode.put(component, health);
        }
        if (ofNode.isEmpty()) {
          components.remove(nodeName);
        }
        if (nodes.containsKey(nodeName)) {
          publish(nodes.get(nodeName));
        }
      }
    }
  }
}
