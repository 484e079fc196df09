package io.clusterapi.clusterctl.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;

/** Describes the Helm releases of a cluster. */
public final class Addons {
  static final String KIND = "HelmReleaseProxy";

  private Addons() {}

  static List<ObjectNode> of(ClusterObjects objects) {
    return objects.attached(KIND).stream().sorted(Comparator.comparing(Rows::name)).toList();
  }

  /** The chart and its deployed version, followed by the desired version if that differs. */
  static String describeChart(JsonNode release) {
    String deployed = release.at("/status/version").asText();
    String desired = release.at("/spec/version").asText();
    return release.at("/spec/chartName").asText()
        + (deployed.isEmpty() ? "" : " " + deployed)
        + (desired.isEmpty() || desired.equals(deployed) ? "" : " -> " + desired);
  }

  /** Adds the field {@code addons}. Scripts select from {@code children} by position. */
  public static void addTo(ObjectNode document, ClusterObjects objects, TreeOptions options) {
    ClusterTree tree = new ClusterTree(objects, options);
    for (ObjectNode release : of(objects)) {
      ObjectNode entry = TreeDocument.of(tree.leaf(release));
      TreeDocument.text(entry, "chart", release.at("/spec/chartName").asText());
      TreeDocument.text(entry, "version", release.at("/status/version").asText());
      TreeDocument.text(entry, "desiredVersion", release.at("/spec/version").asText());
      document.withArray("/addons").add(entry);
    }
  }
}
