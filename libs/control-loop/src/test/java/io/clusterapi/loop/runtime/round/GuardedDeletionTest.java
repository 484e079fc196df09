package io.clusterapi.loop.runtime.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestObjects;
import io.clusterapi.loop.runtime.TestService;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.Usage;
import io.clusterapi.model.usage.UsageMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way in which a round deletes decides by what would be lost. */
class GuardedDeletionTest {
  private enum Way {
    PLANNER,
    BACKGROUND,
    FOREGROUND
  }

  private TestCluster world;

  static Stream<Kind> templates() {
    return Kinds.all().stream().filter(Usage::isTemplate);
  }

  static Stream<Kind> foundations() {
    return Kinds.all().stream().filter(Usage::isFoundation);
  }

  @ParameterizedTest
  @MethodSource("templates")
  void aTemplateIsOnlyRetained(Kind kind) {
    for (Way way : Way.values()) {
      start(false);
      HasMetadata left = delete(object(kind, "shared"), way).orElseThrow();

      assertThat(left.getMetadata().getLabels()).as("%s", way).containsKey(UsageMarks.RETAINED);
      assertThat(left.getMetadata().getOwnerReferences()).isEmpty();
    }
    assertThat(kind.owner())
        .as("the service that must watch the retained template")
        .isNotIn(Owner.CLUSTER, Owner.MACHINE);
  }

  @ParameterizedTest
  @EnumSource
  void theCopyOfATopologyIsDeletedAtOnce(Way way) {
    start(true);
    HasMetadata copy = object(kind("KubeadmConfigTemplate"), "copy");
    copy.getMetadata().getLabels().put("topology.cluster.x-k8s.io/owned", "");

    assertThat(delete(copy, way)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("foundations")
  void onlyAProtectedClusterKeepsItsFoundation(Kind kind) {
    for (Way way : Way.values()) {
      for (boolean protection : List.of(false, true)) {
        start(protection);
        HasMetadata foundation = object(kind, "c1");
        foundation.getMetadata().setAnnotations(Map.of(Protection.ALLOW_DELETION, "true"));
        world.view(ClusterDesired.class).orElseThrow().setInfrastructureRef(reference(kind));

        assertThat(delete(foundation, way).isPresent()).as("%s", way).isEqualTo(protection);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Secret, c1-ca, PLANNER, true",
    "Secret, c1-ca, BACKGROUND, true",
    "Secret, c1-etcd, FOREGROUND, true",
    "Secret, c1-kubeconfig, BACKGROUND, false",
    "MachineDeployment, workers, PLANNER, false",
    "MachineDeployment, workers, BACKGROUND, true",
    "MachinePool, workers, FOREGROUND, true",
    "MachineHealthCheck, all, BACKGROUND, true"
  })
  void aProtectedClusterKeepsWhatNobodyHasDecidedAbout(
      String kind, String name, Way way, boolean kept) {
    start(true);
    assertThat(delete(object(kind(kind), name), way).isPresent()).isEqualTo(kept);

    start(false);
    assertThat(delete(object(kind(kind), name), way)).isEmpty();
  }

  @Test
  void aPermissionCoversTheObjectAndItsDependents() {
    start(true);
    HasMetadata workers = object(kind("MachineDeployment"), "workers");
    workers.getMetadata().setAnnotations(Map.of(Protection.ALLOW_DELETION, "true"));
    HasMetadata set = object(kind("MachineSet"), "workers");
    set.getMetadata().setOwnerReferences(List.of(ownerReference(world.put(workers))));
    world.put(set);

    assertThat(delete(workers, Way.BACKGROUND)).isEmpty();
    assertThat(world.all(set.getClass())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aProtectedClusterOutlivesItsOwner(Way way) {
    world = new TestCluster(new TestService(Owner.CLUSTER, List.of(), List.of()), "default", "c1");
    HasMetadata cluster = object(kind("Cluster"), "c1");
    cluster.getMetadata().setAnnotations(Map.of(Protection.ANNOTATION, "true"));

    assertThat(delete(cluster, way)).isPresent();
  }

  @Test
  void theKeysGoWithAClusterWhoseDeletionHasBegun() {
    start(true);
    world.view(ClusterDesired.class).orElseThrow().getMeta().setDeletedAt(world.now());

    assertThat(delete(object(kind("Secret"), "c1-ca"), Way.BACKGROUND)).isEmpty();
  }

  @Test
  void collectedCredentialsWaitForTheirProvider() {
    start(false);
    Secret secret = TestObjects.secret("account");
    secret.setData(Map.of("clientSecret", "eA=="));

    HasMetadata left = delete(secret, Way.BACKGROUND).orElseThrow();

    assertThat(left.isMarkedForDeletion()).isTrue();
    assertThat(left.getFinalizers()).containsExactly(UsageMarks.USED_BY + "-azure");
  }

  private void start(boolean protection) {
    world =
        new TestCluster(new TestService(Owner.CONTROLPLANE, List.of(), List.of()), "default", "c1");
    world.publish(
        ClusterDesired.newBuilder()
            .setMeta(
                Meta.newBuilder()
                    .setApiVersion(kind("Cluster").apiVersion())
                    .setKind("Cluster")
                    .setNamespace("default")
                    .setName("c1")
                    .setUid("uid-c1")
                    .setCluster("c1")
                    .setResourceVersion(1)
                    .setCreatedAt(Instant.EPOCH)
                    .setAnnotations(Map.of(Protection.ANNOTATION, Boolean.toString(protection)))
                    .build())
            .build());
  }

  /** Gives the object an owner, deletes one of them, and returns what is left of the object. */
  private Optional<? extends HasMetadata> delete(HasMetadata object, Way way) {
    HasMetadata owner = world.put(TestObjects.map("owner"));
    object.getMetadata().setOwnerReferences(List.of(ownerReference(owner)));
    HasMetadata stored = world.put(object);
    if (way == Way.PLANNER) {
      world.apply(new Effect.Delete(stored, TestCluster.because("it is unwanted")));
    } else {
      world.delete(owner, Propagation.valueOf(way.name()));
      world.reconcile();
      // An owner notices in its next round that a shared dependent has gone.
      world.reconcile();
    }
    assertThat(world.reconcile().isIdle()).isTrue();
    if (way == Way.FOREGROUND) {
      assertThat(world.all(owner.getClass())).as("the owner").isEmpty();
    }
    return world.sharedNamed(object.getClass(), object.getMetadata().getName());
  }

  private static OwnerReference ownerReference(HasMetadata owner) {
    return new OwnerReference(
        owner.getApiVersion(),
        true,
        null,
        owner.getKind(),
        owner.getMetadata().getName(),
        owner.getMetadata().getUid());
  }

  private static Reference reference(Kind kind) {
    return Reference.newBuilder()
        .setApiGroup(kind.group())
        .setKind(kind.kind())
        .setName("c1")
        .build();
  }

  private static HasMetadata object(Kind kind, String name) {
    ObjectNode tree = Mapper.json().createObjectNode();
    tree.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    tree.putObject("metadata")
        .put("name", name)
        .putObject("labels")
        .put(Groups.CLUSTER_NAME_LABEL, "c1");
    return Mapper.fromTree(tree, kind.type());
  }

  private static Kind kind(String name) {
    return Kinds.findByArgument(name).orElseThrow();
  }
}
