package io.clusterapi.clusterctl.command.cluster;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.command.stack.Version;
import io.clusterapi.clusterctl.support.Scope;
import io.clusterapi.clusterctl.support.SupportBundle;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code support-bundle}. */
@Command(
    name = "support-bundle",
    description =
        "Creates an archive for troubleshooting a cluster or the management plane."
            + " The archive contains only data that you have permission to read, and no secrets.",
    footer = {
      "",
      "Examples:",
      "  clusterctl support-bundle demo",
      "  clusterctl support-bundle -n team-a",
      "  clusterctl support-bundle -o plane.zip"
    })
public final class GatherBundle implements Runnable {
  private final Terminal terminal;

  @Mixin private PlaneOptions plane;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CLUSTER",
      defaultValue = "",
      description = "Name of the cluster. Default: all clusters.")
  private String cluster;

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Namespace to include. Default: the namespace of the current context; without CLUSTER,"
              + " all namespaces if you have permission to read them.")
  private String namespace;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "The ZIP file to create. Default: support-NAME-TIME.zip.")
  private Path output;

  @Option(
      names = "--max-clusters",
      paramLabel = "NUMBER",
      defaultValue = "20",
      description =
          "Number of clusters to include in detail if you omit CLUSTER."
              + " Unhealthy clusters are included first. Default: 20.")
  private int mostClusters;

  GatherBundle(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    if (mostClusters < 0) {
      throw new Failure(
          "--max-clusters is " + mostClusters + ", but must not be negative.", "Use 0 or more.");
    }
    // The summary names what the API would warn of.
    ApiClient api = ApiClient.of(plane.read(terminal), _ -> {});
    Scope scope =
        cluster.isEmpty() && namespace.isEmpty()
            ? SupportBundle.findWidestScope(api)
            : new Scope(namespace.isEmpty() ? api.namespace() : namespace, cluster);
    Instant now = terminal.clock().instant();
    Path file =
        terminal
            .workingDirectory()
            .resolve(output == null ? Path.of(scope.bundleName(now) + ".zip") : output);
    new SupportBundle(api, scope, mostClusters, now)
        .write(file, Version.read(), () -> Management.noCluster(scope.namespace(), cluster))
        .forEach(terminal.out()::println);
    terminal.out().println();
    terminal
        .out()
        .println(
            "Wrote " + file + ". Read it before you share it: it contains names and addresses.");
  }
}
