package io.clusterapi.docker.cloud;

import io.clusterapi.docker.engine.Engine;
import io.clusterapi.docker.planning.Params;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses the image of a container, and has the engine pull it if it is missing. */
final class Images {
  private static final String VERSION = "{version}";
  private static final Duration PULLING = Duration.ofSeconds(2);
  private static final Duration MISSING = Duration.ofSeconds(10);

  private final Engine engine;
  private final DockerSettings settings;

  /** A pull takes longer than a try, and all machines of a version wait for the same one. */
  private final Map<String, CompletableFuture<Void>> pulls = new ConcurrentHashMap<>();

  Images(Engine engine, DockerSettings settings) {
    this.engine = engine;
    this.settings = settings;
  }

  String of(Params.Container container) {
    if (!container.image().isEmpty()) {
      return container.image();
    }
    if (container.version().isEmpty() && settings.nodeImage().contains(VERSION)) {
      throw CloudException.of(
          Category.INVALID,
          Diagnosis.of(
                  "The Machine has no spec.version, so the provider cannot choose a node image")
              .fix("replace the Machine with one that has a version, or set")
              .naming("spec.backend.docker.customImage", true, ""));
    }
    // A tag cannot contain the plus sign of a version's build.
    return settings.nodeImage().replace(VERSION, container.version().replace('+', '_'));
  }

  String of(Params.LoadBalancer balancer) {
    String usual = withTag(settings.loadBalancerImage());
    if (balancer.imageRepository().isEmpty() && balancer.imageTag().isEmpty()) {
      return usual;
    }
    String named = withTag(usual.replaceFirst("@.*", ""));
    int colon = named.lastIndexOf(':');
    return (balancer.imageRepository().isEmpty()
            ? named.substring(0, colon)
            : balancer.imageRepository() + "/haproxy")
        + ":"
        + (balancer.imageTag().isEmpty() ? named.substring(colon + 1) : balancer.imageTag());
  }

  /** Succeeds if the engine has the image. Otherwise the failure says what the part waits for. */
  Uni<Void> require(String image) {
    return engine
        .hasImage(image)
        .flatMap(present ->
            present ? Uni.createFrom().voidItem() : Uni.createFrom().failure(pull(image)));
  }

  private OperationFailure pull(String image) {
    if (!settings.pull()) {
      return OperationFailure.throttled(
          "ImageMissing",
          "The container engine has no image %s, and capi.docker.pull is false: load or build the image"
              .formatted(image),
          MISSING);
    }
    CompletableFuture<Void> pull =
        pulls.computeIfAbsent(
            image, name -> engine.pullImage(withTag(name)).subscribeAsCompletionStage());
    if (pull.isCompletedExceptionally()) {
      pulls.remove(image, pull);
      return OperationFailure.throttled(
          "ImagePullFailed", pull.handle((_, failure) -> failure.getMessage()).join(), MISSING);
    }
    pull.thenRun(() -> pulls.remove(image, pull));
    return OperationFailure.throttled(
        "PullingImage", "The container engine is pulling image " + image, PULLING);
  }

  // Without a tag, the engine would pull every tag of the repository.
  private static String withTag(String image) {
    return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest";
  }
}
