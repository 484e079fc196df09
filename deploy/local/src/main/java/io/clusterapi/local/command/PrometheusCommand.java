package io.clusterapi.local.command;

import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.GatewayAccess;
import io.clusterapi.local.access.AccessSettings;
import java.io.IOException;
import java.io.InputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "prometheus",
    description = "Prints the Prometheus configuration for monitoring this server.",
    mixinStandardHelpOptions = true)
final class PrometheusCommand {
  private static final String RULES = "/release/manifests/components/monitoring/rules.yaml";

  @ParentCommand private Capi capi;

  @Command(
      description =
          "Prints a prometheus.yml. The token in that file can read only metrics and health status.",
      mixinStandardHelpOptions = true)
  void config() {
    GatewayAccess gateway = new GatewayAccess(capi.preparedOptions());
    String token =
        gateway
            .monitoringToken()
            .orElseThrow(() ->
                new Failure(
                    "This management plane serves its metrics only on each service's own port, not through the gateway.",
                    "Scrape those ports, or set %s.".formatted(AccessSettings.URL)));
    capi.terminal()
        .data(
            """
            rule_files: [capi-rules.yml]
            scrape_configs:
            - job_name: capi
              scheme: https
              authorization: {type: Bearer, credentials: %2$s}
              tls_config: {%3$s}
              http_sd_configs:
              - url: %1$s/q/targets
                authorization: {type: Bearer, credentials: %2$s}
                tls_config: {%3$s}
            """
                .formatted(
                    gateway.url(),
                    TextNode.valueOf(token),
                    gateway.clientCa().isPresent() ? "ca_file: capi-ca.crt" : "")
                .strip());
  }

  @Command(description = "Prints the alerts as a rule file.", mixinStandardHelpOptions = true)
  void rules() throws IOException {
    YAMLMapper yaml = new YAMLMapper();
    try (InputStream manifest = Clusterctl.class.getResourceAsStream(RULES)) {
      capi.terminal().data(yaml.writeValueAsString(yaml.readTree(manifest).path("spec")).strip());
    }
  }
}
