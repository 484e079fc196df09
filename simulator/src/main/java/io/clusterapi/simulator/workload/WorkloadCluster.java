package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.api.ApiException;
import io.clusterapi.simulator.workload.api.ApiServer;
import io.clusterapi.simulator.workload.api.ClusterKeys;
import io.clusterapi.simulator.workload.api.ServedCluster;
import io.clusterapi.simulator.workload.controllers.Controllers;
import io.clusterapi.simulator.workload.controllers.NodeHost;
import io.clusterapi.simulator.workload.controllers.Writer;
import io.clusterapi.simulator.workload.etcd.EtcdCluster;
import io.clusterapi.simulator.workload.etcd.EtcdException;
import io.clusterapi.simulator.workload.etcd.EtcdMember;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.kubeadm.ClusterObjects;
import io.clusterapi.simulator.workload.kubeadm.ControlPlanePart;
import io.clusterapi.simulator.workload.kubeadm.InitPlan;
import io.clusterapi.simulator.workload.kubeadm.KubeadmException;
import io.clusterapi.simulator.workload.kubeadm.NodeObject;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.ResourceTypes;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One workload cluster: its machines, etcd, objects, controllers and API. All its own state is
 * guarded by its etcd's lock, because changes of members change the state too.
 */
final class WorkloadCluster implements ServedCluster {

  private final Surroundings around;
  private final ClusterFiles files;
  private final String id;
  private final String name;
  private final String host;
  private final int port;
  private final String authorityPem;
  private final X509Certificate authority;
  private final ClusterKeys keys;
  private final Runnable changed;
  private final EtcdCluster etcd;
  private final EtcdLedger etcdLedger;
  private final ClusterMachines machines;
  private final ObjectStore store;
  private final ResourceTypes types;
  private final Writer writer;
  private final Controllers controllers;
  private final ApiServer api;
  private final ClusterPods pods;
  private final ClusterListener listener;
  private final QueuedRun reconciling;

  private final boolean hosted;
  private volatile HostedCluster hosting;
  private boolean initialized;
  private volatile boolean ended;

  private WorkloadCluster(
      Surroundings around, ClusterFiles files, ClusterState state, Consumer<String> changed) {
    this.around = around;
    this.files = files;
    this.id = state.id();
    this.name = state.name();
    this.host = state.host();
    this.port = state.port();
    this.authorityPem = state.authority();
    this.keys = state.keys();
    this.initialized = state.initialized();
    this.changed = () -> changed.accept(endpoint());
    this.reconciling =
        new QueuedRun(around.vertx(), "controllers of cluster " + name, this::reconcile);
    this.authority = state.readAuthority();

    this.etcdLedger = new EtcdLedger(around.ledger(), id, name, state.findRegion());
    this.etcd = EtcdCluster.restore(state.etcd(), this::etcdChanged);
    this.store = files.openStore();
    this.types = new ResourceTypes(store);
    this.writer = new Writer(store, around.clock());
    Images images = around.settings().images();
    this.controllers =
        new Controllers(
            writer,
            around.settings().deleteNodes(),
            around.settings().strictNodes(),
            authorityPem,
            images,
            PodAddresses.get()::next,
            this::reconcileAfter);
    this.machines = new ClusterMachines(state, files.openWorkers(), controllers::hostChanged);
    this.hosted = machines.instance(HostedPlane.ID).isPresent();
    this.api = new ApiServer(around.vertx(), this, around.clock());
    this.listener =
        new ClusterListener(
            around.vertx(),
            () -> around.endpoints().address(host).orElse(host),
            port,
            api,
            this::servingInstance,
            this.changed);
    store.listen(
        store.revision(),
        event -> {
          if (controllers.concerns(event)) {
            reconcileLater();
          } else if (event.object().key().plural().equals(hosted ? "configmaps" : "secrets")) {
            this.changed.run();
          }
        });
    store.listen(
        store.revision(), new HelmLedger(around.ledger(), id, name, state.findRegion())::note);
    this.pods =
        new ClusterPods(
            around.vertx(),
            store,
            etcd,
            api,
            this::component,
            ClusterPods.kubelet(around, files, state, writer, this::runs));
  }

  /** Whether the machine of a node is on. */
  private boolean runs(String node) {
    synchronized (etcd) {
      return machines.runs(node);
    }
  }

  private void reconcileAfter(Duration delay) {
    around.vertx().setTimer(Math.max(1, delay.toMillis()), _ -> reconcileLater());
  }

  /** A new cluster on its first control plane machine; nothing is served yet. */
  static WorkloadCluster create(
      Surroundings around, ClusterFiles files, ClusterState state, Consumer<String> changed) {
    WorkloadCluster cluster = new WorkloadCluster(around, files, state, changed);
    cluster.etcdChanged();
    return cluster;
  }

  static WorkloadCluster load(
      Surroundings around, ClusterFiles files, ClusterState state, Consumer<String> changed) {
    WorkloadCluster cluster = new WorkloadCluster(around, files, state, changed);
    if (!cluster.hosted) {
      cluster.etcdLedger.continueWith(cluster.etcd);
    }
    return cluster;
  }

  // Runs under the lock of etcd.
  private void etcdChanged() {
    synchronized (etcd) {
      etcdLedger.note(etcd);
      machines.membership(member -> etcd.member(member).isPresent());
      save();
    }
    refreshLater();
  }

  private void save() {
    synchronized (etcd) {
      if (!ended) {
        files.save(
            new ClusterState(
                id,
                name,
                host,
                port,
                initialized,
                authorityPem,
                keys,
                machines.controlPlaneHosts(),
                machines.instances(),
                etcd.state()));
      }
    }
  }

  private void refreshLater() {
    around.vertx().runOnContext(_ -> listener.refresh());
    reconcileLater();
  }

  /** Looks again at what the load balancer says. */
  Future<Void> refresh() {
    return listener.refresh();
  }

  private Optional<ControlPlaneInstance> servingInstance() {
    if (ended || hosting().filter(HostedCluster::stopped).isPresent()) {
      return Optional.empty();
    }
    Set<String> targets = around.endpoints().targets(host, port).orElse(Set.of());
    String current = listener.servedBy();
    synchronized (etcd) {
      return machines.toServe(hosting == null ? targets : Set.of(HostedPlane.ID), current);
    }
  }

  /** Whether the machine's API server answers on the port. */
  boolean listens(String machineId, int asked) {
    synchronized (etcd) {
      return machines.listens(machineId, asked);
    }
  }

  boolean served() {
    return !listener.servedBy().isEmpty();
  }

  String listenFailure() {
    return listener.failure();
  }

  boolean initialized() {
    synchronized (etcd) {
      return initialized;
    }
  }

  String name() {
    return name;
  }

  String host() {
    return host;
  }

  String endpoint() {
    return host + ":" + port;
  }

  EtcdCluster etcd() {
    return etcd;
  }

  List<NodeHost> hosts() {
    synchronized (etcd) {
      return machines.nodes();
    }
  }

  /** Serves the cluster as its cloud describes it. */
  void serveHosted(HostedCluster described) {
    if (!initialized()) {
      ClusterObjects.createHosted(writer, described);
    }
    HostedPlane.mapNodeRoles(
        writer, hosting().map(HostedCluster::nodeRoles).orElse(Set.of()), described.nodeRoles());
    synchronized (etcd) {
      hosting = described;
      initialized = true;
      machines.updateHosted(described);
      save();
    }
    refreshLater();
    changed.run();
  }

  Optional<HostedCluster> hosting() {
    return Optional.ofNullable(hosting);
  }

  @Override
  public Optional<HostedCluster.Identity> identify(String token) {
    return hosting()
        .flatMap(cloud -> cloud.gate().identify(token, HostedPlane.readMappings(store)));
  }

  /** Uploads what {@code kubeadm init} leaves in the cluster. */
  void initialize(InitPlan plan) {
    // The workers of a restored cluster are there already.
    hosts().stream()
        .filter(one -> one.alive() && !one.controlPlane())
        .forEach(worker -> writer.renewLease(worker.nodeName()));
    plan.upload(writer);
    synchronized (etcd) {
      initialized = true;
      save();
    }
    reconcile();
    changed.run();
  }

  /** Registers a worker. */
  void join(Machine machine, NodeObject node) {
    requireStorage();
    node.register(writer);
    synchronized (etcd) {
      machines.addWorker(machine, node);
      // Some clouds give the ID of a former control plane machine to a worker.
      machines.instance(machine.id()).ifPresent(_ -> save());
    }
    reconcile();
  }

  /** Adds the machine's etcd member and API server, then registers its node. */
  void join(ControlPlanePart part) {
    try {
      EtcdMember member = etcd.add(part.peerUrl(), true);
      Thread.sleep(around.settings().etcdStart().toMillis());
      synchronized (etcd) {
        etcd.started(member.id(), part.node().name(), part.clientUrl());
        etcd.promote(member.id());
        machines.addControlPlane(part, member.id());
        save();
      }
    } catch (EtcdException refused) {
      throw new KubeadmException(
          "error execution phase control-plane-join/etcd: error creating local etcd static pod"
              + " manifest file: "
              + refused.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new KubeadmException("error execution phase control-plane-join/etcd: interrupted");
    }
    part.node().register(writer);
    reconcile();
    refreshLater();
  }

  boolean has(String machineId) {
    synchronized (etcd) {
      return machines.host(machineId).isPresent();
    }
  }

  /** The machine was switched on or off, or destroyed. */
  void power(String machineId, boolean exists, boolean powered) {
    long delay = powered ? 0 : around.settings().notReadyDelay().toMillis();
    synchronized (etcd) {
      NodeHost node = machines.host(machineId).orElse(null);
      NodeHost next = node == null ? null : node.withPower(exists, powered);
      if (node == null || node.equals(next)) {
        return;
      }
      if (delay > 0) {
        machines.silence(machineId, true);
      }
      machines.replace(next);
      Optional<ControlPlaneInstance> instance = machines.instance(machineId);
      if (instance.isPresent()) {
        etcd.up(instance.get().memberId(), next.alive());
        save();
      }
      if (!next.alive()) {
        pods.cut(node.nodeName());
      }
    }
    pods.lookLater();
    around.vertx().runOnContext(_ -> listener.refresh());
    if (delay > 0) {
      around.vertx().setTimer(delay, _ -> notice(machineId));
    }
    reconcileLater();
    changed.run();
  }

  private void notice(String machineId) {
    synchronized (etcd) {
      machines.silence(machineId, false);
    }
    reconcileLater();
  }

  /** True when no control plane machine exists any more: its data is lost. */
  boolean lost() {
    synchronized (etcd) {
      return machines.lost();
    }
  }

  void reconcileLater() {
    if (!ended) {
      reconciling.request();
    }
  }

  private void reconcile() {
    List<NodeHost> lost;
    synchronized (etcd) {
      if (ended || !initialized || !etcd.hasQuorum() || !machines.anyServes()) {
        return;
      }
      lost = hosted && around.settings().deleteNodes() ? machines.lostNodes() : List.of();
    }
    HostedPlane.deleteLostNodes(store, lost);
    controllers.reconcile(machines.byNode());
    synchronized (etcd) {
      if (machines.forgetDestroyed(node -> store.has(ObjectKey.core("nodes", "", node)))) {
        save();
      }
    }
  }

  @Override
  public ObjectStore store() {
    return store;
  }

  @Override
  public ResourceTypes types() {
    return types;
  }

  @Override
  public String version() {
    synchronized (etcd) {
      return machines.version(listener.servedBy());
    }
  }

  @Override
  public List<X509Certificate> clientAuthorities() {
    return listener.trusted().isEmpty() ? List.of(authority) : listener.trusted();
  }

  List<ControlPlaneInstance> runningInstances() {
    synchronized (etcd) {
      return machines.instances().stream().filter(machines::serves).toList();
    }
  }

  @Override
  public Optional<ClusterKeys> keys() {
    return Optional.ofNullable(keys);
  }

  @Override
  public boolean hasEtcdAlarm() {
    return etcd.hasAlarm();
  }

  @Override
  public void requireStorage() {
    if (!etcd.hasQuorum()) {
      throw ApiException.storage(EtcdException.timedOut().getMessage());
    }
  }

  @Override
  public Future<Optional<Path>> podLog(JsonNode pod, String container, boolean previous) {
    return pods.log(pod, container, previous);
  }

  @Override
  public Future<SocketAddress> podPort(String namespace, String pod, int asked) {
    return pods.port(namespace, pod, asked);
  }

  /** The machine whose control plane component a Pod of kube-system is, when it runs. */
  private Optional<ControlPlaneInstance> component(String pod, String prefix) {
    synchronized (etcd) {
      return machines.ofPod(pod, prefix);
    }
  }

  /** Stops serving; the data stays for the next start. */
  Future<Void> stop() {
    synchronized (etcd) {
      ended = true;
      machines.stopWriting();
    }
    pods.close();
    Future<Void> controllersEnded = reconciling.ended();
    return listener.refresh().compose(_ -> controllersEnded).onComplete(_ -> api.close());
  }

  /** Stops serving and forgets everything. */
  void destroy() {
    synchronized (etcd) {
      if (ended) {
        return;
      }
      ended = true;
      machines.stopWriting();
      etcdLedger.end();
    }
    pods.close();
    listener.refresh().onComplete(_ -> api.close());
    store.detach();
    files.delete();
  }
}
