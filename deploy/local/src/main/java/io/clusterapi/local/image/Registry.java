package io.clusterapi.local.image;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

/**
 * Runs Jib, with its cache in a folder of ours.
 *
 * @param cache the folder
 */
record Registry(Path cache) {
  void run(JibContainerBuilder image, Containerizer target) {
    try {
      image.containerize(
          target
              .setToolName("capi")
              .setBaseImageLayersCache(cache)
              .setApplicationLayersCache(cache));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("The image build was interrupted.", "");
    } catch (RegistryException
        | IOException
        | CacheDirectoryCreationException
        | ExecutionException e) {
      Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
      throw new Failure(
          "An image could not be read or written: %s.".formatted(cause.getMessage()),
          "If you cannot reach a registry, set --base to a file written by docker save.");
    }
  }
}
