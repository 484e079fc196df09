package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.validate.ValidationRequest;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that {@code validate cluster} and {@code qualify} share. */
public final class ValidationOptions {
  /** The results for this many Nodes fit into a Pod's termination message. */
  private static final int NODE_LIMIT = 40;

  @Option(
      names = "--test-image",
      paramLabel = "IMAGE",
      defaultValue = "docker.io/library/busybox:1.35.0",
      description =
          "BusyBox image for the test Pods, such as a mirrored copy in an air-gapped environment."
              + " Default: ${DEFAULT-VALUE}.")
  private String image;

  @Option(
      names = "--storage-class",
      paramLabel = "NAME",
      defaultValue = "",
      description = "StorageClass of the test volume. Default: the cluster's default class.")
  private String storageClass;

  @Option(
      names = "--skip-volume",
      description = "Skips the volume test. Use it for a cluster without a CSI driver.")
  private boolean skipVolume;

  @Option(
      names = "--load-balancer",
      description = "Also tests a Service of type LoadBalancer, which costs money.")
  private boolean loadBalancer;

  @Option(
      names = "--max-nodes",
      paramLabel = "N",
      defaultValue = "10",
      description = "How many Nodes run test Pods, from 2 to 40. Default: 10.")
  private int maxNodes;

  public ValidationRequest request(int timeoutSeconds) {
    if (maxNodes < 2 || maxNodes > NODE_LIMIT) {
      throw new Failure(
          "--max-nodes is " + maxNodes + ", which is outside the allowed range.",
          "Use 2 to " + NODE_LIMIT + ".");
    }
    if (timeoutSeconds < 1) {
      throw new Failure(
          "--timeout is " + timeoutSeconds + " seconds, which is too short.",
          "Use a duration such as 5m.");
    }
    if (!image.matches("\\S+")) {
      throw new Failure(
          "--test-image is \"" + image + "\", which is not a valid image name.",
          "Specify an image, such as registry.example.com/busybox:1.35.0.");
    }
    return new ValidationRequest(
        image,
        storageClass,
        !skipVolume,
        loadBalancer,
        maxNodes,
        Duration.ofSeconds(timeoutSeconds));
  }
}
