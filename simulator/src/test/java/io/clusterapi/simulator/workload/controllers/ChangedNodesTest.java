package io.clusterapi.simulator.workload.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The controllers look only at what has changed, and miss nothing. */
class ChangedNodesTest {
  private static final String SYSTEM = "kube-system";

  @TempDir Path folder;
  private final Map<String, NodeHost> hosts = new TreeMap<>();
  private ObjectStore store;
  private Writer writer;
  private Controllers controllers;

  @BeforeEach
  void aClusterWithAddOnsAndAPodThatNoNodeTakes() {
    store = ObjectStore.open(folder.resolve("objects.jsonl"));
    writer = new Writer(store, Clock.systemUTC());
    controllers = newControllers(writer);
    writer.create("", "namespaces", "", Json.template("metadata: {name: kube-system}"));
    writer.create("", "namespaces", "", Json.template("metadata: {name: kube-node-lease}"));
    workload("daemonsets", "cloud-controller-manager", "nodeSelector: {role: control-plane}");
    workload("daemonsets", "proxy", "hostNetwork: true");
    workload("deployments", "dns", "nodeSelector: {role: control-plane}");
    workload("deployments", "picky", "nodeSelector: {role: special}");
    writer.create(
        "policy",
        "poddisruptionbudgets",
        SYSTEM,
        Json.template(
            "{metadata: {name: dns}, spec: {minAvailable: 1, selector: {matchLabels: {app: dns}}}}"));
    join("first", "control-plane");
  }

  @Test
  void aWorkerThatComesAndGoesCostsTheSameAmongTenAndTwoHundred() {
    long amongFew = readsOfOneMoreAmong(10);
    assertThat(readsOfOneMoreAmong(200)).isEqualTo(amongFew);
  }

  private long readsOfOneMoreAmong(int nodes) {
    while (store.countNodes() < nodes) {
      join("worker-" + store.countNodes(), "worker");
    }
    long before = store.countReads();
    join("more", "worker");
    assertThat(store.countPodsOn("more")).isEqualTo(1);
    power("more", false, false);
    controllers.reconcile(hosts);
    assertThat(store.countPodsOn("more")).isZero();
    return store.countReads() - before;
  }

  @Test
  void aLookAtEverythingFindsNothingLeftToDo() {
    Random random = new Random(58);
    workload("daemonsets", "agent", "nodeSelector: {role: worker}");
    workload(
        "deployments",
        "apart",
        "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: role, labelSelector: {matchLabels: {app: apart}}}]}}");
    for (int step = 0; step < 200; step++) {
      for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
        change(random);
      }
      for (long seen = -1; seen != store.revision(); controllers.reconcile(hosts)) {
        seen = store.revision();
      }
      // On a copy, since controllers listen to their store for ever.
      ObjectStore copy =
          ObjectStore.restore(folder.resolve(step + ".jsonl"), store.dump(), store.revision());
      List<ObjectKey> missed = new ArrayList<>();
      copy.listen(copy.revision(), event -> missed.add(event.object().key()));
      newControllers(new Writer(copy, Clock.systemUTC())).reconcile(hosts);
      assertThat(missed).as("step %d", step).isEmpty();
    }
  }

  private void change(Random random) {
    String node = "n" + random.nextInt(6);
    String role = List.of("worker", "special", "control-plane").get(random.nextInt(3));
    ObjectKey nodeKey = ObjectKey.core("nodes", "", node);
    List<StoredObject> pods = store.list("", "pods", null);
    ObjectKey pod = pods.isEmpty() ? nodeKey : pods.get(random.nextInt(pods.size())).key();
    switch (random.nextInt(12)) {
      case 0, 1 -> join(node, role);
      case 2 -> power(node, true, random.nextBoolean());
      case 3 -> power(node, false, false);
      case 4 -> store.remove(nodeKey);
      case 5 -> store.remove(pod);
      case 6 -> writer.update(nodeKey, one -> one.withObject("/metadata/labels").put("role", role));
      case 7 ->
          writer.update(
              nodeKey, one -> Json.child(one, "spec").put("unschedulable", random.nextBoolean()));
      case 8 ->
          edit(
              "daemonsets",
              "agent",
              one -> one.withObject("/spec/template/spec/nodeSelector").put("role", role));
      case 9 ->
          edit(
              "deployments",
              random.nextBoolean() ? "dns" : "apart",
              one -> Json.child(one, "spec").put("replicas", random.nextInt(4)));
      case 10 -> writer.update(pod, one -> one.withObject("/metadata/labels").put("app", "other"));
      default -> {
        if (store
            .remove(ObjectKey.of("apps", "daemonsets", SYSTEM, "cloud-controller-manager"))
            .isEmpty()) {
          workload("daemonsets", "cloud-controller-manager", "nodeSelector: {role: control-plane}");
        }
      }
    }
  }

  private static Controllers newControllers(Writer of) {
    return new Controllers(of, true, false, "pem", Images.NONE, () -> "", _ -> {});
  }

  private void edit(String plural, String name, Consumer<ObjectNode> change) {
    writer.update(ObjectKey.of("apps", plural, SYSTEM, name), change);
  }

  private void workload(String plural, String name, String podField) {
    String yaml =
        """
        metadata: {name: %1$s}
        spec:
          replicas: 2
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec: {containers: [{name: c}], tolerations: [{operator: Exists}], %2$s}
        """;
    writer.create("apps", plural, SYSTEM, Json.template(yaml.formatted(name, podField)));
  }

  private void join(String name, String role) {
    ObjectNode node = Json.object();
    node.putObject("metadata").put("name", name).putObject("labels").put("role", role);
    node.withArray("/spec/taints")
        .addObject()
        .put("key", "node.cloudprovider.kubernetes.io/uninitialized")
        .put("effect", "NoSchedule");
    writer.create("", "nodes", "", node);
    boolean plane = role.equals("control-plane");
    hosts.put(
        name,
        new NodeHost(
            name,
            name,
            "aws:///" + name,
            name,
            "r",
            "z",
            "10.0.0.4",
            "",
            "size",
            "v1.35.3",
            plane,
            true,
            true,
            plane));
    controllers.hostChanged(name);
    controllers.reconcile(hosts);
  }

  private void power(String name, boolean exists, boolean powered) {
    hosts.computeIfPresent(name, (_, host) -> host.withPower(exists, powered));
    controllers.hostChanged(name);
  }
}
