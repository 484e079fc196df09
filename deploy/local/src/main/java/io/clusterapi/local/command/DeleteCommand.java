package io.clusterapi.local.command;

import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.local.cluster.Bundle;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "delete",
    description =
        "Deletes the objects that a file defines. The Clusters and their infrastructure are deleted first.",
    mixinStandardHelpOptions = true)
final class DeleteCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;
  @Mixin private ManifestFile manifests;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "600",
      description =
          "How long to wait until the Clusters are deleted. 0 requests the deletion without waiting.")
  private int timeout;

  @Override
  public Integer call() {
    Bundle bundle = manifests.read();
    bundle.delete(ManagementApi.connect(capi), Duration.ofSeconds(timeout), capi.terminal()::line);
    return 0;
  }
}
