package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.config.ClusterService;
import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.planning.FixedPoint;
import io.clusterapi.planning.FixedPoint.Actor;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import io.clusterapi.rollout.StageMember;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A policy and its Clusters under the real planners. Each side reads the other at random moments,
 * as replicas do. A Cluster's ring is the first letter of its name.
 */
final class FleetWorld {
  /** The Machines of this template never boot. */
  static final String BAD = "bad";

  /** Those of this one boot, and then leave their Cluster unavailable. */
  static final String SICK = "sick";

  final TestCluster shared = new TestCluster(new ClusterService(), "default", "");
  final Map<String, Member> members = new TreeMap<>();
  final List<String> events = new ArrayList<>();

  /** The images of the cloud, newest first. */
  final List<String> images = new ArrayList<>();

  private final Random random;
  private Optional<Instant> wake = Optional.empty();
  private boolean outdated = true;

  /** A Cluster, and the owner of its workers. */
  final class Member {
    final String name;
    final ClusterWorld world;
    String wanted = "v1";
    String runs = "v1";
    String version;
    String replacing;
    boolean touched;
    int wakes;
    final Meta meta = ClusterWorld.meta("MachineDeployment", "md");

    /** Null unless the test has added them. */
    AgingWorkers workers;

    private Optional<Instant> wake = Optional.empty();
    private boolean available = true;

    private Member(String name) {
      this.name = name;
      this.world = new ClusterWorld(name);
      world.create();
      edit(own -> {
        own.setLabels(Map.of("ring", name.substring(0, 1)));
        own.getAnnotations().put(PreflightWaiver.ANNOTATION, "all");
      });
      world.infrastructure(true, "host");
      world.controlPlane(true, true);
      world.workers(DeletionStage.NONE, 1);
      world.link(true, world.cluster.now());
    }

    void edit(Consumer<ObjectMeta> change) {
      Cluster cluster = Mapper.copy(world.cluster(), Cluster.class);
      change.accept(cluster.getMetadata());
      world.cluster.put(cluster);
      outdated = true;
    }

    /** Lets the rotation r1 work on a step, or with null rest. */
    void rotate(String step) {
      Map<String, String> marks = new HashMap<>(Map.of(RolloutAnnotations.ROTATION, "r1"));
      if (step != null) {
        marks.put(CredentialRotation.STEP, step);
        marks.put(RolloutAnnotations.ROTATION_AT_WORK, "true");
      }
      world.annotateControlPlane(marks);
      settle();
    }

    ClusterRollout state() {
      return RolloutStep.stateOf(world.cluster()).orElseThrow();
    }

    boolean mayRotate() {
      return state().admitsRotation("r1", shared.now());
    }

    void setAvailable(boolean value) {
      available = value;
      world.controlPlane(true, value);
    }

    StageMember report() {
      return StageMember.of(world.cluster().getMetadata()).orElseThrow();
    }

    private boolean readPolicy() {
      PolicyAnswer before = PolicyAnswer.ask(world.cluster(), world.cluster);
      world.cluster.put(policy());
      boolean woken = !before.equals(PolicyAnswer.ask(world.cluster(), world.cluster));
      wakes += woken ? 1 : 0;
      return woken;
    }

    private boolean plan() {
      boolean back = replacing != null && wanted.equals(runs);
      State state = wanted.equals(replacing) ? State.Rolling : isDone() ? State.Done : State.Held;

      meta.setAnnotations(
          Map.of(
              RolloutAnnotations.REPORT,
              Mapper.valueToTree(
                      new RolloutReport(
                          state, wanted, null, 1, version, null, runs, replacing != null, back))
                  .toString()));
      world.cluster.publish(
          MachineDeploymentDesired.newBuilder().setMeta(meta).setReplicas(1).build());
      if (workers != null) {
        workers.report();
      }
      TestCluster.Reconciliation planned = world.reconcile();
      wake = planned.nextWake().filter(time -> workers != null && time.isAfter(shared.now()));
      boolean changed = !planned.isIdle();
      assertThat(world.cluster.faults()).isEmpty();
      outdated |= changed;
      return changed;
    }

    private boolean isDone() {
      return replacing == null && wanted.equals(runs);
    }

    private boolean replace() {
      ClusterRollout state = RolloutStep.stateOf(world.cluster()).orElse(ClusterRollout.IDLE);
      if (isDone() || state.closed() || !state.admitted().contains(wanted)) {
        return false;
      }
      if (!wanted.equals(replacing)) {
        replacing = wanted;
        touched = true;
      } else if (wanted.equals(BAD)) {
        return false;
      } else if (random.nextInt(3) == 0) {
        runs = wanted;
        replacing = null;
        if (available == runs.equals(SICK)) {
          setAvailable(!available);
        }
      }
      return true;
    }
  }

  /** Stages a, b and c with a limit of two each. Stage a soaks for an hour. */
  FleetWorld(long seed, String... names) {
    this.random = new Random(seed);
    shared.put(
        ClusterWorld.read(
            """
            {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"RolloutPolicy",
             "metadata":{"name":"fleet","namespace":"default"},
             "spec":{"stages":[
               {"name":"a","clusterSelector":{"matchLabels":{"ring":"a"}},"maxConcurrent":2,"soak":"1h"},
               {"name":"b","clusterSelector":{"matchLabels":{"ring":"b"}},"maxConcurrent":2},
               {"name":"c","clusterSelector":{},"maxConcurrent":2}]}}
            """,
            RolloutPolicy.class));
    for (String name : names) {
      members.put(name, new Member(name));
    }
    settle();
    pass(Duration.ofDays(1));
  }

  void addAgingWorkers(String image) {
    images.add(image);
    members.values().forEach(member -> member.workers = new AgingWorkers(member, images));
    settle();
  }

  void publish(String image) {
    images.addFirst(image);
    settle();
  }

  RolloutPolicy policy() {
    return shared.get(RolloutPolicy.class, "fleet");
  }

  Progress progress() {
    return Progress.of(policy().getStatus());
  }

  RolloutPolicyStatus.Stage stage(int index) {
    return policy().getStatus().stages.get(index);
  }

  void editPolicy(Consumer<RolloutPolicy> change) {
    RolloutPolicy policy = Mapper.copy(policy(), RolloutPolicy.class);
    change.accept(policy);
    shared.put(policy);
    outdated = true;
    settle();
  }

  void annotate(String key, String value) {
    editPolicy(policy -> policy.getMetadata().getAnnotations().put(key, value));
  }

  /** Edits these Clusters, or all. */
  void want(String template, String... names) {
    (names.length == 0 ? members.keySet() : List.of(names))
        .forEach(name -> members.get(name).wanted = template);
    settle();
  }

  List<String> running(String template) {
    return names(member -> member.isDone() && member.runs.equals(template));
  }

  List<String> touched() {
    return names(member -> member.touched);
  }

  /** The policy is planned only at the times that it has asked for. */
  void pass(Duration time) {
    Instant end = shared.now().plus(time);
    while (shared.now().isBefore(end)) {
      Instant next =
          Stream.concat(
                  wake.stream(), members.values().stream().flatMap(member -> member.wake.stream()))
              .filter(end::isAfter)
              .min(Instant::compareTo)
              .orElse(end);
      Duration step = Duration.between(shared.now(), next);
      shared.advance(step);
      members.values().forEach(member -> member.world.cluster.advance(step));
      outdated |= wake.equals(Optional.of(next));
      settle();
    }
  }

  void settle() {
    List<Actor> actors = new ArrayList<>(List.of(new Actor("policy", this::planPolicy)));
    members.forEach((name, member) -> {
      actors.add(new Actor(name + " reads", member::readPolicy));
      actors.add(new Actor(name + " plans", member::plan));
      actors.add(new Actor(name + " replaces", member::replace));
      if (member.workers != null) {
        actors.add(new Actor(name + " refreshes", member.workers::replace));
      }
    });
    new FixedPoint(actors, this::checkLimits, 20_000).run(random.nextLong());
  }

  private boolean planPolicy() {
    if (!outdated) {
      return false;
    }
    // Sometimes it plans with an observation that is behind.
    outdated = random.nextInt(3) == 0;
    if (!outdated) {
      FleetRequest request = FleetRequest.of(policy());
      shared.notice(
          policy().getMetadata().getUid(),
          new FleetRequest.Answer(
              request,
              members.values().stream()
                  .flatMap(member ->
                      FleetCluster.read(Mapper.toTree(member.world.cluster()), request).stream())
                  .toList()));
    }
    TestCluster.Reconciliation planned = shared.reconcile();
    assertThat(planned.faults()).isEmpty();
    events.addAll(planned.reasons());
    wake = planned.nextWake();
    return true;
  }

  /** A skipped Cluster, and a tolerated failure, give up their places. */
  private void checkLimits() {
    int more =
        RolloutControls.skips(policy()).size()
            + Objects.requireNonNullElse(policy().getSpec().maxFailures, 0);
    for (String ring : List.of("a", "b", "c")) {
      assertThat(names(member -> member.name.startsWith(ring) && member.replacing != null))
          .hasSizeLessThanOrEqualTo(2 + more);
    }
  }

  private List<String> names(Predicate<Member> test) {
    return members.values().stream().filter(test).map(member -> member.name).toList();
  }
}
