package io.clusterapi.clusterctl.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.command.options.ValidationOptions;
import io.clusterapi.clusterctl.progress.Interruptions;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.validate.Validation;
import io.clusterapi.clusterctl.validate.ValidationReport;
import io.clusterapi.clusterctl.validate.ValidationRequest;
import io.clusterapi.model.Mapper;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code validate cluster}. */
@Command(
    name = "cluster",
    description = {
      "Checks a cluster's Nodes and system Pods, and then tests its network, DNS and storage with temporary Pods.",
      "Exit codes: 0 all passed, 1 something failed, 3 something could not be tested."
    },
    footer = {
      "",
      "Examples:",
      "  clusterctl validate cluster demo",
      "  clusterctl validate cluster demo --load-balancer -o json"
    })
final class ValidateCluster implements Callable<Integer> {
  enum Format {
    JSON,
    YAML
  }

  private final Terminal terminal;

  @Mixin private Management management;
  @Mixin private ValidationOptions options;

  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the cluster.")
  private String name;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "json|yaml",
      description = "Prints the results as JSON or YAML.")
  private Format output;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Seconds.class,
      defaultValue = "5m",
      description = "How long to wait for each step. Default: 5m.")
  private int timeoutSeconds;

  ValidateCluster(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    ValidationRequest request = options.request(timeoutSeconds);
    ApiClient api = management.connect(terminal);
    String namespace = management.namespace(api);
    ClusterObjects cluster =
        ClusterObjects.fetch(api, namespace, name)
            .orElseThrow(() -> Management.noCluster(namespace, name));
    Validation validation =
        new Validation(api, cluster, request, output == null ? terminal.err()::println : _ -> {});
    return Interruptions.guard(
        () -> terminal.err().println("Interrupted. Cleaning up."), () -> print(validation.run()));
  }

  private int print(ValidationReport report) {
    if (output == null) {
      report.lines().forEach(terminal.out()::println);
    } else {
      JsonNode data = Mapper.json().valueToTree(report);
      terminal.data().println(output == Format.JSON ? data.toPrettyString() : Mapper.toYaml(data));
    }
    return ExitCodes.of(report.result());
  }
}
