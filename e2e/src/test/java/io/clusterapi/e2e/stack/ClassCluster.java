package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.generate.YamlText;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.local.Component;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.plan.CurrentTopology;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/** A cluster of a ClusterClass, changed through its topology. */
public record ClassCluster(Stack stack, TestCluster cluster) {
  /** What a command printed, and its exit code. */
  public record Printed(int code, String out, String err) {}

  /** Runs clusterctl against the stack, with these variables and this standard input. */
  public Printed clusterctl(Map<String, String> variables, String input, String... arguments) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("KUBECONFIG", stack.local().kubeconfig().toString());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Clusterctl.run(
            new Terminal(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                false,
                environment,
                Settings.root(),
                Clock.systemUTC()),
            arguments);
    return new Printed(code, out.toString(), err.toString());
  }

  public static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }

  /** The first MachineDeployment of a topology or of the spec of a class. */
  public static ObjectNode workers(JsonNode holder) {
    return (ObjectNode) holder.at("/workers/machineDeployments/0");
  }

  /** The Cluster with another topology, as a manifest. */
  public ObjectNode edited(Consumer<ObjectNode> topology) {
    ObjectNode manifest = cluster.cluster().orElseThrow().without("status");
    manifest.withObjectProperty("metadata").retain("name", "namespace");
    topology.accept(manifest.withObject("/spec/topology"));
    return manifest;
  }

  public void edit(Consumer<ObjectNode> topology) {
    stack.api().apply(edited(topology));
  }

  /** Waits until the topology is applied and just these Machines exist, ready and up to date. */
  public void awaitSettled(int controlPlane, int workers) throws InterruptedException {
    cluster.await(
        "its topology reconciled with %d + %d Machines".formatted(controlPlane, workers),
        () -> {
          if (!holds(cluster.cluster().orElseThrow(), "TopologyReconciled")) {
            return false;
          }
          List<ObjectNode> machines = cluster.machines();
          return machines.size() == controlPlane + workers
              && machines.stream().allMatch(one -> holds(one, "Ready") && holds(one, "UpToDate"));
        });
    cluster.awaitReady(controlPlane, workers);
  }

  public List<String> machineNames() {
    return cluster.machines().stream().map(one -> one.at("/metadata/name").asText()).toList();
  }

  /** Its objects of one kind. */
  public List<ObjectNode> all(String kind) {
    return stack
        .api()
        .list(
            CurrentTopology.kind(kind).apiVersion(),
            kind,
            cluster.namespace(),
            ClusterObjects.selector(cluster.name()))
        .items();
  }

  /** The resourceVersion of every object with its label, by kind and name. */
  public Map<String, String> versions() {
    Map<String, String> versions = new TreeMap<>();
    Kinds.all().stream()
        .filter(kind -> kind.namespaced())
        .filter(kind ->
            Component.simulatedStack()
                .contains(Component.named(kind.owner().service()).orElseThrow()))
        .forEach(kind ->
            all(kind.kind())
                .forEach(one ->
                    versions.put(
                        kind.kind() + "/" + one.at("/metadata/name").asText(),
                        one.at("/metadata/resourceVersion").asText())));
    return versions;
  }

  /** Waits until the Cluster and everything with its label is gone. */
  public void awaitNothingLeft() throws InterruptedException {
    cluster.awaitGone();
    Awaitility.await()
        .atMost(Settings.patience())
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(versions()).isEmpty());
  }

  /** The cluster's one object of a kind. */
  public ObjectNode only(String kind) {
    List<ObjectNode> all = all(kind);
    assertThat(all).as(kind).hasSize(1);
    return all.getFirst();
  }

  /** Runs {@code clusterctl alpha topology plan} on the manifests. */
  public Printed plan(List<ObjectNode> manifests) {
    var printed =
        clusterctl(Map.of(), YamlText.of(manifests), "alpha", "topology", "plan", "-f", "-");
    System.out.println(printed.out() + printed.err());
    return printed;
  }

  private static boolean holds(JsonNode object, String type) {
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition.path("status").asText().equals("True")
            && (!type.equals("TopologyReconciled")
                || condition.path("observedGeneration").equals(object.at("/metadata/generation")));
      }
    }
    return false;
  }
}
