package io.clusterapi.e2e.stack;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.rollout.Clearance;
import java.io.IOException;
import java.nio.file.Files;

/** A Deployment in a workload cluster, and the example's WorkloadCheck that watches it. */
public final class CheckedWorkload {
  /** How the Cluster's condition names the Deployment. */
  public static final String TITLE = "Deployment default/ingress";

  private static final String DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ingress, namespace: default, labels: {critical: "true"}}
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector: {matchLabels: {app: ingress}}
        template:
          metadata: {labels: {app: ingress}}
          spec:
            terminationGracePeriodSeconds: 1
            nodeSelector: {kubernetes.io/os: %s}
            containers: [{name: ingress, image: "busybox:1.35.0", command: [sleep, "99999"]}]
      """;

  private CheckedWorkload() {}

  /** The check selects all Clusters of the namespace. */
  public static ObjectNode check(String namespace) throws IOException {
    ObjectNode check =
        yaml(
            Files.readString(Settings.root().resolve("examples/workload-checks/deployments.yaml")));
    check.withObject("/metadata").put("namespace", namespace);
    return check;
  }

  /** The Pod of an unready Deployment fits no Node. */
  public static void apply(ApiClient workload, boolean ready) {
    workload.apply(yaml(DEPLOYMENT.formatted(ready ? "linux" : "none")));
  }

  /** The status and the message of the Cluster's condition, such as "True: All rules...". */
  public static String result(ObjectNode cluster) {
    var conditions = Conditions.read(cluster);
    return Conditions.status(conditions, Clearance.CONDITION)
        + ": "
        + Conditions.message(conditions, Clearance.CONDITION);
  }
}
