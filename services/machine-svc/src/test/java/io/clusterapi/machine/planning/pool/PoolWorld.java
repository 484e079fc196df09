package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.bootstrap.PoolToken;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.rollout.PoolTerms;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.avro.specific.SpecificRecord;

/**
 * A {@link World} with one pool. Its cloud starts instances up to the capacity, and ends only
 * released ones.
 */
public final class PoolWorld {
  public final World world = new World();
  public final Map<String, PoolInstance> instances = new TreeMap<>();
  final PoolInstancesObserved.Builder report =
      PoolInstancesObserved.newBuilder()
          .setMeta(owned("AWSMachinePool"))
          .setReady(
              ReportedCondition.newBuilder()
                  .setType("Ready")
                  .setStatus(ConditionStatus.TRUE)
                  .setReason("Ready")
                  .build());

  /** The providerIDs that the cloud's list leaves out. */
  final Set<String> hidden = new HashSet<>();

  /** Whether the Nodes of new instances become ready. */
  boolean joins = true;

  /** The digest that controlplane-svc reports; release 0.3 reports none. */
  String digest;

  /** The token that controlplane-svc reports; release 0.7 reports none. */
  PoolToken token;

  int started;
  int mostInstances;
  Integer capacity;

  private final Map<String, String> revisions = new HashMap<>();
  private String secret = "data-0";
  private String revision = "first";
  private boolean discarded;

  public PoolWorld(int replicas) {
    world.apply(
        World.read(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachinePool",
             "metadata":{"name":"mp","namespace":"default","uid":"uid-mp"},
             "spec":{"clusterName":"c1","replicas":%d,"template":{"spec":{"clusterName":"c1","version":"v1.34.0",
               "bootstrap":{"configRef":{"apiGroup":"bootstrap.cluster.x-k8s.io","kind":"KubeadmConfig","name":"mp"}},
               "infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSMachinePool","name":"mp"}}}}}
            """
                .formatted(replicas),
            MachinePool.class));
  }

  private static Meta owned(String kind) {
    Meta meta = World.meta(kind, "mp", "uid-" + kind, null);
    meta.setOwners(
        List.of(
            io.clusterapi.events.Owner.newBuilder()
                .setApiVersion("cluster.x-k8s.io/v1beta2")
                .setKind("MachinePool")
                .setName("mp")
                .setUid("uid-mp")
                .build()));
    return meta;
  }

  /** A managed service runs the pool. The bootstrap configuration never gets data. */
  void manage(boolean autoscaled, String keptBecause) {
    Meta pool = owned("AWSMachinePool");
    pool.setAnnotations(
        Map.of(
            PoolTerms.ANNOTATION,
            Mapper.valueToTree(new PoolTerms("cloud", autoscaled, keptBecause)).toString()));
    report.setMeta(pool).setCloudReplaces(true);
    secret = "";
  }

  public MachinePool pool() {
    return world.cluster.get(MachinePool.class, "mp");
  }

  public Condition condition(String type) {
    return Conditions.get(pool().getStatus().conditions, type).orElseThrow();
  }

  PoolInstancesDesired request() {
    return world.cluster.view(PoolInstancesDesired.class).orElseThrow();
  }

  public void edit(Consumer<MachinePool> edit) {
    MachinePool next = Mapper.copy(pool(), MachinePool.class);
    edit.accept(next);
    world.apply(next);
  }

  /** controlplane-svc writes another Secret. */
  void render(String nextSecret, String nextRevision) {
    secret = nextSecret;
    revision = nextRevision;
  }

  public void settle() {
    settle(new Random(1), () -> {});
  }

  /** Takes all answers at once, and never plans everything. */
  public void settleQuickly() {
    Random random = new Random(1);
    for (boolean busy = true; busy; ) {
      busy = !world.react().isIdle();
      busy |= actAsNeighbours();
      while (world.owes()) {
        busy = answer(random);
      }
    }
  }

  /** Plans only what each change affects, as the product does, until nothing changes. */
  void settle(Random random, Runnable check) {
    for (int step = 0, quiet = 0; quiet < 3; step++) {
      assertThat(step).as("steps until the pool settles").isLessThan(1_000);
      boolean idle = world.react().isIdle();
      check.run();
      boolean acted = world.owes() && random.nextBoolean() ? answer(random) : actAsNeighbours();
      quiet = idle && !acted && !world.owes() ? quiet + 1 : 0;
    }
    assertThat(world.reconcile().isIdle()).as("a plan of everything changes nothing").isTrue();
  }

  private boolean answer(Random random) {
    world.answer(random);
    return true;
  }

  private boolean actAsNeighbours() {
    if (discarded || world.cluster.view(PoolInstancesDesired.class).isEmpty()) {
      return false;
    }
    PoolInstancesDesired request = request();
    if (request.getDiscarded()) {
      discarded = true;
      instances.clear();
      world.retract(PoolInstancesObserved.class, "AWSMachinePool", "mp");
      world.retract(BootstrapObserved.class, "KubeadmConfig", "mp");
      return true;
    }
    Meta config = owned("KubeadmConfig");
    config.setAnnotations(
        new HashMap<>(
            Map.of(
                PoolBootstrap.VERSION,
                request.getVersion(),
                PoolBootstrap.REVISION,
                revision + request.getVersion())));
    config.getAnnotations().put(PoolBootstrap.SPEC, revision);
    if (digest != null) {
      config.getAnnotations().put(PoolBootstrap.DIGEST, digest + request.getVersion());
    }
    if (token != null) {
      config.getAnnotations().put(PoolToken.ANNOTATION, token.toAnnotation());
    }
    boolean changed =
        publish(
            BootstrapObserved.newBuilder()
                .setMeta(config)
                .setDataSecretCreated(!secret.isEmpty())
                .setDataSecretName(secret)
                .build());
    if (request.getLaunch() != null) {
      scale(request);
      if (request.getMeta().getAnnotations().containsKey(PoolSettings.RELEASED)) {
        String launch =
            PoolSettings.launchOf(
                request.getLaunch().getVersion(), request.getLaunch().getBootstrapRevision());
        Meta pool = owned("AWSMachinePool");
        pool.setAnnotations(
            Map.of(
                PoolSettings.ANNOTATION,
                Mapper.valueToTree(new PoolSettings("settings", launch, false)).toString()));
        report.setMeta(pool);
      }
    }
    return publish(
            report
                .setCapacity(capacity)
                .setInstances(
                    instances.values().stream()
                        .filter(instance -> !hidden.contains(instance.getProviderId()))
                        .map(instance ->
                            PoolInstance.newBuilder(instance)
                                .setOutdated(
                                    !revisions
                                        .get(instance.getProviderId())
                                        .equals(request.getLaunch().getBootstrapRevision()))
                                .build())
                        .toList())
                .build())
        || changed;
  }

  private void scale(PoolInstancesDesired request) {
    if (capacity == null || !request.getAutoscaled()) {
      capacity = request.getCapacity();
    }
    instances.keySet().removeAll(request.getReleased());
    while (instances.size() < capacity) {
      String name = "i" + started++;
      String id = "aws:///" + name;
      instances.put(
          id,
          PoolInstance.newBuilder()
              .setProviderId(id)
              .setVersion(request.getLaunch().getVersion())
              .setRunning(true)
              .setState("running")
              .build());
      revisions.put(id, request.getLaunch().getBootstrapRevision());
      if (joins) {
        world.later(() -> world.nodeReady(name, true));
      }
    }
    mostInstances = Math.max(mostInstances, instances.size());
  }

  private boolean publish(SpecificRecord state) {
    boolean known = world.cluster.views(state.getClass()).contains(state);
    if (!known) {
      world.publish(state);
    }
    return !known;
  }
}
