package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Uninstaller;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "uninstall",
    description = "Stops and removes the installation. Data and settings are kept.",
    footer = "Real clusters keep running, but nothing manages them.",
    mixinStandardHelpOptions = true)
final class UninstallCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Option(
      names = "--purge",
      description = "Also deletes /var/lib/capi, /var/backups/capi and /etc/capi.")
  private boolean purge;

  @Option(
      names = "--force",
      description =
          "With --purge, deletes the data even if real clusters may still exist."
              + " Their certificates and credentials are lost.")
  private boolean force;

  @Override
  public Integer call() {
    if (force && !purge) {
      throw new Failure("--force only applies to --purge.", "Remove it, or add --purge.");
    }
    Installation installation = capi.server();
    installation.requireRoot();
    Uninstaller uninstaller = new Uninstaller(installation);
    if (!uninstaller.findsAnything()) {
      capi.terminal().line("Nothing is installed.");
      return 0;
    }
    String data = uninstaller.data().stream().map(Path::toString).collect(Collectors.joining(", "));
    try (StackRecords.Lock _ = installation.lock()) {
      if (purge && !force) {
        requireNoRealClusters(installation);
      }
      uninstaller.remove(purge);
    }
    capi.terminal().line("The services and their programs are removed.");
    capi.terminal()
        .line(
            purge
                ? "Deleted: " + data
                : "These directories are kept for a later capi install: " + data);
    return 0;
  }

  private static void requireNoRealClusters(Installation installation) {
    List<String> clusters;
    try {
      Options options = installation.options();
      clusters =
          options.isOnlySimulated()
              ? List.of()
              : ApiClient.of(options.state().adminKubeconfig())
                  .names("cluster.x-k8s.io/v1beta2", "Cluster", "");
    } catch (Failure unknown) {
      throw new Failure(
          "Cannot tell whether the installation has real clusters: " + unknown.getMessage(),
          "Start the installation with capi install, or add --force. Nothing was changed.");
    }
    if (!clusters.isEmpty()) {
      throw new Failure(
          "A purge would lose the credentials of these clusters, and leave their cloud resources running: %s."
              .formatted(Text.some(clusters)),
          "Delete the clusters or move them to another management plane first, or add --force to"
              + " purge anyway. Nothing was changed.");
    }
  }
}
