package io.clusterapi.machine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.machine.config.MachineService;
import io.clusterapi.machine.planning.deployment.InPlaceRollout;
import io.clusterapi.machine.planning.health.NodeInspection;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.machine.NodeDrain;
import io.clusterapi.machine.planning.set.TemplateCheck;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/**
 * machine-svc's planners with neighbours that do what they are asked, one answer at a time and in
 * any order.
 */
public final class World {
  public static final String CLUSTER = "c1";
  public static final String CLUSTER_UID = "uid-c1";

  public final TestCluster cluster = new TestCluster(new MachineService(), "default", CLUSTER);

  /** What each Node reports from its next change on. */
  public Map<String, String> nodeInfo = Map.of();

  /** Answers the neighbours owe. */
  private final List<Runnable> owed = new ArrayList<>();

  private final List<Runnable> looks = new ArrayList<>();
  private final List<String> templateChecks = new ArrayList<>();

  /** What happened since the last turn. */
  private final List<Object> changes = new ArrayList<>();

  private final Set<String> uids = new HashSet<>();
  private final Map<String, Instant> wakes = new HashMap<>();

  /** What somebody finds who looks at Nodes in the cluster itself. */
  public boolean nodesAreSick = true;

  /** The conditions that an inspection finds in a Node, as JSON. */
  public String nodeConditions = "{}";

  /** The result of each question about an update in place. */
  public String verdict = "{\"obstacle\":\"\"}";

  /** Types of operations that a test ends itself. */
  public final Set<String> stalled = new HashSet<>();

  /** Everything sent, begun and said, in order. */
  public final List<String> story = new ArrayList<>();

  public World() {
    cluster(null, DeletionStage.NONE, true);
  }

  /** The Cluster as cluster-svc tells of it. */
  public void cluster(Instant deletedAt, DeletionStage stage, boolean infrastructure) {
    publish(
        ClusterDesired.newBuilder()
            .setMeta(meta("Cluster", CLUSTER, CLUSTER_UID, deletedAt))
            .build());
    publish(
        ClusterObserved.newBuilder()
            .setMeta(meta("Cluster", CLUSTER, CLUSTER_UID, deletedAt))
            .setInfrastructureProvisioned(infrastructure)
            .setControlPlaneInitialized(true)
            .setDeletionStage(stage)
            .build());
  }

  /** A neighbour owes this answer. */
  public void later(Runnable answer) {
    owed.add(answer);
  }

  public void publish(SpecificRecord state) {
    cluster.publish(state);
    changes.add(state);
  }

  public void retract(Class<? extends SpecificRecord> record, String kind, String name) {
    cluster.retract(record, kind, name);
    changes.add(new Controller.Gone(record.getSimpleName(), kind, name));
  }

  /** A user creates or changes an object. */
  public void apply(HasMetadata object) {
    changes.add(cluster.put(object));
  }

  /** A user deletes an object. */
  public void delete(HasMetadata object) {
    delete(object, Propagation.BACKGROUND);
  }

  public void delete(HasMetadata object, Propagation propagation) {
    cluster.delete(object, propagation);
    uids.add(object.getMetadata().getUid());
  }

  /**
   * One turn that plans only what is affected by what happened since the last, as the product does;
   * the neighbours hear of it.
   */
  public Reconciliation react() {
    Reconciliation result =
        cluster.reconcile(List.of(), List.copyOf(changes), Set.copyOf(uids), false);
    changes.clear();
    uids.clear();
    result
        .wakes()
        .forEach(
            (uid, wake) -> wake.ifPresentOrElse(at -> wakes.put(uid, at), () -> wakes.remove(uid)));
    hear(result);
    return result;
  }

  /** Like {@link #settle}, but each turn plans only the objects that a change affects. */
  public void reactUntilQuiet() {
    Random random = new Random(1);
    for (int step = 0; !react().isIdle() || owes(); step++) {
      assertThat(step).isLessThan(1_000);
      if (owes()) {
        answer(random);
      }
    }
    assertThat(reconcile().isIdle()).isTrue();
  }

  /** Moves the clock to the next time an object wants to be planned; false if none does. */
  public boolean wake() {
    Optional<Instant> next = wakes.values().stream().min(Instant::compareTo);
    if (next.isEmpty()) {
      return false;
    }
    Duration pause = Duration.between(cluster.now(), next.get());
    cluster.advance(pause.isNegative() ? Duration.ZERO : pause);
    wakes.entrySet().stream()
        .filter(wake -> !cluster.now().isBefore(wake.getValue()))
        .map(Map.Entry::getKey)
        .forEach(uids::add);
    wakes.keySet().removeAll(uids);
    return true;
  }

  /** One turn; the neighbours hear of it. */
  public Reconciliation reconcile() {
    Reconciliation result = cluster.reconcile();
    hear(result);
    return result;
  }

  public void hear(Reconciliation result) {
    if (!result.faults().isEmpty()) {
      throw new AssertionError(result.faults());
    }
    result.sent(PrepareBootstrap.class).forEach(this::prepare);
    result.sent(ProvisionMachine.class).forEach(this::provision);
    result.sent(DeprovisionMachine.class).forEach(this::deprovision);
    result.sent(DiscardBootstrap.class).forEach(this::discard);
    result.begun().forEach(this::begin);
  }

  /** Whether the neighbours owe anything. */
  public boolean owes() {
    return !owed.isEmpty();
  }

  /** One neighbour answers. */
  public void answer(Random random) {
    Runnable answer = owed.remove(random.nextInt(owed.size()));
    looks.remove(answer);
    answer.run();
  }

  /** Whoever was sent to look at Nodes tells, and nobody else. */
  public void tellOfNodes() {
    looks.forEach(Runnable::run);
    owed.removeAll(looks);
    looks.clear();
  }

  /** The open checks find their templates, and nobody else answers. */
  public void findTemplates() {
    templateChecks.stream().filter(this::isBegun).forEach(check -> succeed(check, "{}"));
    templateChecks.clear();
  }

  /** Turns and answers until all is quiet. */
  public void settle() {
    settle(new Random(1), () -> {});
  }

  public void settle(Random random, Runnable check) {
    for (int step = 0; step < 2000; step++) {
      boolean idle = reconcile().isIdle();
      check.run();
      if (owes()) {
        answer(random);
      } else if (idle) {
        return;
      }
    }
    throw new AssertionError(
        "does not settle; last: " + story.subList(story.size() - 20, story.size()));
  }

  private void prepare(PrepareBootstrap command) {
    story.add("prepare " + command.getName());
    owed.add(() -> bootstrapReady(command.getName()));
  }

  public void bootstrapReady(String name) {
    publish(
        BootstrapObserved.newBuilder()
            .setMeta(meta("KubeadmConfig", name, "uid-config-" + name, null))
            .setDataSecretName(name)
            .setDataSecretCreated(true)
            .build());
  }

  private void provision(ProvisionMachine command) {
    story.add("provision " + command.getName());
    owed.add(() -> {
      hostReady(command.getName());
      owed.add(() -> nodeReady(command.getName(), true));
    });
  }

  public void hostReady(String name) {
    hostReady(name, Map.of());
  }

  public void hostReady(String name, Map<String, String> machineLabels) {
    host(name, machineLabels, null);
  }

  public void hostLeaving(String name) {
    host(name, Map.of(), cluster.now());
  }

  private void host(String name, Map<String, String> machineLabels, Instant deletedAt) {
    publish(
        InfraMachineObserved.newBuilder()
            .setMeta(meta("AWSMachine", name, "uid-host-" + name, deletedAt))
            .setProvider("aws")
            .setMachine(name)
            .setProvisioned(true)
            .setProviderId("aws:///" + name)
            .setMachineLabels(machineLabels)
            .build());
  }

  public void nodeWithoutProvider(String name) {
    publish(
        NodeObserved.newBuilder()
            .setMeta(meta("Node", name, "uid-" + name, null))
            .setReady(ConditionStatus.TRUE)
            .build());
  }

  public void nodeReady(String name, boolean ready) {
    publish(
        NodeObserved.newBuilder()
            .setMeta(meta("Node", "node-" + name, "uid-node-" + name, null))
            .setProviderId("aws:///" + name)
            .setNodeInfo(nodeInfo)
            .setReady(ready ? ConditionStatus.TRUE : ConditionStatus.FALSE)
            .setReadyReason(ready ? "KubeletReady" : "KubeletNotReady")
            .setReadyMessage(ready ? "" : "PLEG is not healthy")
            .build());
  }

  private void deprovision(DeprovisionMachine command) {
    story.add("deprovision " + command.getName());
    owed.add(() -> hostGone(command.getName()));
  }

  public void hostGone(String name) {
    retract(InfraMachineObserved.class, "AWSMachine", name);
  }

  private void discard(DiscardBootstrap command) {
    story.add("discard " + command.getName());
    owed.add(() -> bootstrapGone(command.getName()));
  }

  public void bootstrapGone(String name) {
    retract(BootstrapObserved.class, "KubeadmConfig", name);
  }

  private void begin(String operation) {
    story.add("begin " + operation.substring(operation.indexOf('/') + 1));
    if (stalled.stream().anyMatch(type -> operation.contains("/" + type))) {
      return;
    }
    if (operation.contains("/" + TemplateCheck.OPERATION + "/")) {
      templateChecks.add(operation);
    }
    if (operation.contains("/" + NodeInspection.OPERATION + "/")) {
      Runnable look =
          () -> {
            if (isBegun(operation)) {
              succeed(
                  operation,
                  "{\"sick\":%s,\"at\":\"%s\",\"nodeConditions\":%s}"
                      .formatted(nodesAreSick, cluster.now(), nodeConditions));
            }
          };
      looks.add(look);
      owed.add(look);
      return;
    }
    owed.add(() -> {
      if (isBegun(operation)) {
        String usual = operation.contains(InPlaceRollout.ASK) ? verdict : "{}";
        succeed(operation, operation.endsWith(NodeDrain.PODS) ? NodeDrain.DETACHED : usual);
      }
    });
  }

  private boolean isBegun(String operation) {
    return cluster.operations(owner(operation)).stream()
        .map(OperationState::id)
        .anyMatch(operation::equals);
  }

  private void succeed(String operation, String result) {
    cluster.succeed(operation, result);
    uids.add(owner(operation));
  }

  private static String owner(String operation) {
    return operation.substring(0, operation.indexOf('/'));
  }

  public List<Machine> machines() {
    return cluster.all(Machine.class);
  }

  public List<MachineSet> sets() {
    return cluster.all(MachineSet.class);
  }

  public Machine machine(String name) {
    return cluster.get(Machine.class, name);
  }

  public MachineDeployment deployment() {
    return cluster.get(MachineDeployment.class, "md");
  }

  public long available() {
    return machines().stream()
        .filter(machine -> !Objects.isDeleting(machine))
        .filter(machine -> Conditions.isTrue(MachineConditions.conditions(machine), "Available"))
        .count();
  }

  /** A worker that belongs to no set. */
  public static Machine standalone(String name) {
    return read(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Machine",
         "metadata":{"name":"%1$s","namespace":"default","annotations":{
           "machine.cluster.x-k8s.io/infrastructure-template":"AWSMachineTemplate.infrastructure.cluster.x-k8s.io/workers",
           "machine.cluster.x-k8s.io/bootstrap-template":"KubeadmConfigTemplate.bootstrap.cluster.x-k8s.io/workers"}},
         "spec":{"clusterName":"c1","version":"v1.35.3",
           "bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KubeadmConfig","name":"%1$s"}},
           "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachine","name":"%1$s"}}}
        """
            .formatted(name),
        Machine.class);
  }

  public static MachineDeployment deployment(int replicas, String rollout) {
    return read(
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineDeployment",
         "metadata":{"name":"md","namespace":"default"},
         "spec":{"clusterName":"c1","replicas":%d,"rollout":%s,
          "selector":{"matchLabels":{"cluster.x-k8s.io/cluster-name":"c1"}},
          "template":{"metadata":{"labels":{"cluster.x-k8s.io/cluster-name":"c1"}},
           "spec":{"clusterName":"c1","version":"v1.34.0",
            "bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KubeadmConfigTemplate","name":"workers"}},
            "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachineTemplate","name":"workers"}}}}}
        """
            .formatted(replicas, rollout),
        MachineDeployment.class);
  }

  public static String rolling(Object surge, Object unavailable) {
    return """
    {"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":%s,"maxUnavailable":%s}}}\
    """
        .formatted(json(surge), json(unavailable));
  }

  private static String json(Object value) {
    return value instanceof String text ? '"' + text + '"' : value.toString();
  }

  public static <T extends HasMetadata> T read(String json, Class<T> type) {
    try {
      return Mapper.fromTree((ObjectNode) Mapper.json().readTree(json), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Meta meta(String kind, String name, String uid, Instant deletedAt) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind(kind)
        .setNamespace("default")
        .setName(name)
        .setUid(uid)
        .setCluster(CLUSTER)
        .setResourceVersion(1)
        .setCreatedAt(Instant.EPOCH)
        .setDeletedAt(deletedAt)
        .build();
  }

  /** Publishes a control plane that an EtcdRestore holds, or has let go. */
  public ControlPlaneDesired restoreEtcd(boolean running) {
    Meta meta = meta("KubeadmControlPlane", "kcp", "uid-kcp", null);
    meta.setAnnotations(running ? Map.of(EtcdRestore.IN_PROGRESS, "back") : Map.of());
    ControlPlaneDesired state =
        ControlPlaneDesired.newBuilder().setMeta(meta).setReplicas(0).setVersion("v1.34.0").build();
    cluster.publish(state);
    return state;
  }

  /** Publishes a control plane whose CredentialRotation outdates the present workers. */
  public ControlPlaneDesired rotateCredentials() {
    cluster.advance(Duration.ofHours(1));
    Meta meta = meta("KubeadmControlPlane", "kcp", "uid-kcp", null);
    meta.setAnnotations(Map.of(CredentialRotation.WORKERS_AFTER, cluster.now().toString()));
    return ControlPlaneDesired.newBuilder().setMeta(meta).setReplicas(0).setVersion("").build();
  }

  /** The same for a rotation that is a change of its own. */
  public ControlPlaneDesired rotateCredentials(String change) {
    ControlPlaneDesired state = rotateCredentials();
    Map<String, String> annotations = new HashMap<>(state.getMeta().getAnnotations());
    annotations.put(RolloutAnnotations.ROTATION, change);
    state.getMeta().setAnnotations(annotations);
    cluster.advance(Duration.ofSeconds(1));
    return state;
  }
}
