package io.clusterapi.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.fault.FaultCluster;
import io.clusterapi.e2e.fault.Recording;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredBytesInvariant;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The life of one cluster on AWS, without a fault: create, scale, upgrade, delete. */
final class Life {
  static final String NEXT_VERSION = "v1.36.1";

  /**
   * @param journal each record with its time, key and reasons
   * @param took the real time from the first manifest to the end of the deletion
   */
  record Result(List<String> journal, Duration took) {}

  private Life() {}

  static Result live(long seed) throws Throwable {
    try (SimulatedRun simulation = new SimulatedRun("Life", seed)) {
      Stack stack =
          simulation.inside(() -> Stack.start(simulation.folder(), List.of("aws"), Map.of()));
      Recording run = simulation.inside(() -> Recording.start(stack, "life", seed));
      long began = System.nanoTime();
      simulation.inside(() -> createScaleUpgradeDelete(run));
      Duration took = Duration.ofNanos(System.nanoTime() - began);
      return simulation.inside(() -> {
        run.close();
        assertDeletionStagesInOrder(stack);
        assertThat(StoredBytesInvariant.check(stack.local(), ""))
            .contains("Cluster", "Machine", "KubeadmConfig", "AWSCluster", "AWSMachine");
        return new Result(Journal.of(stack.events().records()), took);
      });
    }
  }

  private static FaultCluster createScaleUpgradeDelete(Recording run) throws Exception {
    FaultCluster cluster =
        run.cluster("aws", 1, 1)
            .apply()
            .awaitReached()
            .scale(1, 2)
            .awaitReached()
            .upgrade(NEXT_VERSION)
            .awaitReached()
            .delete();
    cluster.cluster().awaitGone();
    List<String> left = withObjects(run.stack(), collections(run));
    assertThat(left)
        .as("only the user's templates outlive the Cluster")
        .allMatch(path -> path.matches(".*/(awsmachinetemplates|kubeadmconfigtemplates)"));
    cluster.awaitGone();
    assertThat(withObjects(run.stack(), left)).as("after the templates were deleted").isEmpty();
    return cluster;
  }

  /** The path of each kind in the run's namespace, except Events. */
  private static List<String> collections(Recording run) throws Exception {
    List<String> versions = new ArrayList<>(List.of("/api/v1"));
    for (JsonNode group : run.stack().http().get("/apis").json().path("groups")) {
      versions.add("/apis/" + group.at("/preferredVersion/groupVersion").asText());
    }
    List<String> paths = new ArrayList<>();
    for (String version : versions) {
      for (JsonNode resource : run.stack().http().get(version).json().path("resources")) {
        String name = resource.path("name").asText();
        if (resource.path("namespaced").asBoolean()
            && resource.path("verbs").toString().contains("\"list\"")
            && !name.equals("events")) {
          paths.add("%s/namespaces/%s/%s".formatted(version, run.namespace(), name));
        }
      }
    }
    assertThat(paths).anyMatch(path -> path.endsWith("/awsmachines"));
    return paths;
  }

  private static List<String> withObjects(Stack stack, List<String> collections) throws Exception {
    List<String> found = new ArrayList<>();
    for (String path : collections) {
      if (!stack.http().get(path).json().path("items").isEmpty()) {
        found.add(path);
      }
    }
    return found;
  }

  /** Invariant I9 checks the same order in the cloud. */
  private static void assertDeletionStagesInOrder(Stack stack) {
    EventCodec codec = new EventCodec();
    List<DeletionStage> stages =
        stack.events().records(Topics.CLUSTER_OBSERVED.name()).stream()
            .filter(record -> record.value() != null)
            .map(record -> ((ClusterObserved) codec.decode(record.value())).getDeletionStage())
            .toList();
    assertThat(stages)
        .isSorted()
        .contains(DeletionStage.WORKERS, DeletionStage.CONTROL_PLANE, DeletionStage.INFRASTRUCTURE);
  }

  /** Writes the journal of a seed into a file, for a comparison with another JVM. */
  public static void main(String[] arguments) throws Throwable {
    Files.write(Path.of(arguments[1]), live(Long.parseLong(arguments[0])).journal());
    System.exit(0);
  }
}
