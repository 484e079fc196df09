package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.model.admission.warning.HeldEdits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options of every command that calls the management API. */
public class PlaneOptions {
  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description =
          "Kubeconfig of the management API. Default: $KUBECONFIG, ~/.kube/config, .local/admin.kubeconfig.")
  private Path kubeconfig;

  @Option(
      names = "--kubeconfig-context",
      paramLabel = "NAME",
      description = "Kubeconfig context to use. Default: the current context.")
  private String context;

  public ApiClient connect(Terminal terminal) {
    return ApiClient.of(
        read(terminal),
        warning -> {
          if (!HeldEdits.isKnownToClusterctl(warning)) {
            terminal.warn(warning);
          }
        });
  }

  public Kubeconfig read(Terminal terminal) {
    return Kubeconfig.read(files(terminal), Optional.ofNullable(context));
  }

  /** Takes this context instead of the one that the options select. */
  public void switchContext(String name) {
    context = name;
  }

  public List<Path> files(Terminal terminal) {
    return Kubeconfig.find(
        Optional.ofNullable(kubeconfig), terminal.environment(), terminal.workingDirectory());
  }

  /** These options, for another command. */
  public List<String> asArguments() {
    return Stream.concat(
            Stream.ofNullable(kubeconfig).map(file -> "--kubeconfig=" + file),
            Stream.ofNullable(context).map(name -> "--kubeconfig-context=" + name))
        .toList();
  }
}
