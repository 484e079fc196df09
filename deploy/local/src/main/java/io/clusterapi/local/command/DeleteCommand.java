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
        "Deletes the objects of a file: Clusters first, with their infrastructure, then the rest.",
    mixinStandardHelpOptions = true)
final class DeleteCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;
  @Mixin private ManifestFile manifests;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "600",
      description = "How long to wait for the Clusters; 0 to ask for the deletion and not wait.")
  private int timeout;

  @Override
  public Integer call() {
    Bundle bundle = manifests.read();
    bundle.delete(ManagementApi.connect(capi), Duration.ofSeconds(timeout), capi.terminal()::line);
    return 0;
  }
}
