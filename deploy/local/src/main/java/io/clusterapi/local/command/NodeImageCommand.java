package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import picocli.CommandLine.Command;

/**
 * Lists {@code ./capi node-image} among the commands. The start script runs {@code
 * deploy/node-image/build} itself, which needs no Java.
 */
@Command(
    name = "node-image",
    description =
        "Builds node images for Docker or Podman from Debian and conda-forge packages, without"
            + " pulling an image.",
    mixinStandardHelpOptions = true)
final class NodeImageCommand implements Runnable {
  @Override
  public void run() {
    throw new Failure(
        "Node images are built by the script ./capi, not by this Java program.",
        "Run: ./capi node-image");
  }
}
