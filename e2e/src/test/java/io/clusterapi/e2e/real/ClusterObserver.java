package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.CORE;
import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.clusterctl.Watch;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Observes what a user of a real cluster sees during a change. */
final class ClusterObserver {
  private final RealCluster cluster;

  ClusterObserver(RealCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Makes a change, and checks that a condition of the Cluster is True in every state meanwhile.
   */
  void keeping(String type, Runnable change) {
    Set<String> lapses = new CopyOnWriteArraySet<>();
    try (Watch _ =
        cluster
            .api()
            .watch(
                CORE,
                "Cluster",
                NAMESPACE,
                "",
                () -> {},
                event -> {
                  if (!is(event.object(), type)) {
                    lapses.add(condition(event.object(), type).toString());
                  }
                })) {
      change.run();
    }
    assertThat(lapses).as("states in which %s was not True", type).isEmpty();
  }

  /** The Nodes of the ready Pods with the quick start's label. */
  List<String> nodesOfHello() {
    return cluster.workload().list("v1", "Pod", NAMESPACE, "app=hello").items().stream()
        .filter(pod -> is(pod, "Ready"))
        .map(pod -> pod.at("/spec/nodeName").asText())
        .toList();
  }
}
