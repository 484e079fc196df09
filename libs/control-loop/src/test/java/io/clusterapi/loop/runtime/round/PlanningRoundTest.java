package io.clusterapi.loop.runtime.round;

import static io.clusterapi.loop.runtime.TestObjects.map;
import static io.clusterapi.loop.runtime.TestObjects.owned;
import static io.clusterapi.loop.runtime.TestObjects.reference;
import static io.clusterapi.loop.runtime.TestObjects.secret;
import static io.clusterapi.loop.runtime.round.TestEffects.begin;
import static io.clusterapi.loop.runtime.round.TestEffects.create;
import static io.clusterapi.loop.runtime.round.TestEffects.discard;
import static io.clusterapi.loop.runtime.round.TestEffects.publish;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.persistence.ResourceChange;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestService;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Planning to the fixed point, with tiny controllers over ConfigMaps and Secrets. */
class PlanningRoundTest {
  private static final String CLUSTER_LABEL = "cluster.x-k8s.io/cluster-name";

  private BiFunction<ConfigMap, ClusterSnapshot, ResourcePlan.Builder<ConfigMap>> maps =
      (map, _) -> ResourcePlan.of(map);
  private BiFunction<Secret, ClusterSnapshot, ResourcePlan.Builder<Secret>> secrets =
      (secret, _) -> ResourcePlan.of(secret);
  private Function<ClusterSnapshot, List<Effect>> whole = _ -> List.of();
  private final List<String> planned = new ArrayList<>();
  private final TestCluster cluster = new TestCluster(service(), "default", "c1");

  @Test
  void aChainOfReactionsIsOneTransition() {
    // Given a map that wants a Secret of its name, and Secrets that mark themselves
    maps = (map, _) -> ResourcePlan.of(map).effect(create(secret(map.getMetadata().getName())));
    secrets =
        (secret, _) -> {
          secret.setType("marked");
          return ResourcePlan.of(secret);
        };
    cluster.put(map("a"));
    // When everything is planned once
    TestCluster.Reconciliation result = cluster.reconcile();
    // Then the Secret is there with its mark, in one write
    assertThat(result.transition().resources())
        .extracting(Transition.ResourceWrite::change, Transition.ResourceWrite::name)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(ResourceChange.Type.ADDED, "a"));
    assertThat(cluster.get(Secret.class, "a").getType()).isEqualTo("marked");
    assertThat(cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aPlanWithoutNewsWritesNothing() {
    maps =
        (map, _) -> {
          // Written anew each time, and equal each time.
          map.setData(new HashMap<>(Map.of("replicas", "3")));
          map.setBinaryData(null);
          return ResourcePlan.of(map).effect(new Effect.Remember(map, new Count(3L, null)));
        };
    cluster.put(map("a"));
    assertThat(cluster.reconcile().isIdle()).isFalse();
    assertThat(cluster.reconcile().isIdle()).isTrue();
    assertThat(cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aChangedMemoryAloneIsNoNewRevision() {
    maps = (map, _) -> ResourcePlan.of(map).effect(new Effect.Remember(map, new Count(1, "x")));
    cluster.put(map("a"));
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.transition().resources()).isEmpty();
    assertThat(result.transition().memories()).hasSize(1);
    assertThat(cluster.memory(cluster.get(ConfigMap.class, "a"), Count.class))
        .contains(new Count(1, "x"));
  }

  @Test
  void oneThatDecidesToGoIsPlannedOnceMoreAsOneThatGoes() {
    maps =
        (map, _) -> {
          if (map.getMetadata().getDeletionTimestamp() == null) {
            map.getMetadata().setFinalizers(new ArrayList<>(List.of("example.org/f")));
            return ResourcePlan.of(map)
                .effect(new Effect.Delete(map, TestCluster.because("enough")));
          }
          map.getMetadata().setFinalizers(List.of());
          return ResourcePlan.of(map);
        };
    cluster.put(
        new ConfigMapBuilder(map("a"))
            .editMetadata()
            .withFinalizers("example.org/f")
            .endMetadata()
            .build());
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.transition().resources())
        .extracting(Transition.ResourceWrite::change)
        .containsExactly(ResourceChange.Type.DELETED);
    assertThat(result.reasons()).contains("Requested");
    assertThat(cluster.all(ConfigMap.class)).isEmpty();
  }

  @Test
  void oneThatDeletesItselfAndStillWantsToObserveDoesNoHarm() {
    maps =
        (map, known) ->
            ResourcePlan.of(map)
                .effect(new Effect.Delete(map, TestCluster.because("enough")))
                .effect(new Effect.Observe(map.getMetadata().getUid(), "link", "x"))
                .wakeAt(known.now().plusSeconds(5));
    String uid = cluster.put(map("a")).getMetadata().getUid();
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.faults()).isEmpty();
    assertThat(cluster.all(ConfigMap.class)).isEmpty();
    assertThat(result.wakes().get(uid)).isEmpty();
  }

  @Test
  void whatOnlyTheGoneOneOwnedGoesWithIt() {
    ConfigMap one = cluster.put(map("one"));
    ConfigMap other = cluster.put(map("other"));
    cluster.put(owned(secret("of-one"), one));
    cluster.put(owned(secret("of-both"), one, other));
    cluster.delete(one);
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.reasons()).contains("OwnerGone");
    assertThat(cluster.all(Secret.class))
        .extracting(secret -> secret.getMetadata().getName())
        .containsExactly("of-both");
  }

  @Test
  void garbageCollectionGoesDownTheWholeTree() {
    ConfigMap root = cluster.put(map("root"));
    Secret child = cluster.put(owned(secret("child"), root));
    ConfigMap grandchild = map("grandchild");
    grandchild.getMetadata().setOwnerReferences(List.of(reference("Secret", child)));
    cluster.put(grandchild);
    cluster.apply(new Effect.Delete(root, TestCluster.because("test")));
    assertThat(cluster.all(ConfigMap.class)).isEmpty();
    assertThat(cluster.all(Secret.class)).isEmpty();
  }

  @Test
  void anObjectWithAFinalizerIsAskedToGoWhenItsOwnerIsGone() {
    ConfigMap owner = cluster.put(map("owner"));
    Secret kept = owned(secret("kept"), owner);
    kept.getMetadata().setFinalizers(List.of("example.org/f"));
    cluster.put(kept);
    cluster.delete(owner);
    cluster.reconcile();
    assertThat(cluster.get(Secret.class, "kept").getMetadata().getDeletionTimestamp()).isNotNull();
  }

  @Test
  void operationsOfOneThatIsGoneAreForgotten() {
    maps = (map, _) -> ResourcePlan.of(map).effect(begin("op-1", map.getMetadata().getUid()));
    ConfigMap map = cluster.put(map("a"));
    assertThat(cluster.reconcile().begun()).containsExactly("op-1");
    cluster.delete(map);
    assertThat(cluster.reconcile().transition().end()).containsExactly("op-1");
    assertThat(cluster.operations(map.getMetadata().getUid())).isEmpty();
  }

  @Test
  void anObjectOfANameCanBeReplacedByAnotherInOneTransition() {
    ConfigMap old = cluster.put(map("a"));
    TestCluster.Reconciliation result =
        cluster.apply(
            new Effect.Delete(old, TestCluster.because("old")),
            new Effect.Create(map("a"), TestCluster.because("new")));
    assertThat(result.transition().resources())
        .extracting(Transition.ResourceWrite::change)
        .containsExactly(ResourceChange.Type.DELETED, ResourceChange.Type.ADDED);
    assertThat(cluster.get(ConfigMap.class, "a").getMetadata().getUid())
        .isNotEqualTo(old.getMetadata().getUid());
  }

  @Test
  void whatIsMadeAndUnmadeInOneTurnIsNeverHeardOf() {
    whole =
        known ->
            known
                .named(Secret.class, "brief")
                .<List<Effect>>map(
                    secret -> List.of(new Effect.Delete(secret, TestCluster.because("no"))))
                .orElse(List.of());
    assertThat(cluster.apply(create(secret("brief"))).isIdle()).isTrue();
  }

  @Test
  void creatingWhatIsThereChangesNothing() {
    Secret there = cluster.put(secret("a"));
    assertThat(cluster.apply(create(secret("a"))).isIdle()).isTrue();
    assertThat(cluster.get(Secret.class, "a").getMetadata().getUid())
        .isEqualTo(there.getMetadata().getUid());
  }

  @Test
  void adoptionMovesAnObjectIntoTheCluster() {
    // Given a shared object
    Secret free = secret("free");
    free.getMetadata().setLabels(null);
    cluster.put(free);
    assertThat(cluster.all(Secret.class)).isEmpty();
    assertThat(cluster.shared(Secret.class)).hasSize(1);
    // When a cluster planner labels it
    whole =
        known ->
            known.shared(Secret.class).stream()
                .<Effect>map(found -> {
                  found.getMetadata().setLabels(Map.of(CLUSTER_LABEL, "c1"));
                  return new Effect.Update(found, TestCluster.because("adopted"));
                })
                .toList();
    secrets =
        (secret, _) -> {
          secret.setType("planned-here");
          return ResourcePlan.of(secret);
        };
    TestCluster.Reconciliation result = cluster.reconcile();
    // Then it is planned as one of the cluster's at once
    assertThat(result.transition().resources()).hasSize(1);
    assertThat(cluster.all(Secret.class))
        .extracting(Secret::getType)
        .containsExactly("planned-here");
    assertThat(cluster.shared(Secret.class)).isEmpty();
  }

  @Test
  void equalCommandsAreSentOnce() {
    maps = (map, _) -> ResourcePlan.of(map).effect(discard("id-1")).effect(discard("id-1"));
    cluster.put(map("a"));
    cluster.put(map("b"));
    assertThat(cluster.reconcile().sent(DiscardBootstrap.class)).hasSize(1);
  }

  @Test
  void anOperationIsBegunOnceHoweverOftenItIsPlanned() {
    maps = (map, _) -> ResourcePlan.of(map).effect(begin("op-1", map.getMetadata().getUid()));
    cluster.put(map("a"));
    assertThat(cluster.reconcile().begun()).containsExactly("op-1");
    assertThat(cluster.reconcile().begun()).isEmpty();
    cluster.succeed("op-1", "{}");
    assertThat(cluster.reconcile().begun()).isEmpty();
  }

  @Test
  void aForgottenOperationCanBeBegunAgainInTheSameTurn() {
    String uid = cluster.put(map("a")).getMetadata().getUid();
    cluster.apply(begin("op-1", uid));
    cluster.fail("op-1", "Broken", "it is broken");
    TestCluster.Reconciliation result =
        cluster.apply(new Effect.Forget("op-1"), begin("op-1", uid));
    assertThat(result.transition().end()).containsExactly("op-1");
    assertThat(result.begun()).containsExactly("op-1");
    assertThat(cluster.operation(uid, "op-1").orElseThrow().inFlight()).isTrue();
  }

  @Test
  void beginningAndForgettingInOneTurnIsNothing() {
    String uid = cluster.put(map("a")).getMetadata().getUid();
    TestCluster.Reconciliation result =
        cluster.apply(begin("op-1", uid), new Effect.Forget("op-1"));
    assertThat(result.begun()).isEmpty();
    assertThat(cluster.operations(uid)).isEmpty();
  }

  @Test
  void anEqualStateIsPublishedOnceAndATombstoneOnce() {
    whole = _ -> List.of(publish(2));
    assertThat(cluster.reconcile().transition().records()).hasSize(1);
    assertThat(cluster.reconcile().isIdle()).isTrue();
    whole = _ -> List.of(publish(3));
    assertThat(cluster.reconcile().transition().records()).hasSize(1);
    whole =
        _ ->
            List.of(
                new Effect.Retract(
                    "capi.workers.observed.v1", WorkersObserved.class, "Cluster", "c1"));
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.transition().records())
        .singleElement()
        .satisfies(write -> {
          assertThat(write.state()).isNull();
          assertThat(write.key().name()).isEqualTo("c1");
        });
    assertThat(cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void onePlannersFaultLeavesTheOthersPlans() {
    maps =
        (map, _) -> {
          if (map.getMetadata().getName().equals("bad")) {
            throw new IllegalStateException("no idea");
          }
          map.setData(Map.of("planned", "yes"));
          return ResourcePlan.of(map);
        };
    String bad = cluster.put(map("bad")).getMetadata().getUid();
    cluster.put(map("good"));
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.faults())
        .singleElement()
        .asString()
        .containsPattern("ConfigMap default/bad \\(fault ID \\p{XDigit}{8}\\)")
        .as("the failure may quote a secret, so only the log has it")
        .doesNotContain("no idea");
    assertThat(result.wakes().get(bad)).contains(cluster.now().plusSeconds(30));
    assertThat(cluster.get(ConfigMap.class, "good").getData()).containsEntry("planned", "yes");
  }

  @Test
  void anEffectThatCannotBeAppliedIsAFaultAndNotTheEndOfTheTurn() {
    maps =
        (map, _) -> {
          map.setData(Map.of("planned", "yes"));
          return ResourcePlan.of(map)
              .effect(
                  create(
                      new io.fabric8.kubernetes.api.model.PodBuilder()
                          .withNewMetadata()
                          .withName("p")
                          .endMetadata()
                          .build()));
        };
    cluster.put(map("a"));
    TestCluster.Reconciliation result = cluster.reconcile();
    assertThat(result.faults()).isNotEmpty();
    assertThat(cluster.get(ConfigMap.class, "a").getData()).containsEntry("planned", "yes");
  }

  @Test
  void aClusterPlannersFaultIsTriedAgain() {
    whole =
        _ -> {
          throw new IllegalStateException("no idea");
        };
    cluster.put(map("a"));
    assertThat(cluster.reconcile().nextWake()).contains(cluster.now().plusSeconds(30));
  }

  @Test
  void plannersThatNeverAgreeAreStoppedAndReported() {
    maps =
        (map, known) -> {
          map.setData(
              Map.of("n", Integer.toString(known.all(Secret.class).getFirst().getData().size())));
          return ResourcePlan.of(map);
        };
    secrets =
        (secret, _) -> {
          Map<String, String> more = new HashMap<>(secret.getData());
          more.put("k" + more.size(), "");
          secret.setData(more);
          return ResourcePlan.of(secret);
        };
    Secret growing = secret("a");
    growing.setData(Map.of("k0", ""));
    cluster.put(growing);
    cluster.put(map("a"));
    assertThat(cluster.reconcile().faults())
        .singleElement()
        .asString()
        .contains("does not converge: objects were still changing after 25 rounds");
  }

  @Test
  void onlyWhatNewsConcernIsPlanned() {
    ConfigMap one = cluster.put(map("one"));
    cluster.put(map("two"));
    cluster.put(owned(secret("of-one"), one));
    cluster.reconcile();
    planned.clear();
    cluster.reconcile(List.of(), List.of(cluster.get(Secret.class, "of-one")), Set.of(), false);
    assertThat(planned).containsExactlyInAnyOrder("one", "of-one");
    planned.clear();
    cluster.reconcile(List.of(), List.of(), Set.of(one.getMetadata().getUid()), false);
    assertThat(planned).containsExactly("one");
  }

  @Test
  void deadlinesAreTheEarliestAskedFor() {
    maps =
        (map, known) ->
            ResourcePlan.of(map)
                .wakeAt(known.now().plusSeconds(60))
                .wakeAt(known.now().plusSeconds(10));
    String uid = cluster.put(map("a")).getMetadata().getUid();
    Instant wanted = cluster.now().plusSeconds(10);
    assertThat(cluster.reconcile().wakes().get(uid)).contains(wanted);
    cluster.advance(Duration.ofSeconds(11));
    maps = (map, _) -> ResourcePlan.of(map);
    assertThat(cluster.reconcile().wakes().get(uid)).isEmpty();
  }

  /** Private value with what JSON may lose: numbers' widths and nulls. */
  record Count(long value, String text) {}

  private TestService service() {
    return new TestService(
        Owner.CONTROLPLANE,
        List.of(
            new Controller<ConfigMap>() {
              @Override
              public Class<ConfigMap> type() {
                return ConfigMap.class;
              }

              @Override
              public boolean isAffectedBy(ConfigMap map, Object change) {
                return change instanceof Secret secret
                    && secret.getMetadata().getOwnerReferences().isEmpty();
              }

              @Override
              public ResourcePlan<ConfigMap> plan(ConfigMap map, ClusterSnapshot known) {
                planned.add(map.getMetadata().getName());
                return maps.apply(map, known).build();
              }
            },
            new Controller<Secret>() {
              @Override
              public Class<Secret> type() {
                return Secret.class;
              }

              @Override
              public ResourcePlan<Secret> plan(Secret secret, ClusterSnapshot known) {
                planned.add(secret.getMetadata().getName());
                return secrets.apply(secret, known).build();
              }
            }),
        List.of(known -> whole.apply(known)));
  }
}
