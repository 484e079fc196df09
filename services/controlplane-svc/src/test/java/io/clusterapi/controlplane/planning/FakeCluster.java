package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.pki.KeySource;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.members.EtcdCheck;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.FixedPoint;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The neighbours of controlplane-svc, played: machine-svc, hosts, the workload cluster, etcd. */
public final class FakeCluster {
  static final SecureRandom RANDOM = new SecureRandom();
  public static final KeySource KEYS = _ -> KeyAlgorithm.ECDSA_P256.generate(RANDOM);
  public static final ClusterCertificates CERTIFICATES =
      ClusterCertificates.none()
          .generateMissing(
              new ClusterCertificates.Settings(KeyAlgorithm.ECDSA_P256, 3650, false),
              KEYS,
              Instant.parse("2026-01-01T00:00:00Z"),
              RANDOM);

  /** A Machine and its host. */
  public static final class FakeMachine {
    public final CreateMachine asked;
    public final String uid;
    public final Map<String, String> annotations;
    public Instant createdAt;
    public Instant deletedAt;
    public boolean joined;

    /** The name of its Node, which another Machine may have too. */
    public String node;

    FakeMachine(CreateMachine asked, String uid, Instant now) {
      this.asked = asked;
      this.uid = uid;
      this.node = asked.getName();
      this.annotations = new HashMap<>(asked.getAnnotations());
      this.createdAt = now;
      annotations.put(
          Labels.INFRASTRUCTURE_TEMPLATE,
          asked.getInfrastructureTemplate().getKind()
              + "."
              + asked.getInfrastructureTemplate().getApiGroup()
              + "/"
              + asked.getInfrastructureTemplate().getName());
    }

    public String name() {
      return asked.getName();
    }
  }

  public final PlanningTable table = new PlanningTable();
  public final Map<String, FakeMachine> machines = new TreeMap<>();

  /** Names of etcd's members. */
  public final Set<String> members = new TreeSet<>();

  /** Members that were added and never started. */
  public final Set<String> learners = new TreeSet<>();

  /** Names of Machines that a MachineHealthCheck marked. */
  public final Set<String> sick = new TreeSet<>();

  /** Names of Machines whose etcd and components are dead. */
  public final Set<String> dead = new TreeSet<>();

  /** Names of Machines whose provider reports that their host is gone. */
  public final Set<String> vanished = new TreeSet<>();

  /** Names of Machines whose instance the cloud rejects. */
  public final Set<String> rejected = new TreeSet<>();

  /** Members with much unused space, and the member of each defragmentation. */
  public final Set<String> fragmented = new TreeSet<>();

  public final List<String> defragmented = new ArrayList<>();

  /** Whether the members report NOSPACE. */
  public boolean full;

  /** The members with an alarm of their own, whose Pods are healthy. */
  public final Set<String> corrupt = new TreeSet<>();

  /** When the certificates on a Machine's host end. */
  public final Map<String, Instant> certificates = new TreeMap<>();

  /** Of the certificates of new Machines. */
  public Duration validity = Duration.ofDays(365);

  /** Removing a leading member hands over first, as the operation does; else that is a mistake. */
  public boolean handsOver;

  /** Machines get stuck before kubeadm while this is set. */
  public boolean stuck;

  /** Whether a healthy Machine has the condition Available. */
  public boolean reportsAvailability;

  /** Whether the Nodes lack their providerID, so that no Machine finds its Node. */
  public boolean lacksCloudController;

  /** Names of Machines whose bootstrap token was deleted. */
  public final Set<String> revoked = new TreeSet<>();

  public final List<String> done = new ArrayList<>();
  public String leader = "";
  public int inits;

  /** Machines that booted from a snapshot. */
  public int restores;

  /** Types of operations that do not end. */
  public final Set<String> stalled = new TreeSet<>();

  /** Operations that a test runs itself, by their type. */
  public final Map<String, Consumer<OperationIntent>> handlers = new HashMap<>();

  /** Why the extension cannot update a Machine in place; empty if it can. */
  public String obstacle = "";

  /** What the check of etcd has last reported; null before its first report. */
  public Object noticed;

  boolean kubeadmConfig;
  public DeletionStage stage = DeletionStage.NONE;
  private final FakeOperations operations = new FakeOperations(this);
  private final FakeReports reports = new FakeReports(this);
  private int taken;
  String topologyVersion = "";
  List<String> upgradePlan = List.of();

  public FakeCluster(int replicas) {
    KubeadmControlPlane controlPlane = new KubeadmControlPlane();
    controlPlane.setMetadata(
        new ObjectMetaBuilder().withName("cp").withNamespace("default").build());
    KubeadmControlPlaneSpec spec = new KubeadmControlPlaneSpec();
    spec.replicas = replicas;
    spec.version = "v1.35.3";
    spec.machineTemplate = new KubeadmControlPlaneSpec.MachineTemplate();
    spec.machineTemplate.spec = new KubeadmControlPlaneSpec.MachineTemplateSpec();
    spec.machineTemplate.spec.infrastructureRef = new ContractVersionedObjectReference();
    spec.machineTemplate.spec.infrastructureRef.apiGroup = "infrastructure.cluster.x-k8s.io";
    spec.machineTemplate.spec.infrastructureRef.kind = "AWSMachineTemplate";
    spec.machineTemplate.spec.infrastructureRef.name = "cp";
    controlPlane.setSpec(spec);
    table.create(controlPlane);
    reports.publishCluster();
  }

  public KubeadmControlPlane controlPlane() {
    return (KubeadmControlPlane) table.objects().get("KubeadmControlPlane/cp");
  }

  public void change(Consumer<KubeadmControlPlaneSpec> change) {
    KubeadmControlPlane next = Mapper.copy(controlPlane(), KubeadmControlPlane.class);
    change.accept(next.getSpec());
    table.update(next);
  }

  public void delete(DeletionStage next) {
    stage = next;
    reports.publishCluster();
  }

  public void play() {
    play(1, () -> {});
  }

  /** Lets all actors take turns until none has anything to do. */
  public void play(long seed, Runnable invariant) {
    new FixedPoint(
            actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            invariant,
            5_000)
        .run(seed);
  }

  /** Lets one actor do its next step, if it has any. */
  @SuppressWarnings("ReturnValueIgnored")
  public void act(String actor) {
    actors().get(actor).getAsBoolean();
  }

  /** Every actor of the play; each takes one step and says whether it did. */
  public Map<String, BooleanSupplier> actors() {
    Map<String, BooleanSupplier> actors = new TreeMap<>();
    actors.put("plan", table::settle);
    actors.put("command", this::takeCommand);
    actors.put("machine", this::advanceMachine);
    actors.put("operation", operations::runNext);
    actors.put("check", this::checkEtcd);
    actors.put("time", this::passTime);
    return actors;
  }

  /** What the control plane wants observed. */
  public Map<String, Object> watchRequests() {
    return controlPlane() == null ? Map.of() : table.watchRequests(Metadata.uid(controlPlane()));
  }

  public Optional<EtcdCheck> etcdCheck() {
    return watchRequests().values().stream()
        .filter(EtcdCheck.class::isInstance)
        .map(EtcdCheck.class::cast)
        .findFirst();
  }

  private boolean checkEtcd() {
    EtcdCheck check = etcdCheck().orElse(null);
    if (check == null) {
      return false;
    }
    String uid = Metadata.uid(controlPlane());
    if (table.now.isBefore(
            EtcdCheck.nextPlace(uid, Instant.ofEpochMilli(check.known().observedAt())))
        || check.isConfirmedBy(operations.etcd(FakeOperations.parse(check.request())))
        || check.outdated().equals(noticed)) {
      return false;
    }
    noticed = check.outdated();
    table.notice(uid, noticed);
    return true;
  }

  /** Lets a second pass while something waits for the clock within the next ten. */
  private boolean passTime() {
    boolean soon =
        table.wakes.values().stream()
            .anyMatch(at -> at.isBefore(table.now.plus(Duration.ofSeconds(10))));
    if (soon) {
      table.now = table.now.plusSeconds(1);
    }
    return soon;
  }

  private boolean takeCommand() {
    if (taken == table.commands.size()) {
      return false;
    }
    var command = table.commands.get(taken++);
    if (command instanceof CreateMachine create) {
      if (stage == DeletionStage.NONE) {
        machines.putIfAbsent(
            create.getName(), new FakeMachine(create, "machine-" + create.getName(), table.now));
      }
    } else if (command instanceof DeleteMachine delete) {
      FakeMachine machine = machines.get(delete.getName());
      if (machine != null && machine.deletedAt == null) {
        machine.deletedAt = table.now;
      }
    } else if (command instanceof AnnotateMachine annotate) {
      FakeMachine machine = machines.get(annotate.getName());
      if (machine != null) {
        annotate.getRemove().forEach(machine.annotations::remove);
      }
    }
    done.add(command.getClass().getSimpleName());
    publishMachines();
    return true;
  }

  private boolean advanceMachine() {
    for (FakeMachine machine : List.copyOf(machines.values())) {
      if (machine.deletedAt != null) {
        if (!machine.annotations.containsKey(Labels.KCP_HOOK)) {
          checkLateJoin(machine);
          terminate(machine);
          return true;
        }
      } else if (!stuck
          && !machine.joined
          && !dead.contains(machine.name())
          && (members.isEmpty() || hasQuorum())
          && bootstrapped(machine)) {
        join(machine);
        return true;
      }
    }
    return false;
  }

  /** A host that holds a valid token may join etcd in the moment before it ends. */
  private void checkLateJoin(FakeMachine machine) {
    boolean mayJoin = !machine.joined && bootstrapped(machine) && !revoked.contains(machine.name());
    if (stage == DeletionStage.NONE && mayJoin && members.size() == 1) {
      throw new AssertionError(machine.name() + " may join etcd and take its quorum along");
    }
  }

  boolean hasQuorum() {
    return alive().size() >= EtcdQuorum.votes(members.size());
  }

  boolean survivesLossOf(String machine) {
    Set<String> alive = alive();
    alive.remove(machine);
    return alive.size() >= EtcdQuorum.votes(members.size());
  }

  Set<String> alive() {
    Set<String> alive = new TreeSet<>(members);
    alive.removeAll(dead);
    return alive;
  }

  /** As a MachineHealthCheck does, sooner or later. */
  public void markTheDead() {
    sick.addAll(dead);
    publishMachines();
  }

  private boolean bootstrapped(FakeMachine machine) {
    return table
        .named(KubeadmConfig.class, machine.name())
        .map(config -> config.getStatus() != null && config.getStatus().dataSecretName != null)
        .orElse(false);
  }

  private void join(FakeMachine machine) {
    Secret secret = (Secret) table.objects().get("Secret/" + machine.name());
    if (ClusterSecrets.readValue(secret).contains("snapshot restore")) {
      if (machines.size() > 1) {
        throw new AssertionError(machine.name() + " restores beside " + machines.keySet());
      }
      restores++;
      leader = machine.name();
    } else if (ClusterSecrets.readValue(secret).contains("kubeadm init")) {
      inits++;
      kubeadmConfig = true;
      leader = machine.name();
    } else if (!kubeadmConfig || members.isEmpty()) {
      throw new AssertionError(machine.name() + " joins what does not exist");
    } else if (!learners.isEmpty()) {
      throw new AssertionError(machine.name() + " is refused: etcd has a learner");
    }
    machine.joined = true;
    members.add(machine.name());
    certificates.put(machine.name(), table.now.plus(validity));
    done.add("join " + machine.name());
    publishMachines();
    reports.publishWorkload();
  }

  private boolean etcdStays() {
    return stage == DeletionStage.NONE
        && (controlPlane() == null
            || !Metadata.annotations(controlPlane()).containsKey(EtcdRestore.IN_PROGRESS));
  }

  private void terminate(FakeMachine machine) {
    if (etcdStays()
        && members.contains(machine.name())
        && machines.values().stream().anyMatch(other -> other != machine && other.joined)) {
      throw new AssertionError(machine.name() + " goes and is still a member of etcd");
    }
    machines.remove(machine.name());
    sick.remove(machine.name());
    dead.remove(machine.name());
    members.remove(machine.name());
    if (leader.equals(machine.name())) {
      leader = members.stream().findFirst().orElse("");
    }
    table.delete("KubeadmConfig/" + machine.name());
    table.retract(MachineDesired.class, "Machine", machine.name());
    table.retract(MachineObserved.class, "Machine", machine.name());
    table.retract(NodeObserved.class, "Node", machine.name());
    table.ownerGone(machine.uid);
    done.add("terminate " + machine.name());
    publishMachines();
  }

  public void run(OperationIntent intent) {
    operations.run(intent);
  }

  public static ClusterSecrets.Scope scope(JsonNode request) {
    JsonNode owner = request.path("owner");
    OwnerReference reference =
        Metadata.controllerReference(
            owner.path("apiVersion").asText(),
            owner.path("kind").asText(),
            owner.path("name").asText(),
            owner.path("uid").asText());
    return new ClusterSecrets.Scope("default", "c1", reference);
  }

  public void setTopology(String version, String... plan) {
    topologyVersion = version;
    upgradePlan = List.of(plan);
    reports.publishCluster();
  }

  /** Makes the infrastructure a DevCluster, whose state has not arrived yet. */
  public void referToDevCluster() {
    table.see(
        "Cluster",
        "c1",
        ClusterDesired.newBuilder(table.view(ClusterDesired.class).orElseThrow())
            .setInfrastructureRef(
                new Reference("infrastructure.cluster.x-k8s.io", "DevCluster", "c1"))
            .build());
  }

  /**
   * @param deletedAt null unless the DevCluster is being deleted
   */
  public void publishPort(int port, Instant deletedAt) {
    table.see(
        "DevCluster",
        "c1",
        InfraClusterObserved.newBuilder()
            .setMeta(FakeReports.meta("DevCluster", "c1", "infrastructure-uid", deletedAt))
            .setProvider("docker")
            .setProvisioned(true)
            .setPublishedEndpoint(Endpoint.newBuilder().setHost("127.0.0.1").setPort(port).build())
            .build());
  }

  public void publishMachines() {
    reports.publishMachines();
  }

  public void publishNode(String name, ConditionStatus etcd) {
    reports.publishNode(name, etcd);
  }
}
