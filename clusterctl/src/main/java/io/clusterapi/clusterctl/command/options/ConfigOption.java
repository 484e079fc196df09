package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.foreign.ClusterctlConfig;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that names upstream's configuration file. */
public final class ConfigOption {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Configuration file in upstream's format, with providers, images and variables. Default: clusterctl.yaml in ~/.config/cluster-api or ~/.cluster-api.")
  private Path file;

  public ClusterctlConfig read(Terminal terminal) {
    return ClusterctlConfig.read(
        Optional.ofNullable(file), terminal.environment(), terminal.workingDirectory());
  }
}
