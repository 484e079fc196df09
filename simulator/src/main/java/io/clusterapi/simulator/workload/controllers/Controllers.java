package io.clusterapi.simulator.workload.controllers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoreEvent;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Everything in a cluster that acts on its objects. A pass looks only at what has changed. */
public final class Controllers {
  private static final int MAX_PASSES = 8;
  private static final Set<String> WATCHED =
      Set.of(
          "nodes",
          "pods",
          "namespaces",
          "deployments",
          "replicasets",
          "statefulsets",
          "daemonsets",
          NetworkPlugins.INSTALLATIONS,
          "poddisruptionbudgets");

  private static final Set<String> OWNERS_OF_PODS = Set.of("apps", "batch");
  private static final Set<String> WATCHED_WITH_PROCESSES =
      Set.of("jobs", "services", "persistentvolumeclaims");

  private final Writer writer;
  private final NodeController nodes;
  private final StaticPods staticPods;
  private final WorkloadController workloads;
  private final PodController pods;
  private final JobController jobs;
  private final ServiceController services;
  private final boolean processes;
  private final String authorityPem;
  private final Set<String> changedHosts = ConcurrentHashMap.newKeySet();

  // A change during a pass belongs to both: later controllers see it at once, earlier ones next.
  private Changes present = new Changes();
  private Changes next = Changes.ofEverything();

  /**
   * @param deleteNodes whether an installed cloud controller manager deletes nodes whose machine is
   *     destroyed
   * @param strictNodes whether Nodes need a network plug-in and a real cloud controller
   * @param authorityPem the cluster CA, published to every namespace
   * @param images which Pods run as processes; without any, only what simulated clouds need acts
   * @param addresses gives loopback addresses that nobody has
   * @param wake has the controllers look again after a time
   */
  public Controllers(
      Writer writer,
      boolean deleteNodes,
      boolean strictNodes,
      String authorityPem,
      Images images,
      Supplier<String> addresses,
      Consumer<Duration> wake) {
    this.writer = writer;
    this.nodes = new NodeController(writer, deleteNodes, strictNodes);
    this.staticPods = new StaticPods(writer);
    this.processes = !images.byName().isEmpty();
    this.workloads = new WorkloadController(writer, images);
    this.pods = new PodController(writer, images);
    this.jobs = new JobController(writer, wake);
    this.services = new ServiceController(writer, addresses);
    this.authorityPem = authorityPem;
    writer.store().listen(writer.store().revision(), this::note);
  }

  private void note(StoreEvent event) {
    if (concerns(event)) {
      present.add(event, writer.store());
      next.add(event, writer.store());
    }
  }

  /** Tells the next pass that the machine of this Node has changed. Takes no lock. */
  public void hostChanged(String node) {
    changedHosts.add(node);
  }

  /** Whether a change may give the controllers something to do. */
  public boolean concerns(StoreEvent event) {
    String plural = event.object().key().plural();
    return WATCHED.contains(plural) || processes && WATCHED_WITH_PROCESSES.contains(plural);
  }

  /**
   * Repeats until nothing changes: a new pod changes its owner's numbers, and so on.
   *
   * @param hosts by the names of their Nodes
   */
  public void reconcile(Map<String, NodeHost> hosts) {
    writer
        .store()
        .exclusively(() -> {
          for (String node : List.copyOf(changedHosts)) {
            changedHosts.remove(node);
            next.addNode(node);
          }
          // Jobs depend on the time. A cluster that runs processes is small.
          if (processes) {
            next.addEverything();
          }
          long refusals = writer.countRefusals();
          boolean whole = false;
          try {
            for (int pass = 0; pass < MAX_PASSES && !next.isEmpty(); pass++) {
              pass(hosts);
            }
            whole = refusals == writer.countRefusals();
          } finally {
            present = new Changes();
            if (!whole) {
              next.addEverything();
            }
          }
          return null;
        });
  }

  private void pass(Map<String, NodeHost> hosts) {
    present = next;
    next = new Changes();
    if (processes) {
      present.addEverything();
    }
    namespaces();
    nodes.reconcile(hosts, present);
    staticPods.reconcile(hosts, present);
    workloads.reconcile(present);
    if (processes) {
      jobs.reconcile();
      services.bindClaims();
    }
    pods.reconcile(present);
    if (processes) {
      services.reconcile();
    }
  }

  private void namespaces() {
    for (ObjectNode namespace : writer.list("", "namespaces")) {
      String name = namespace.at("/metadata/name").asText();
      if (namespace.path("metadata").has("deletionTimestamp")) {
        if (processes && namespace.at("/metadata/finalizers").isEmpty()) {
          terminate(name);
        }
        continue;
      }
      if (!writer.store().has(ObjectKey.core("serviceaccounts", name, "default"))) {
        writer.create("", "serviceaccounts", name, named("default"));
      }
      if (!writer.store().has(ObjectKey.core("configmaps", name, "kube-root-ca.crt"))) {
        ObjectNode map = named("kube-root-ca.crt");
        map.putObject("data").put("ca.crt", authorityPem);
        writer.create("", "configmaps", name, map);
      }
    }
  }

  /** Ends the Pods of a namespace and what would replace them, then everything else in it. */
  private void terminate(String namespace) {
    ObjectStore store = writer.store();
    for (StoredObject inside : store.listNamespace(namespace)) {
      if (OWNERS_OF_PODS.contains(inside.key().group())) {
        store.remove(inside.key());
      } else if (inside.key().plural().equals("pods")) {
        writer.end(inside.node());
      }
    }
    if (store.list("", "pods", namespace).isEmpty()) {
      store.listNamespace(namespace).forEach(inside -> store.remove(inside.key()));
      store.remove(ObjectKey.core("namespaces", "", namespace));
    }
  }

  private static ObjectNode named(String name) {
    ObjectNode object = Json.object();
    object.putObject("metadata").put("name", name);
    return object;
  }
}
