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
      description = "File with the manifests; - reads standard input.")
  private String file;

  @Option(
      names = "--env",
      paramLabel = "FILE",
      description =
          "File with KEY=VALUE lines for the manifests' variables. Environment variables override the file.")
  private Path values;

  Bundle read() {
    return Bundle.read(
        Bundle.text(file), Values.from(List.of(System.getenv(), Values.ofFile(values))));
  }
}
