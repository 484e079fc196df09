package io.clusterapi.clusterctl.command;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.embedded.test.Background;
import io.clusterapi.model.Mapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ClusterctlTest extends CommandTest {
  private static final String CLUSTER =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/team/clusters/demo";
  private static final String DEPLOYMENT =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/team/machinedeployments/demo-md-0";
  private static final String CONTROL_PLANE =
      "/apis/controlplane.cluster.x-k8s.io/v1beta2/namespaces/team/kubeadmcontrolplanes/demo-control-plane";

  @Test
  void describesAClusterThatIsNotAvailableWithExitCode3() {
    TestObjects.read("building.yaml").forEach(server::put);

    assertThat(run("describe", "cluster", "demo")).isEqualTo(3);
    assertThat(out.toString()).isEqualTo(TestObjects.golden("describe.txt", out.toString()));
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void describesAnAvailableClusterWithExitCode0AsData() {
    putReadyCluster();

    assertThat(run("describe", "cluster", "demo", "-o", "yaml")).isZero();
    assertThat(out)
        .hasToString(
            """
            kind: Cluster
            namespace: team
            name: demo
            condition:
              type: Available
              status: 'True'
              reason: Available
              lastTransitionTime: "2026-01-01T00:00:00Z"
            waiting:
              cause: None
              text: 'Waiting for nothing: the cluster matches its spec'
              need: Nothing
            """);
  }

  @Test
  void describesTheAddonsThatTheUserMayList() throws IOException {
    putReadyCluster();
    server.served.put(
        "addons.cluster.x-k8s.io/v1alpha1", List.of("HelmReleaseProxy:helmreleaseproxies:true"));
    TestObjects.read("addons.yaml").forEach(server::put);

    assertThat(run("describe", "cluster", "demo")).isZero();
    assertThat(out.toString()).isEqualTo(TestObjects.golden("describe-addons.txt", out.toString()));

    run("describe", "cluster", "demo", "-o", "json");
    JsonNode document = Mapper.json().readTree(out.toString());
    assertThat(document.has("children")).isFalse();
    assertThat(document.path("addons"))
        .map(addon -> addon.path("version").asText() + "/" + addon.path("desiredVersion").asText())
        .containsExactly("1.36.0/1.36.0", "1.18.0/1.19.0", "/3.8.1");

    server.forbidden = request -> request.contains("/addons.cluster.x-k8s.io/");
    assertThat(run("describe", "cluster", "demo")).isZero();
    assertThat(out.toString()).contains("Cluster team/demo").doesNotContain("Add-ons");
  }

  @Test
  void watchingPrintsChangesUntilTheClusterIsGone() {
    putReadyCluster();
    CompletableFuture<Integer> code =
        Background.supply(() -> run("describe", "cluster", "demo", "--watch"));
    await()
        .until(() ->
            server.requests.stream().anyMatch(request -> request.contains("clusters?watch=true")));

    server.remove(CLUSTER);

    await().until(code::isDone);
    assertThat(code.join()).isZero();
    assertThat(out.toString())
        .contains("Cluster team/demo")
        .endsWith("The cluster team/demo is gone.\n");
  }

  @Test
  void aMissingClusterIsExplained() {
    assertThat(run("describe", "cluster", "none")).isEqualTo(1);
    assertThat(err)
        .hasToString(
            """
            error: There is no cluster none in the namespace team.
            List the clusters with kubectl get clusters -A, and specify the namespace with -n.
            """);
  }

  @Test
  void printsTheKubeconfigOfACluster() {
    putReadyCluster();
    assertThat(run("get", "kubeconfig", "demo")).isEqualTo(1);
    assertThat(err.toString()).contains("has no kubeconfig yet");
    server
        .object(CLUSTER)
        .withArray("/status/conditions")
        .addObject()
        .put("type", "KubeconfigPublished")
        .put("status", "False")
        .put("message", "exceeded quota");
    assertThat(run("get", "kubeconfig", "demo")).isEqualTo(1);
    assertThat(err.toString())
        .contains(
            "could not be published to the Kubernetes cluster that runs the management plane: exceeded quota");

    ObjectNode secret = object("v1", "Secret", "demo-kubeconfig");
    secret
        .putObject("data")
        .put(
            "value",
            Base64.getEncoder().encodeToString("apiVersion: v1".getBytes(StandardCharsets.UTF_8)));
    server.put(secret);
    assertThat(run("get", "kubeconfig", "demo")).isZero();
    assertThat(out).hasToString("apiVersion: v1\n");

    assertThat(run("get", "kubeconfig", "none")).isEqualTo(1);
    assertThat(err.toString()).contains("There is no cluster none in the namespace team.");
  }

  @Test
  void deletingShowsTheProgressUntilTheClusterIsGone() {
    putReadyCluster();
    CompletableFuture<Integer> code = Background.supply(() -> run("delete", "cluster", "demo"));
    await()
        .until(() ->
            server.object(CLUSTER) != null
                && server.object(CLUSTER).path("metadata").has("deletionTimestamp"));
    ObjectNode leaving = server.object(CLUSTER).deepCopy();
    leaving
        .withObjectProperty("status")
        .withArrayProperty("conditions")
        .addObject()
        .put("type", "Deleting")
        .put("status", "True")
        .put("reason", "WaitingForWorkersDeletion")
        .put("message", "MachineDeployments: demo-md-0");
    server.put(leaving);
    await().until(() -> out.toString().contains("demo-md-0"));

    server.remove(CLUSTER);

    await().until(code::isDone);
    assertThat(code.join()).isZero();
    assertThat(out.toString())
        .contains("Deleting team/demo: MachineDeployments: demo-md-0, 0 machines left\n")
        .endsWith("Cluster team/demo is deleted, after 0s.\n");
  }

  @Test
  void deletingShowsALastingErrorOfTheInfrastructure() {
    ObjectNode cluster = object("cluster.x-k8s.io/v1beta2", "Cluster", "demo");
    cluster
        .withObject("/spec/infrastructureRef")
        .put("apiGroup", "infrastructure.cluster.x-k8s.io")
        .put("kind", "AWSCluster")
        .put("name", "demo");
    ObjectNode network = object("infrastructure.cluster.x-k8s.io/v1beta2", "AWSCluster", "demo");
    network
        .withArray("/status/conditions")
        .addObject()
        .put("status", "False")
        .put("reason", "Unauthorized")
        .put("message", "the key has expired");
    server.put(cluster);
    server.put(network);

    assertThat(run("delete", "cluster", "demo", "--timeout", "0")).isEqualTo(1);
    assertThat(List.of(out.toString(), err.toString()))
        .allSatisfy(text ->
            assertThat(text).contains("AWSCluster demo", "Unauthorized: the key has expired\n"));
  }

  @ParameterizedTest
  @CsvSource({
    "--wait=false, demo, true, true",
    "--wait=false, demo, false, true",
    "--wait=false, y, true, false",
    "--wait=false, '', false, false",
    "--after=1h, '', true, false"
  })
  void onATerminalADeletionShowsItsPreviewAndAsks(
      String option, String answer, boolean mayPlan, boolean deleted) {
    putReadyCluster();
    ObjectNode plan = Mapper.json().createObjectNode().put("allowed", true);
    plan.putArray("machines").addObject().put("name", "demo-md-0-a");
    if (mayPlan) {
      server.routes.put("plans", _ -> plan);
    }

    assertThat(deleteOnTerminal(answer, option)).isEqualTo(deleted ? 0 : 1);

    assertThat(out.toString())
        .containsSubsequence(
            "would destroy", mayPlan ? "demo-md-0-a" : "no preview", "Type the cluster's name");
    assertThat(server.object(CLUSTER).path("metadata").has("deletionTimestamp")).isEqualTo(deleted);
    assertThat(err.toString().contains("not confirmed")).isEqualTo(!deleted);
  }

  @Test
  void yesSkipsThePreviewAndTheQuestion() {
    putReadyCluster();

    assertThat(deleteOnTerminal("", "--wait=false --yes")).isZero();
    assertThat(out).hasToString("Deletion of cluster team/demo has begun.\n");
  }

  private int deleteOnTerminal(String answer, String options) {
    Terminal plain = terminal(folder);
    return Clusterctl.run(
        new Terminal(
            plain.out(),
            plain.err(),
            new ByteArrayInputStream((answer + "\n").getBytes(StandardCharsets.UTF_8)),
            true,
            environment,
            folder,
            plain.clock()),
        ("delete cluster demo " + options).split(" "));
  }

  @Test
  void deletingDoesNotHaveToWait() {
    putReadyCluster();

    assertThat(run("delete", "cluster", "demo", "--wait=false")).isZero();
    assertThat(out).hasToString("Deletion of cluster team/demo has begun.\n");
    assertThat(run("delete", "cluster", "none")).isEqualTo(1);
  }

  @Test
  void rollsOutPausesAndResumes() {
    server.put(object("cluster.x-k8s.io/v1beta2", "MachineDeployment", "demo-md-0"));
    server.put(
        object(
            "controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane", "demo-control-plane"));

    assertThat(run("rollout", "restart", "md/demo-md-0")).isZero();
    assertThat(server.object(DEPLOYMENT).at("/spec/rollout/after").asText())
        .isEqualTo("2026-01-01T12:00:00Z");
    assertThat(run("alpha", "rollout", "pause", "machinedeployment/demo-md-0")).isZero();
    assertThat(server.object(DEPLOYMENT).at("/spec/paused").asBoolean()).isTrue();
    assertThat(run("rollout", "restart", "md/demo-md-0")).isEqualTo(1);
    assertThat(err.toString())
        .contains(
            "MachineDeployment team/demo-md-0 is paused.\n"
                + "First run: clusterctl rollout resume md/demo-md-0 -n team");
    assertThat(run("rollout", "resume", "md/demo-md-0")).isZero();
    assertThat(server.object(DEPLOYMENT).at("/spec/paused").asBoolean()).isFalse();

    assertThat(run("rollout", "pause", "kcp/demo-control-plane")).isZero();
    assertThat(
            server
                .object(CONTROL_PLANE)
                .at("/metadata/annotations/cluster.x-k8s.io~1paused")
                .asText())
        .isEqualTo("true");
    assertThat(run("rollout", "resume", "kcp/demo-control-plane")).isZero();
    assertThat(
            server.object(CONTROL_PLANE).at("/metadata/annotations").has("cluster.x-k8s.io/paused"))
        .isFalse();
    assertThat(run("rollout", "resume", "kcp/demo-control-plane")).isEqualTo(1);
  }

  @Test
  void aPlannedRolloutIsNotAdvanced() {
    ObjectNode deployment = object("cluster.x-k8s.io/v1beta2", "MachineDeployment", "demo-md-0");
    deployment.putObject("spec").putObject("rollout").put("after", "2027-01-01T00:00:00Z");
    server.put(deployment);

    assertThat(run("rollout", "restart", "md/demo-md-0")).isEqualTo(1);
    assertThat(err.toString()).contains("already has a rollout scheduled at 2027-01-01T00:00:00Z");
  }

  @Test
  void everyErrorNamesTheProblemTheReasonAndTheSolution() throws IOException {
    Files.writeString(folder.resolve("broken.yaml"), "kind: ${");
    Files.writeString(folder.resolve("noyaml.yaml"), "a: b: c");
    Files.writeString(folder.resolve("bad.env"), "no entry");
    environment.put("WORKER_MACHINE_COUNT", "many");
    StringBuilder all = new StringBuilder();
    for (String line :
        new String[] {
          "",
          "nonsense",
          "describe cluster",
          "describe cluster demo --show-conditions=A,\tB",
          "describe cluster demo -o xml",
          "generate cluster demo --worker-machine-count=1",
          "generate cluster demo",
          "generate cluster Demo --worker-machine-count=1",
          "generate cluster demo --worker-machine-count=-1",
          "generate cluster demo --worker-machine-count=x",
          "generate cluster demo --control-plane-machine-count=0",
          "generate cluster demo --worker-machine-count=1 --kubernetes-version=latest",
          "generate cluster demo -i openstack",
          "generate cluster demo -f fancy",
          "generate cluster demo --from missing.yaml",
          "generate cluster demo --from https://example.com/t.yaml",
          "generate cluster demo --worker-machine-count=1 --from broken.yaml",
          "generate cluster demo --worker-machine-count=1 --from noyaml.yaml",
          "generate cluster demo --env bad.env",
          "rollout restart demo",
          "rollout restart machine/x",
          "rollout restart md/none",
          "completion csh",
          "version -o xml",
        }) {
      int code = run(line.isEmpty() ? new String[0] : line.split(" "));
      all.append("$ clusterctl ")
          .append(line)
          .append('\n')
          .append(line.isEmpty() ? "(help)\n" : err)
          .append("exit code ")
          .append(code)
          .append("\n\n");
    }
    assertThat(all.toString()).isEqualTo(TestObjects.golden("errors.txt", all.toString()));
  }

  @Test
  void everyRefusalOfTheApiNamesTheProblemTheReasonAndTheSolution() {
    putReadyCluster();
    StringBuilder all = new StringBuilder();
    for (String refusal :
        new String[] {
          "401 Unauthorized: Unauthorized",
          "403 Forbidden: clusters.cluster.x-k8s.io \"demo\" is forbidden: User \"vera\" cannot get"
              + " it",
          "409 Conflict: the object has been modified",
          "422 Invalid: Cluster.cluster.x-k8s.io \"demo\" is invalid: spec.paused: wrong",
          "429 TooManyRequests: slow down",
          "500 InternalError: reference 17",
          "503 ServiceUnavailable: the database of this service does not answer; try again shortly"
        }) {
      String[] parts = refusal.split("[ :]+", 3);
      server.next =
          new FakeApi.Answer(
              Integer.parseInt(parts[0]),
              FakeApi.status(parts[1], parts[2])
                  .put("code", Integer.parseInt(parts[0]))
                  .toString());
      int code = run("describe", "cluster", "demo");
      record(all, "describe cluster demo # answered " + parts[0], code);
    }
    server.next = new FakeApi.Answer(200, "not json");
    record(
        all,
        "describe cluster demo # answered 200 without JSON",
        run("describe", "cluster", "demo"));
    String url = server.url();
    server.close();
    int code = run("describe", "cluster", "demo");
    record(all, "describe cluster demo # nobody there", code);
    String text = all.toString().replace(url, "http://API").replace(folder.toString(), "FOLDER");
    assertThat(text).isEqualTo(TestObjects.golden("api-errors.txt", text));
  }

  @Test
  void everyCommandReportsItsResult() {
    TestObjects.read("building.yaml").forEach(server::put);
    ObjectNode secret = object("v1", "Secret", "demo-kubeconfig");
    secret
        .putObject("data")
        .put(
            "value",
            Base64.getEncoder().encodeToString("apiVersion: v1".getBytes(StandardCharsets.UTF_8)));
    server.put(secret);
    server.put(object("cluster.x-k8s.io/v1beta2", "MachineDeployment", "demo-md-0"));
    StringBuilder all = new StringBuilder();
    for (String line :
        new String[] {
          "describe cluster demo -o yaml",
          "get kubeconfig demo",
          "rollout pause md/demo-md-0",
          "rollout resume md/demo-md-0",
          "rollout restart md/demo-md-0",
          "delete cluster demo --wait=false",
          "generate cluster made --from -",
          "--help"
        }) {
      record(all, line, run(line.split(" ")));
    }
    assertThat(all.toString()).isEqualTo(TestObjects.golden("outputs.txt", all.toString()));
  }

  private void record(StringBuilder all, String line, int code) {
    all.append("$ clusterctl ").append(line).append('\n');
    all.append(out).append(err).append("exit code ").append(code).append("\n\n");
  }

  @Test
  void coloursAreOnlyForTerminalsAndCanBeDisabled() {
    putReadyCluster();
    run("describe", "cluster", "demo");
    assertThat(out.toString()).doesNotContain("\u001b");
    run("describe", "cluster", "demo", "--color");
    assertThat(out.toString()).contains("\u001b[32mTrue");
    environment.put("NO_COLOR", "1");
    run("describe", "cluster", "demo", "--color");
    assertThat(out.toString()).doesNotContain("\u001b");
  }

  @Test
  void everyHelpFitsEightyColumns() {
    for (CommandLine command : all(Clusterctl.commandLine(terminal(folder)))) {
      assertThat(command.getUsageMessage().lines())
          .as(command.getCommandSpec().qualifiedName())
          .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(80));
    }
  }

  @ParameterizedTest
  @CsvSource({"90, 90", "30m, 1800", "1d12h, 129600"})
  void aTimeoutIsADurationOrANumberOfSeconds(String text, long seconds) {
    CommandLine.ParseResult delete =
        Clusterctl.commandLine(terminal(folder))
            .parseArgs("delete", "cluster", "demo", "--timeout=" + text)
            .subcommand()
            .subcommand();

    assertThat(delete.matchedOption("--timeout").<Long>getValue()).isEqualTo(seconds);
  }

  @Test
  void aTimeWithoutAKnownUnitIsRefusedWithExamples() {
    assertThat(run("get", "certificates", "--within=1w")).isEqualTo(2);
    assertThat(err.toString())
        .contains("--within", "'1w' is not a valid duration", "90s, 30m or 1d");
  }

  private static List<CommandLine> all(CommandLine command) {
    List<CommandLine> all = new ArrayList<>(List.of(command));
    command.getSubcommands().values().forEach(each -> all.addAll(all(each)));
    return all;
  }

  @Test
  void completionKnowsTheCommands() {
    assertThat(run("completion", "bash")).isZero();
    assertThat(out.toString()).contains("_complete_clusterctl", "describe", "--show-conditions");
  }

  @Test
  void theVersionComesFromTheBuild() {
    assertThat(run("version", "-o", "short")).isZero();
    assertThat(out.toString()).matches("v\\d+\\.\\d+\\.\\d+.*\n");
  }

  private void putReadyCluster() {
    ObjectNode cluster = object("cluster.x-k8s.io/v1beta2", "Cluster", "demo");
    cluster
        .putObject("status")
        .putArray("conditions")
        .addObject()
        .put("type", "Available")
        .put("status", "True")
        .put("reason", "Available")
        .put("lastTransitionTime", "2026-01-01T00:00:00Z");
    server.put(cluster);
  }
}
