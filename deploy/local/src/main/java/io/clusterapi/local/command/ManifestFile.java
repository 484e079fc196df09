package io.clusterapi.local.command;

import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Values;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that name a file of manifests and the values of its variables. */
final class ManifestFile {
  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE",
      description = "The manifests; - for standard input.")
  private String file;

  @Option(
      names = "--env",
      paramLabel = "FILE",
      description = "KEY=VALUE lines for the variables; the environment wins.")
  private Path values;

  Bundle read() {
    return Bundle.read(
        Bundle.text(file), Values.from(List.of(System.getenv(), Values.ofFile(values))));
  }
}
