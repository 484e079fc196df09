package io.clusterapi.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** What a user does to the objects of a cluster that has a namespace to itself. */
final class User {
  private static final Map<String, String> VERSIONS =
      Map.ofEntries(
          Map.entry("Cluster", TestCluster.CORE),
          Map.entry("MachineDeployment", TestCluster.CORE),
          Map.entry("MachineSet", TestCluster.CORE),
          Map.entry("Machine", TestCluster.CORE),
          Map.entry("MachineHealthCheck", TestCluster.CORE),
          Map.entry("KubeadmControlPlane", TestCluster.CONTROL_PLANE),
          Map.entry("KubeadmConfig", TestCluster.BOOTSTRAP),
          Map.entry("KubeadmConfigTemplate", TestCluster.BOOTSTRAP),
          Map.entry("AWSCluster", TestCluster.AWS),
          Map.entry("AWSMachine", TestCluster.AWS),
          Map.entry("AWSMachineTemplate", TestCluster.AWS),
          Map.entry("Secret", "v1"));

  private final Stack stack;
  private final TestCluster cluster;

  User(Stack stack, TestCluster cluster) {
    this.stack = stack;
    this.cluster = cluster;
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  static String kind(JsonNode object) {
    return object.path("kind").asText();
  }

  static List<String> names(List<ObjectNode> objects) {
    return objects.stream().map(User::name).sorted().toList();
  }

  static boolean isDeleting(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  static JsonNode condition(JsonNode object, String type) {
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition;
      }
    }
    return MissingNode.getInstance();
  }

  static boolean isTrue(JsonNode object, String type) {
    return condition(object, type).path("status").asText().equals("True");
  }

  static ObjectNode yaml(String text) {
    try {
      return (ObjectNode) new ObjectMapper(new YAMLFactory()).readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<ObjectNode> list(String... kinds) {
    return Arrays.stream(kinds)
        .flatMap(kind ->
            stack.api().list(VERSIONS.get(kind), kind, cluster.namespace()).items().stream())
        .toList();
  }

  List<ObjectNode> everything() {
    return list(VERSIONS.keySet().toArray(String[]::new));
  }

  /** The only object of its kind. */
  ObjectNode the(String kind) {
    List<ObjectNode> all = list(kind);
    assertThat(all).as(kind).hasSize(1);
    return all.getFirst();
  }

  /** Creates an object from its fields other than kind and name. */
  void create(String kind, String name, ObjectNode fields) {
    ObjectNode object = fields.deepCopy().put("apiVersion", VERSIONS.get(kind)).put("kind", kind);
    object.withObject("/metadata").put("name", name).put("namespace", cluster.namespace());
    assertThat(stack.api().create(object)).as("%s %s is new", kind, name).isTrue();
  }

  void patch(JsonNode object, String yaml) {
    stack
        .api()
        .patch(
            VERSIONS.get(kind(object)),
            kind(object),
            cluster.namespace(),
            name(object),
            yaml(yaml));
  }

  void delete(JsonNode object) {
    stack.api().delete(VERSIONS.get(kind(object)), kind(object), cluster.namespace(), name(object));
  }

  /** Pauses the Cluster, and waits until the objects say so. */
  void pause() throws InterruptedException {
    patch(the("Cluster"), "spec: {paused: true}");
    cluster.await(
        "all paused",
        () ->
            list("Machine", "KubeadmControlPlane", "KubeadmConfig").stream()
                .allMatch(object -> isTrue(object, "Paused")));
  }

  /** Waits until none of these Machines is left, and their successors are ready. */
  void awaitReplaced(List<String> old, int controlPlane, int workers) throws InterruptedException {
    cluster.await(
        old + " replaced",
        () -> {
          List<ObjectNode> machines = cluster.machines();
          return machines.size() == controlPlane + workers
              && machines.stream()
                  .allMatch(machine -> isTrue(machine, "Ready") && !old.contains(name(machine)));
        });
  }

  /** Asks for a rollout of all Machines so far. Times of creation have whole seconds. */
  void restart(String kind) {
    patch(
        the(kind),
        "spec: {rollout: {after: '%s'}}"
            .formatted(Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS)));
  }

  /** What {@code clusterctl describe cluster} prints. */
  String describe() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);

    Clusterctl.run(
        new Terminal(
            out,
            out,
            InputStream.nullInputStream(),
            false,
            Map.of(),
            Settings.root(),
            Clock.systemUTC()),
        "describe",
        "cluster",
        cluster.name(),
        "-n",
        cluster.namespace(),
        "--kubeconfig",
        stack.local().kubeconfig().toString());

    return text.toString();
  }
}
