package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.model.Kind;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Judges each revision in a cluster's namespace as it arrives. */
final class Revisions implements AutoCloseable {
  /**
   * @param hosts of the object's Machines, read when the verdict lets a tool stop waiting
   */
  record Revision(
      String kind,
      long generation,
      Health health,
      String message,
      boolean stalled,
      Set<Host> hosts) {}

  /**
   * @param kubelet the version that its Node reports; empty without a Node
   */
  record Host(String providerId, String kubelet) {}

  private final TestCluster cluster;
  private final Judge judge = new Judge();
  private final List<Watch> watches = new ArrayList<>();
  private final List<Revision> seen = new CopyOnWriteArrayList<>();
  private volatile Throwable failure;

  Revisions(Stack stack, TestCluster cluster) throws IOException, InterruptedException {
    this.cluster = cluster;
    List<Kind> served =
        HealthTable.kinds().stream()
            .filter(kind -> stack.api().type(kind.apiVersion(), kind.kind()).isPresent())
            .toList();
    CountDownLatch listed = new CountDownLatch(served.size());
    Runnable onList =
        () -> {
          if (listed.getCount() == 0) {
            failure = new AssertionError("a watch began again, and may have missed revisions");
          }
          listed.countDown();
        };
    for (Kind kind : served) {
      watches.add(
          stack
              .api()
              .watch(
                  kind.apiVersion(),
                  kind.kind(),
                  cluster.namespace(),
                  "",
                  onList,
                  event -> add(event.object())));
    }
    assertThat(listed.await(Settings.patience().toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private void add(ObjectNode object) {
    try {
      String kind = object.path("kind").asText();
      Judge.Verdict verdict = judge.judge(object);
      assertHelmAgrees(object, verdict);
      seen.add(
          new Revision(
              kind,
              object.at("/metadata/generation").asLong(),
              verdict.health(),
              verdict.message(),
              Conditions.isTrue(Conditions.read(object), "Stalled")
                  && object
                      .at("/status/observedGeneration")
                      .equals(object.at("/metadata/generation")),
              verdict.health() == Health.IN_PROGRESS ? Set.of() : readHosts(kind)));
    } catch (RuntimeException | AssertionError e) {
      if (failure == null) {
        failure = e;
      }
    }
  }

  /** Applies the rules of kstatus. Unlike the shipped rules, Helm waits for a held change. */
  private static void assertHelmAgrees(ObjectNode object, Judge.Verdict verdict) {
    if (!Set.of("Cluster", "KubeadmControlPlane", "MachineDeployment", "MachinePool")
        .contains(object.path("kind").asText())) {
      return;
    }
    List<Condition> conditions = Conditions.read(object);
    long generation = object.at("/metadata/generation").asLong();
    boolean current =
        !object.path("metadata").has("deletionTimestamp")
            && object.at("/status/observedGeneration").asLong(generation) == generation
            && !Conditions.isTrue(conditions, "Reconciling")
            && !Conditions.isTrue(conditions, "Stalled");
    assertThat(current)
        .as("kstatus calls it current: %s", object)
        .isEqualTo(verdict.health() == Health.READY || verdict.message().equals("Paused"));
  }

  List<Revision> of(String kind) {
    if (failure != null) {
      throw new AssertionError(failure);
    }
    return seen.stream().filter(revision -> revision.kind().equals(kind)).toList();
  }

  Optional<Revision> last(String kind) {
    return of(kind).stream().reduce((_, later) -> later);
  }

  int count() {
    return seen.size();
  }

  Set<Host> readHosts(String kind) {
    String owner = kind.equals("MachineDeployment") ? "MachineSet" : kind;
    return cluster.machines().stream()
        .filter(machine ->
            kind.equals("Cluster")
                || machine.at("/metadata/ownerReferences").findValuesAsText("kind").contains(owner))
        .map(machine ->
            new Host(
                machine.at("/spec/providerID").asText(),
                machine.at("/status/nodeInfo/kubeletVersion").asText()))
        .collect(Collectors.toSet());
  }

  @Override
  public void close() {
    watches.forEach(Watch::close);
    judge.close();
  }
}
