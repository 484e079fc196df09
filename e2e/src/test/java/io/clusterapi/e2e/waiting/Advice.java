package io.clusterapi.e2e.waiting;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Fix;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A user who does what a cluster's summary says. The command and its object always come from the
 * gateway's answer. A scenario supplies only what the user would type into an editor or a file.
 *
 * <p>After each fixing step, the summary must stop offering it and settle on the expected cause,
 * and data that was written just before the step must still be in the workload cluster.
 */
public final class Advice {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** An answer counts once it has lasted this long, because a status follows an edit late. */
  private static final Duration SETTLED = Duration.ofSeconds(10);

  private interface Action {
    void run(String command) throws IOException;
  }

  private final Stack stack;
  private final TestCluster cluster;
  private final FollowedFixes followed;

  public Advice(Stack stack, TestCluster cluster, FollowedFixes followed) {
    this.stack = stack;
    this.cluster = cluster;
    this.followed = followed;
  }

  /** The summary. It is empty if the Cluster does not exist. */
  JsonNode ask() throws IOException, InterruptedException {
    RawApi.Answer answer =
        post(stack, cluster.namespace(), "{\"cluster\": \"%s\"}".formatted(cluster.name()));
    assertThat(answer.code()).as(answer.text()).isEqualTo(200);
    return answer.json();
  }

  static RawApi.Answer post(Stack stack, String namespace, String body)
      throws IOException, InterruptedException {
    String path = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/" + namespace + "/waits";
    return stack.http().send("POST", path, "application/json", body);
  }

  JsonNode await(Cause cause) throws IOException, InterruptedException {
    return await("the cause " + cause, answer -> has(answer, cause));
  }

  /** Runs a step whose command is complete. */
  public void follow(Fix fix, Cause then) throws IOException, InterruptedException {
    follow(fix, awaitCommand(fix), then);
  }

  /** The same with a command that a forecast has given earlier. */
  void follow(Fix fix, String command, Cause then) throws IOException, InterruptedException {
    check(fix, command, this::run, then);
  }

  /** Runs a {@code kubectl edit}, and makes the changes of a merge patch in the editor. */
  public void edit(Fix fix, String changes, Cause then) throws IOException, InterruptedException {
    check(
        fix,
        awaitCommand(fix),
        command -> {
          assertThat(command).matches("kubectl edit \\S+ \\S+ -n \\S+");
          patch(command.split(" ", -1), yaml(changes));
        },
        then);
  }

  /** Runs a {@code kubectl apply} in the workload cluster, whose kubeconfig another step saves. */
  void apply(Fix fix, Path manifest, Cause then) throws IOException, InterruptedException {
    String command = awaitCommand(fix);
    assertThat(command).matches("kubectl --kubeconfig \\S+ apply -f \\S+");
    String redirection = " > " + command.split(" ", -1)[2];
    assertThat(ask().findValuesAsText("command"))
        .filteredOn(other -> other.endsWith(redirection))
        .singleElement()
        .extracting(other -> run(other.replace(redirection, "")).strip())
        .isEqualTo(cluster.kubeconfig().strip());
    check(
        fix,
        command,
        _ -> {
          try (KubernetesClient workload = WorkloadCluster.resolvingClient(cluster);
              InputStream content = Files.newInputStream(manifest)) {
            workload.load(content).serverSideApply();
          }
        },
        then);
  }

  private void check(Fix fix, String command, Action action, Cause then)
      throws IOException, InterruptedException {
    Optional<ConfigMap> data = cluster.isInitialized() ? Optional.of(write()) : Optional.empty();
    action.run(command);
    await(
        "that %s (%s) helps, and leads to the cause %s".formatted(fix, command, then),
        answer -> has(answer, then) && !findCommand(answer, fix).equals(Optional.of(command)));
    if (data.isPresent()) {
      try (KubernetesClient workload = WorkloadCluster.resolvingClient(cluster)) {
        assertThat(workload.resource(data.get()).get())
            .as("the cluster's data after %s", fix)
            .isEqualTo(data.get());
      }
    }
    followed.add(fix);
  }

  private ConfigMap write() {
    try (KubernetesClient workload = WorkloadCluster.resolvingClient(cluster)) {
      return workload
          .resource(
              new ConfigMapBuilder()
                  .withNewMetadata()
                  .withNamespace("default")
                  .withName("orders-" + Instant.now().toEpochMilli())
                  .endMetadata()
                  .addToData("open", "42")
                  .build())
          .create();
    }
  }

  private String awaitCommand(Fix fix) throws IOException, InterruptedException {
    return findCommand(await("the step " + fix, one -> findCommand(one, fix).isPresent()), fix)
        .orElseThrow();
  }

  private JsonNode await(String wanted, Predicate<JsonNode> test)
      throws IOException, InterruptedException {
    Instant end = Instant.now().plus(PATIENCE);
    while (true) {
      boolean passed = test.test(ask());
      Thread.sleep(SETTLED.toMillis());
      JsonNode answer = ask();
      if (passed && test.test(answer)) {
        return answer;
      }
      if (Instant.now().isAfter(end)) {
        throw new AssertionError("Expected %s, but the summary is %s".formatted(wanted, answer));
      }
    }
  }

  private static boolean has(JsonNode answer, Cause cause) {
    return answer.path("cause").asText().equals(cause.name());
  }

  static Optional<String> findCommand(JsonNode answer, Fix fix) {
    return answer
        .path("next")
        .valueStream()
        .filter(step -> step.path("fix").asText().equals(fix.name()))
        .map(step -> step.path("command").asText())
        .findFirst();
  }

  /** Returns what clusterctl prints. No kubectl can call a simulation, so this acts as it would. */
  String run(String command) {
    if (command.startsWith("clusterctl ")) {
      return Commands.clusterctl(
          stack.local().kubeconfig(), 0, command.replaceFirst("clusterctl ", ""));
    }
    String[] words = command.replace(" --overwrite", "").split(" ", -1);
    String last = words[words.length - 1];
    switch (words[1]) {
      case "delete" -> {
        Kind kind = Kinds.findByArgument(words[2]).orElseThrow();
        assertThat(stack.api().delete(kind.apiVersion(), kind.kind(), words[5], words[3])).isTrue();
      }
      case "patch" -> patch(words, yaml(last.replace("'", "")));
      case "annotate" ->
          patch(
              words,
              yaml(
                  "{metadata: {annotations: {%s}}}"
                      .formatted(last.replaceFirst("-$", "=null").replaceFirst("=", ": "))));
      default -> throw new AssertionError("cannot run " + command);
    }
    return "";
  }

  /**
   * @param words of {@code kubectl VERB KIND NAME -n NAMESPACE}
   */
  private void patch(String[] words, ObjectNode changes) {
    Kind kind = Kinds.findByArgument(words[2]).orElseThrow();
    assertThat(stack.api().patch(kind.apiVersion(), kind.kind(), words[5], words[3], changes))
        .as(String.join(" ", words))
        .isPresent();
  }
}
