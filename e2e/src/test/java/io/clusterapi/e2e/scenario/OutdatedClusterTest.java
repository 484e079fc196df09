package io.clusterapi.e2e.scenario;

import static io.clusterapi.e2e.scenario.OwnImages.NAMESPACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.pinned.EndOfLifeDates;
import io.clusterapi.provider.image.ImageCatalog;
import io.clusterapi.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user learns from the report and the metrics that an image is gone, before a repair fails. */
@Tag("ci")
@Tag("simulated")
class OutdatedClusterTest {
  private static final String NAME = "aws-shop";
  private static final String REPORTS = "/apis/plans.cluster.x-k8s.io/v1alpha1/safetyreports";

  /** The cluster has no etcd snapshot. */
  private static final int UNSAFE = 4;

  private Stack stack;
  private TestCluster cluster;

  @Test
  void aDeletedImageIsReportedBeforeARepairNeedsIt() throws Throwable {
    String date = EndOfLifeDates.findMinor(Recipe.KUBERNETES).orElseThrow() + "=2099-01-01";
    try (SimulatedRun simulation = new SimulatedRun("OutdatedCluster", Settings.seed())) {
      simulation.inside(() -> {
        stack =
            Stack.start(
                simulation.folder(),
                List.of("aws", "azure"),
                Map.of(),
                options -> options.withServiceSettings(Map.of(EndOfLifeDates.SETTING, date)));
        cluster = new TestCluster(stack, NAMESPACE, NAME);
        loseAndReplaceTheImage(new OwnImages(stack));
        return null;
      });
    }
  }

  private void loseAndReplaceTheImage(OwnImages images) throws Exception {
    images.publish(0, Map.of());
    OwnImages.bundle(NAME, false, 1).apply(stack.api(), _ -> {});
    cluster.awaitReady(1, 1);
    awaitUrgency("Current");
    assertThat(served().at("/outdated/clusters/0/checks/endOfLife/time").asText())
        .startsWith("2099-01-01");
    assertThat(scrapeMissing()).endsWith(" 0.0");
    List<JsonNode> verdicts = served().findValues("verdict");

    images.delete(0);
    Simulation.current().scheduler().jump(ImageCatalog.REFRESH);
    awaitUrgency("Urgent");
    assertThat(images.boots(NAME)).as("nothing has needed the image").hasSize(2);
    assertThat(Commands.clusterctl(stack.local().kubeconfig(), UNSAFE, "get safety"))
        .containsPattern(NAME + " +Urgent +v1.* missing")
        .contains("Scaling and repairs will fail", "An image is missing for 1 cluster.");
    assertThat(scrapeMissing()).endsWith(" 1.0");
    cluster.awaitReady(1, 1);
    assertThat(served().findValues("verdict")).isEqualTo(verdicts);

    images.publish(1, Map.of());
    Simulation.current().scheduler().jump(ImageCatalog.REFRESH);
    awaitUrgency("Current");
    String worker = cluster.workerMachines().getFirst().at("/metadata/name").asText();
    stack.api().delete(TestCluster.CORE, "Machine", NAMESPACE, worker);
    cluster.await("a new worker", () -> images.boots(NAME).size() == 3);
    cluster.awaitReady(1, 1);
    assertThat(images.running(NAME)).containsExactlyInAnyOrder(0, 1);
  }

  private void awaitUrgency(String urgency) throws InterruptedException {
    cluster.await(
        "the state " + urgency,
        () -> served().at("/outdated/clusters/0/urgency").asText().equals(urgency));
  }

  private JsonNode served() {
    return stack.api().post(REPORTS, Mapper.json().createObjectNode(), "ask for the report");
  }

  private String scrapeMissing() throws IOException {
    try (InputStream text =
        stack.local().address(Component.CLUSTER).resolve("/q/metrics").toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith("capi_cluster_image_missing{"))
          .findFirst()
          .orElseThrow();
    }
  }
}
