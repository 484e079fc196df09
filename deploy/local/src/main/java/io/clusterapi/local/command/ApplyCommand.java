package io.clusterapi.local.command;

import io.clusterapi.local.cluster.Bundle;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "apply",
    description =
        "Creates or updates the objects in a file, substituting variables as clusterctl does.",
    mixinStandardHelpOptions = true)
final class ApplyCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;
  @Mixin private ManifestFile manifests;

  @Option(
      names = "--dry-run",
      description = "Validates the objects and shows the changes without storing them.")
  private boolean dryRun;

  @Override
  public Integer call() {
    Bundle bundle = manifests.read();
    if (dryRun) {
      bundle.tryOut(ManagementApi.connect(capi), capi.terminal()::line);
    } else {
      bundle.apply(ManagementApi.connect(capi), capi.terminal()::line);
    }
    return 0;
  }
}
