package io.clusterapi.loop.runtime.round;

import static io.clusterapi.loop.runtime.TestObjects.map;
import static io.clusterapi.loop.runtime.TestObjects.owned;
import static io.clusterapi.loop.runtime.TestObjects.secret;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.BoundedTurns;
import io.clusterapi.loop.runtime.BoundedTurns.Turn;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestService;
import io.clusterapi.model.Owner;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change of an owner of many objects plans only those that read it, and in bounded steps. */
class LargeChangeTest {
  private static final int MOST = 4;
  private static final int SECRETS = 14;

  private BiFunction<ConfigMap, ClusterSnapshot, ResourcePlan<ConfigMap>> maps =
      (map, _) -> ResourcePlan.of(map).build();
  private BiFunction<Secret, ClusterSnapshot, ResourcePlan<Secret>> secrets =
      (secret, _) -> ResourcePlan.of(secret).build();
  private final List<String> planned = new ArrayList<>();
  private final TestService service =
      new TestService(Owner.CONTROLPLANE, List.of(new Maps(), new Secrets()), List.of());
  private final TestCluster cluster = new TestCluster(service, "default", "c1");
  private ConfigMap owner;

  @BeforeEach
  void anOwnerOfManySecrets() {
    owner = cluster.put(map("owner"));
    for (int i = 0; i < SECRETS; i++) {
      Secret secret = owned(secret("s" + i), owner);
      secret.getMetadata().getOwnerReferences().getFirst().setController(true);
      cluster.put(secret);
    }
  }

  @Test
  void aChangeOfWhatTheyDoNotReadPlansNoneOfItsObjects() {
    owner.setImmutable(true);
    cluster.apply(new Effect.Update(owner, TestCluster.because("unread")));
    assertThat(planned).containsExactly("owner");

    owner.setData(Map.of("read", "yes"));
    cluster.apply(new Effect.Update(owner, TestCluster.because("read")));
    assertThat(planned).hasSize(2 + SECRETS);
  }

  @Test
  void manyObjectsArePlannedInSeveralTurnsAndTheirOwnerAfterThem() {
    secrets = (secret, _) -> ResourcePlan.of(withType(secret, "new")).build();

    List<Turn> turns = BoundedTurns.run(service, cluster, MOST, owner);

    assertThat(turns)
        .extracting(Turn::objects)
        .filteredOn(count -> count > 0)
        .containsExactly(4, 4, 4, 2);
    assertThat(cluster.all(Secret.class)).extracting(Secret::getType).containsOnly("new");
    assertThat(planned.indexOf("owner")).isEqualTo(planned.size() - 1);
  }

  @Test
  void aPlanThatChangesManyObjectsIsSplitAndItsOwnChangeComesLast() {
    maps =
        (map, snapshot) -> {
          assertThat(map.getImmutable()).isNull();
          map.setImmutable(true);
          ResourcePlan.Builder<ConfigMap> plan = ResourcePlan.of(map);
          for (Secret secret : snapshot.all(Secret.class)) {
            plan.effect(new Effect.Update(withType(secret, "new"), TestCluster.because("test")));
          }
          if (snapshot.all(Secret.class).stream().filter(one -> one.getType() == null).count()
              <= MOST) {
            maps = (same, _) -> ResourcePlan.of(same).build();
          }
          return plan.build();
        };

    List<Turn> turns = BoundedTurns.run(service, cluster, MOST, owner);

    assertThat(turns).allMatch(turn -> turn.objects() <= MOST && turn.faults().isEmpty());
    assertThat(cluster.all(Secret.class)).extracting(Secret::getType).containsOnly("new");
    assertThat(cluster.get(ConfigMap.class, "owner").getImmutable()).isTrue();
  }

  @Test
  void manyObjectsThatDoNotSettleEndAsAFault() {
    maps =
        (map, _) -> {
          map.setData(Map.of("turn", Integer.toString(planned.size())));
          return ResourcePlan.of(map).build();
        };
    secrets = (secret, _) -> ResourcePlan.of(withType(secret, "t" + planned.size())).build();

    List<Turn> turns = BoundedTurns.run(service, cluster, MOST, owner);

    assertThat(turns.getLast().faults()).singleElement().asString().contains("converge");
  }

  private static Secret withType(Secret secret, String type) {
    return new SecretBuilder(secret).withType(type).build();
  }

  private final class Maps implements Controller<ConfigMap> {
    @Override
    public Class<ConfigMap> type() {
      return ConfigMap.class;
    }

    @Override
    public boolean maySplitPlans() {
      return true;
    }

    @Override
    public ResourcePlan<ConfigMap> plan(ConfigMap map, ClusterSnapshot snapshot) {
      planned.add(map.getMetadata().getName());
      return maps.apply(map, snapshot);
    }
  }

  private final class Secrets implements Controller<Secret> {
    @Override
    public Class<Secret> type() {
      return Secret.class;
    }

    @Override
    public boolean isAffectedBy(Secret secret, Object change) {
      return false;
    }

    @Override
    public Object partRead(Object other) {
      return other instanceof ConfigMap map ? map.getData() : other;
    }

    @Override
    public ResourcePlan<Secret> plan(Secret secret, ClusterSnapshot snapshot) {
      planned.add(secret.getMetadata().getName());
      return secrets.apply(secret, snapshot);
    }
  }
}
