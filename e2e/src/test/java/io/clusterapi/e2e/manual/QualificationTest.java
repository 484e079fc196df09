package io.clusterapi.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code qualify} on the simulated clouds, with strict Nodes. */
@Tag("ci")
@Simulated
class QualificationTest {
  private static final String REGION = "eu-central-1";
  private static Stack stack;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws IOException {
    stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "qualify-"),
            List.of("aws", "azure", "vsphere", "maas"),
            Map.of("capi.simulator.workload.strict-nodes", "true"));
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  @AfterEach
  void nothingRemains() {
    assertThat(stack.ledger().live()).isEmpty();
    await()
        .untilAsserted(
            () ->
                assertThat(
                        Kinds.all().stream()
                            .filter(
                                kind ->
                                    kind.kind()
                                        .matches(
                                            "Cluster|Secret|.*(Template|Proxy|Check|Identity)"))
                            .flatMap(
                                kind -> stack.api().typeInGroup(kind.group(), kind.kind()).stream())
                            .flatMap(
                                type ->
                                    stack.api().names(type.apiVersion(), type.kind(), "").stream()))
                    .noneMatch(name -> name.contains("qualify-")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws", "azure", "vsphere", "maas"})
  void eachCloudQualifiesWithoutClaimingThatPodsRan(String cloud) throws IOException {
    assertThat(qualify(0, cloud, "--yes --upgrade-to v1.36.1"))
        .contains("The Nodes were simulated", "runs v1.36.1")
        .containsPattern("not tested +pod-network");

    assertThat(steps("passed"))
        .containsExactly(
            "check", "create", "inventory", "scale", "repair", "upgrade", "delete", "leftovers");
    assertThat(steps("not tested")).containsExactly("validate", "validate-again");
    assertThat(report()).content().doesNotContain("simulated-password", "BEGIN ");
  }

  @Test
  void aPlantedLeakFailsIt() throws Exception {
    Process command = startUntil("== scale");
    SimulatedClouds clouds = new SimulatedClouds(stack);
    String address =
        clouds
            .callAws(
                REGION,
                "ec2",
                "Action=AllocateAddress&Version=2016-11-15&Domain=vpc&TagSpecification.1.ResourceType=elastic-ip"
                    + "&TagSpecification.1.Tag.1.Value=owned&TagSpecification.1.Tag.1.Key=kubernetes.io/cluster/"
                    + cluster())
            .replaceFirst("(?s).*(eipalloc-\\w+).*", "$1");
    int exitCode = command.waitFor();
    clouds.callAws(
        REGION, "ec2", "Action=ReleaseAddress&Version=2016-11-15&AllocationId=" + address);

    assertThat(exitCode).isOne();
    assertThat(steps("failed")).containsExactly("leftovers");
    assertThat(report()).content().contains("Left over: " + address);
  }

  @Test
  void aFailedStepIsFollowedByTheCleanup() throws IOException {
    qualify(1, "vsphere", "--yes --timeout 3m --upgrade-to v1.36.1 --upgrade-image missing");

    assertThat(steps("failed")).containsExactly("upgrade");
    assertThat(steps("passed")).endsWith("delete", "leftovers");
  }

  @Test
  void anInterruptedRunDeletesItsCluster() throws Exception {
    FutureTask<String> command = new FutureTask<>(() -> qualify(3, "maas", "--yes"));
    Thread thread = new Thread(command, "qualify");
    thread.start();
    await().atMost(Settings.patience()).until(() -> !stack.ledger().live().isEmpty());
    thread.interrupt();

    assertThat(command.get()).contains("is deleted", "is incomplete");
    assertThat(steps("passed")).doesNotContain("repair").endsWith("delete", "leftovers");
  }

  @Test
  void aKilledRunIsCleanedUpLater() throws Exception {
    startUntil("== scale").destroy();
    String validation =
        Commands.clusterctl(stack.local().kubeconfig(), 3, "validate cluster -o json " + cluster());
    assertThat(Mapper.json().readTree(validation).path("result").asText()).isEqualTo("not tested");

    assertThat(qualify(0, "aws", "--cleanup " + cluster()))
        .contains("is deleted", "The cleanup passed");
  }

  @Test
  void nothingIsCreatedWithoutConsentOrWithWrongOptions() throws IOException {
    assertThat(qualify(1, "aws", ""))
        .contains("AWSCluster qualify-", "Begin? [y/N]", "not confirmed");
    assertThat(qualify(1, "aws", "--yes --upgrade-to v1.20.0")).contains("Specify a newer version");
    assertThat(qualify(1, "aws", "--yes --flavor machinepool"))
        .contains("needs a KubeadmControlPlane");
    assertThat(qualify(1, "aws", "--cleanup production"))
        .contains("not a cluster that clusterctl qualify created");
    assertThat(qualify(1, "maas", "--yes --worker-machine-count 9000"))
        .containsPattern("failed +check");
  }

  @Test
  void theSearchDoesNotRevealOtherClusters() {
    JsonNode request =
        Manifests.value(
            "{search: true, objects: [{kind: Cluster, metadata: {name: production}}]}",
            Limits.DEFAULT);
    assertThatThrownBy(
            () ->
                stack
                    .api()
                    .post(
                        "/apis/" + CheckRequest.API_VERSION + "/namespaces/default/checks",
                        request,
                        "search"))
        .hasMessageContaining("only for a Cluster that clusterctl qualify creates");
  }

  private Process startUntil(String step) throws IOException {
    Process command =
        Commands.start(stack.local().kubeconfig(), List.of(line("aws", "--yes").split(" ")));
    Commands.awaitStep(command, step);
    return command;
  }

  private String qualify(int exitCode, String cloud, String options) throws IOException {
    return Commands.clusterctl(stack.local().kubeconfig(), exitCode, line(cloud, options));
  }

  private String line(String cloud, String options) throws IOException {
    Path variables =
        Files.writeString(
            directory.resolve("env"),
            Files.readString(Settings.root().resolve("examples/" + cloud + ".env"))
                + EndpointAddresses.VARIABLE
                + "="
                + EndpointAddresses.next());
    return "qualify -i %s --env %s --report %s %s".formatted(cloud, variables, report(), options);
  }

  private Path report() {
    return directory.resolve("report.json");
  }

  private String cluster() throws IOException {
    return Mapper.json().readTree(report().toFile()).path("cluster").asText();
  }

  private List<String> steps(String result) throws IOException {
    return Mapper.json()
        .readTree(report().toFile())
        .path("steps")
        .valueStream()
        .filter(step -> step.path("result").asText().equals(result))
        .map(step -> step.path("name").asText())
        .toList();
  }
}
