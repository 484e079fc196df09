package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.local.Component;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.simulation.Simulation;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * A settled Cluster that reports AsDeclared runs its declared versions and counts in the simulator.
 * Every simulated stack checks this at the end of a test, before it closes, and before {@link
 * TestCluster#delete}. The first two checks include the {@link PromiseInvariant}.
 */
final class DeclaredStateInvariant {
  /** A status may lag behind the cloud for this much virtual time. */
  private static final Duration SETTLING = Duration.ofMinutes(15);

  private final Stack stack;
  private final int simulatorPort;
  private final PromiseInvariant promises;

  /** A violation fails only the test that caused it. */
  private final Set<String> reported = new HashSet<>();

  DeclaredStateInvariant(Stack stack, int simulatorPort, PromiseInvariant promises) {
    this.promises = promises;
    this.stack = stack;
    this.simulatorPort = simulatorPort;
  }

  /** The invariants of the current simulation's stacks. */
  static List<DeclaredStateInvariant> ofSimulation() {
    return Simulation.current()
        .scheduler()
        .shared(DeclaredStateInvariant.class.getName(), CopyOnWriteArrayList::new);
  }

  void checkAll() {
    promises.check();
    for (ObjectNode cluster :
        read(() -> stack.api().list(TestCluster.CORE, "Cluster", "").items())) {
      check(cluster.at("/metadata/namespace").asText(), MachineGroup.nameOf(cluster));
    }
  }

  void check(String namespace, String name) {
    String key = namespace + "/" + name;
    Instant deadline = Instant.now().plus(SETTLING);
    for (long pause = 10; !reported.contains(key); pause = Math.min(2 * pause, 30_000)) {
      List<String> differences = read(() -> findDifferences(namespace, name));
      if (differences.isEmpty()) {
        return;
      }
      if (Instant.now().isAfter(deadline)) {
        reported.add(key);
        throw new AssertionError(
            "Cluster %s reports AsDeclared, but %s".formatted(key, differences));
      }
      LockSupport.parkNanos(Duration.ofMillis(pause).toNanos());
    }
  }

  private interface Reading<T> {
    List<T> get() throws IOException, InterruptedException;
  }

  /** Empty during an outage, in which no cluster is settled. A second plane has no simulator. */
  private <T> List<T> read(Reading<T> reading) {
    boolean running =
        stack.local().options().components().stream()
            .allMatch(one -> one == Component.SIMULATOR || stack.local().isAlive(one));
    try {
      return running ? reading.get() : List.of();
    } catch (Failure | IOException _) {
      return List.of();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private List<String> findDifferences(String namespace, String name)
      throws IOException, InterruptedException {
    ClusterObjects objects = ClusterObjects.fetch(stack.api(), namespace, name).orElse(null);
    if (objects == null
        || !Conditions.reason(Conditions.read(objects.cluster()), Reconciling.TYPE)
            .equals("AsDeclared")) {
      return List.of();
    }
    JsonNode spec = objects.cluster().path("spec");
    JsonNode running =
        new SimulatedClouds(simulatorPort)
            .versions(
                spec.at("/controlPlaneEndpoint/host").asText().replace("https://", "")
                    + ":"
                    + spec.at("/controlPlaneEndpoint/port").asInt());
    List<String> differences = new ArrayList<>();
    for (MachineGroup group : MachineGroup.of(objects)) {
      // A paused object keeps its last status.
      if (group.object().at("/metadata/annotations").has("cluster.x-k8s.io/paused")) {
        continue;
      }
      String declared =
          group.isControlPlane()
              ? spec.at("/topology/version").asText(group.version())
              : group.version();
      int count = group.isManagedControlPlane() ? 1 : group.replicas();
      List<String> versions = versionsOf(group, running);
      if (versions.size() != count
          || !versions.stream().allMatch(one -> satisfies(group, one, declared))) {
        differences.add(
            "%s declares %d of %s and runs %s".formatted(group.id(), count, declared, versions));
      }
    }
    return Collections.unmodifiableList(differences);
  }

  private static List<String> versionsOf(MachineGroup group, JsonNode running) {
    Stream<JsonNode> versions =
        group.isManagedControlPlane()
            ? Stream.of(running.path("managedControlPlane"))
            : group.machines().stream()
                .map(machine ->
                    running.path("kubelets").path(machine.at("/status/nodeRef/name").asText()));
    return versions.filter(JsonNode::isTextual).map(JsonNode::asText).toList();
  }

  /** AKS and EKS may upgrade by themselves, and EKS chooses the patch release. */
  private static boolean satisfies(MachineGroup group, String running, String declared) {
    if (declared.isEmpty()
        || (group.isPool() && !group.object().at("/spec/template/spec").has("version"))) {
      return true;
    }
    Semver actual = Semver.coerce(running).withClearedPreReleaseAndBuild();
    Semver wanted = Semver.coerce(declared).withClearedPreReleaseAndBuild();
    if (group.mayBeAhead()) {
      return !actual.isLowerThan(wanted);
    }
    return group.ofManagedCluster()
        ? actual.getMinor() >= wanted.getMinor()
        : actual.isEqualTo(wanted);
  }
}
