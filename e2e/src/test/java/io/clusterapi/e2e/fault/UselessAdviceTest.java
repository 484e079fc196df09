package io.clusterapi.e2e.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.waiting.Advice;
import io.clusterapi.e2e.waiting.FollowedFixes;
import io.clusterapi.local.Component;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Fix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gateway gives planted advice that the API accepts, but that does not help. */
@Tag("ci")
@Simulated
class UselessAdviceTest {
  private static final Rule MISSPELLS =
      new Rule(
          "a step removes the wrong annotation",
          "io.clusterapi.waiting.Wait",
          "fix",
          "AT ENTRY",
          "true",
          "$2 = $2.replace(\"/paused-\", \"/pause-\")");

  @Test
  void aScenarioFailsWithThePlantedAdviceAndPassesWithoutIt() throws Exception {
    try (Stack stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "useless-"), List.of("aws"), Map.of())) {
      TestCluster cluster = new TestCluster(stack, "useless", "demo").apply(1, 0).awaitReady(1, 0);
      stack
          .api()
          .patch(
              TestCluster.CORE,
              "MachineDeployment",
              "useless",
              "demo-md-0",
              ClassCluster.yaml("metadata: {annotations: {cluster.x-k8s.io/paused: ''}}"));
      Advice advice = new Advice(stack, cluster, new FollowedFixes());
      SimulatedRules rules = new SimulatedRules(stack.plane());
      try {
        rules.install(Component.GATEWAY, List.of(MISSPELLS));
        assertThatThrownBy(() -> advice.follow(Fix.ResumeByAnnotation, Cause.None))
            .isInstanceOf(AssertionError.class)
            .hasMessageContainingAll("/pause-) helps", Cause.ObjectPaused.name());
      } finally {
        rules.removeAll();
      }

      advice.follow(Fix.ResumeByAnnotation, Cause.None);
    }
  }
}
