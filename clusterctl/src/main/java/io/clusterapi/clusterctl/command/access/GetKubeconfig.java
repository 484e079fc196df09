package io.clusterapi.clusterctl.command.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code get kubeconfig}. */
@Command(
    name = "kubeconfig",
    description = "Prints the kubeconfig of a cluster.",
    footer = {
      "",
      "Example:",
      "  clusterctl get kubeconfig demo > demo.kubeconfig && kubectl --kubeconfig demo.kubeconfig get nodes"
    })
final class GetKubeconfig implements Runnable {
  private final Terminal terminal;

  @Mixin private Management management;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the cluster.")
  private String name;

  GetKubeconfig(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    ApiClient api = management.connect(terminal);
    String namespace = management.namespace(api);
    Optional<ObjectNode> secret = api.get("v1", "Secret", namespace, name + "-kubeconfig");
    String encoded = secret.map(found -> found.path("data").path("value").asText("")).orElse("");
    if (encoded.isEmpty()) {
      ObjectNode cluster =
          api.get("cluster.x-k8s.io/v1beta2", "Cluster", namespace, name)
              .orElseThrow(() -> Management.noCluster(namespace, name));
      for (JsonNode condition : cluster.at("/status/conditions")) {
        if (condition.path("type").asText().equals("KubeconfigPublished")
            && condition.path("status").asText().equals("False")) {
          throw new Failure(
              ("The kubeconfig of the cluster %s/%s could not be published to the Kubernetes cluster"
                      + " that runs the management plane: %s")
                  .formatted(namespace, name, condition.path("message").asText()),
              "Fix the cause of this error. The management plane then publishes the kubeconfig automatically.");
        }
      }
      throw new Failure(
          "The cluster "
              + namespace
              + "/"
              + name
              + " has no kubeconfig yet: its control plane is still being prepared.",
          "Check the progress with clusterctl describe cluster "
              + name
              + " -n "
              + namespace
              + ", and try again.");
    }
    String text = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    terminal.data().print(text.endsWith("\n") ? text : text + "\n");
    terminal.data().flush();
  }
}
