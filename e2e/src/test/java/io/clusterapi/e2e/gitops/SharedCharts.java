package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.ClassCluster;
import io.clusterapi.model.addons.ReleaseAdoption;
import java.util.List;
import java.util.Random;

/**
 * The complete flavor with charts that share names, labels and releases, and their mistakes. Two
 * instances of one application run. Another label selects a second CNI plugin and a third instance,
 * each with the name of a running release.
 */
final class SharedCharts {
  static final String FLAVOR = "shared-charts";
  static final String BASE_FLAVOR = "complete";
  private static final String LABEL = "stack";
  private static final String STANDBY = "standby-network";

  private SharedCharts() {}

  static void addTo(List<ObjectNode> file) {
    ObjectNode cluster = FlavorFiles.clusterIn(file);
    cluster.withObject("/metadata/labels").put(LABEL, "current");
    ObjectNode network = findNetwork(file);
    select(network, "current");
    ObjectNode standby = network.deepCopy();
    standby.withObject("/metadata").put("name", STANDBY);
    select(standby, "next");
    swapPlugin(standby);
    file.add(standby);
    for (String name : List.of("orders", "audit", "spare")) {
      file.add(
          ClassCluster.yaml(
              """
              apiVersion: addons.cluster.x-k8s.io/v1alpha1
              kind: HelmChartProxy
              metadata: {name: %1$s, namespace: %2$s}
              spec: {clusterSelector: {matchLabels: {%3$s: current}}, repoURL: "https://helm.cilium.io",
                chartName: example-app, version: 1.0.0, valuesTemplate: "instance: %1$s"}
              """
                  .formatted(name, cluster.at("/metadata/namespace").asText(), LABEL)));
    }
    select(find(file, "spare"), "next");
    find(file, "spare").withObject("/spec").put("releaseName", "orders");
  }

  static boolean areIn(List<ObjectNode> file) {
    return file.stream().anyMatch(object -> nameOf(object).equals(STANDBY));
  }

  /** At a cluster's creation, these mistakes would rightly need a permission to be undone. */
  static MistakeCase.Moment fit(FlavorFiles files, MistakeCase.Moment moment) {
    return files.flavor().equals(FLAVOR) && moment == MistakeCase.Moment.CREATION
        ? MistakeCase.Moment.READY
        : moment;
  }

  static Mistake chooseMistake(Random random, List<ObjectNode> file) {
    ObjectNode orders = find(file, "orders");
    String description =
        switch (random.nextInt(8)) {
          case 0 -> {
            FlavorFiles.clusterIn(file).withObject("/metadata/labels").put(LABEL, "next");
            yield "the label selects the other charts";
          }
          case 1 -> {
            swapPlugin(findNetwork(file));
            yield "the CNI plugin has another chart";
          }
          case 2 -> {
            select(find(file, STANDBY), "current");
            select(find(file, "spare"), "current");
            yield "the other charts select the Cluster too";
          }
          case 3 -> {
            file.remove(findNetwork(file));
            select(find(file, STANDBY), "current");
            yield "the other CNI plugin replaces the first";
          }
          case 4 -> {
            find(file, "audit").withObject("/spec").put("releaseName", "orders");
            yield "audit names the release of orders";
          }
          case 5 -> {
            file.remove(orders);
            yield "orders is missing";
          }
          case 6 -> {
            orders.withObject("/metadata").put("name", "orders-" + Mistake.TYPO);
            orders.withObject("/spec").put("valuesTemplate", "instance: " + Mistake.TYPO);
            yield "orders is renamed with other values";
          }
          default -> {
            orders.withObject("/metadata").put("name", "orders-" + Mistake.TYPO);
            orders.withObject("/metadata/annotations").put(ReleaseAdoption.REPLACES, "orders");
            orders.withObject("/spec").put("version", "1.0.9");
            yield "orders has a named successor with a missing version";
          }
        };
    return new Mistake(description, file);
  }

  private static void select(ObjectNode chart, String value) {
    chart.withObject("/spec/clusterSelector/matchLabels").put(LABEL, value);
  }

  private static void swapPlugin(ObjectNode chart) {
    boolean cilium = chart.at("/spec/chartName").asText().equals("cilium");
    chart
        .withObject("/spec")
        .put("chartName", cilium ? "tigera-operator" : "cilium")
        .put("version", cilium ? "v3.31.7" : "1.20.0");
  }

  private static ObjectNode findNetwork(List<ObjectNode> file) {
    return find(file, nameOf(FlavorFiles.clusterIn(file)) + "-network");
  }

  private static ObjectNode find(List<ObjectNode> file, String name) {
    return file.stream().filter(object -> nameOf(object).equals(name)).findFirst().orElseThrow();
  }

  private static String nameOf(ObjectNode object) {
    return object.at("/metadata/name").asText();
  }
}
