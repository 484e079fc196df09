package io.clusterapi.clusterctl.progress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.ClusterWatch;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.tree.Ages;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.waiting.WaitNews;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Follows one cluster until it reaches a state. It outlasts outages of the management API, which
 * are normal when that API runs on the machines that are being replaced.
 *
 * @param patience how long the cluster may make no progress
 */
public record ClusterFollower(ApiClient api, String namespace, String name, Duration patience) {
  // No watch reports the end of an outage, or changes inside the workload cluster.
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

  /**
   * Returns the cluster's objects once nothing is pending.
   *
   * @param pending describes the remaining work, or is empty; it may write, and runs again after a
   *     conflict
   * @param progress receives each new answer of {@code pending}, and the lines of what the cluster
   *     waits for
   * @throws Failure when the cluster is gone, the API refuses, or the patience ends
   */
  public ClusterObjects until(
      Function<ClusterObjects, Optional<String>> pending, Consumer<String> progress) {
    return until(pending, progress, _ -> true);
  }

  /**
   * @param worthTelling selects the waits for {@code progress}. A timeout tells any.
   */
  ClusterObjects until(
      Function<ClusterObjects, Optional<String>> pending,
      Consumer<String> progress,
      Predicate<Wait> worthTelling) {
    // A state that comes back is no progress: a failing machine may be replaced for ever.
    Set<String> seen = new HashSet<>();
    WaitNews news = new WaitNews(InstantSource.system());
    String last = "";
    long progressed = System.nanoTime();
    try (ClusterWatch watch = ClusterWatch.start(api, namespace, ClusterObjects.selector(name))) {
      while (true) {
        String state;
        Optional<Wait> wait = Optional.empty();
        try {
          Optional<ClusterObjects> objects = ClusterObjects.fetch(api, namespace, name, watch);
          if (objects.isEmpty()) {
            break;
          }
          Optional<String> missing = pending.apply(objects.get());
          if (missing.isEmpty()) {
            return objects.get();
          }
          state = missing.get();
          wait = Optional.of(objects.get().findWait(api, Instant.now()));
        } catch (Failure failure) {
          if (!mayPass(failure)) {
            throw failure;
          }
          state = failure.getMessage();
        }
        if (!state.equals(last)) {
          progress.accept(state);
          last = state;
        }
        wait.filter(worthTelling).map(news::take).orElse(List.of()).forEach(progress);
        if (seen.add(state)) {
          progressed = System.nanoTime();
        } else if (System.nanoTime() - progressed > patience.toNanos()) {
          throw giveUp(state, wait);
        }
        watch.await(LOOK_AGAIN);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Interrupted.", "");
    }
    throw new Failure("Cluster %s/%s is gone.".formatted(namespace, name), "");
  }

  private Failure giveUp(String state, Optional<Wait> wait) {
    String what =
        "Cluster %s/%s has made no progress for %s:\n  %s"
            .formatted(namespace, name, Ages.of(patience), state);
    return new Failure(
        what,
        wait.filter(found -> found.need() != Need.Nothing)
            .map(found -> String.join("\n", WaitText.of(found)))
            .orElse(
                "To see why, run: clusterctl describe cluster %s -n %s"
                    .formatted(name, namespace)));
  }

  /** Makes a change to the cluster as it is now, and repeats it after a conflict or an outage. */
  public void change(Consumer<ClusterObjects> change) {
    until(
        objects -> {
          change.accept(objects);
          return Optional.empty();
        },
        _ -> {});
  }

  /** Merges fields into an object's spec, unless the object has changed since it was read. */
  public void patchSpec(ObjectNode read, ObjectNode spec) {
    patch(read, read.objectNode().set("spec", spec));
  }

  /** Merges fields into an object, unless the object has changed since it was read. */
  public void patch(ObjectNode read, ObjectNode patch) {
    patch
        .withObjectProperty("metadata")
        .set("resourceVersion", read.at("/metadata/resourceVersion"));
    api.patch(
        read.path("apiVersion").asText(),
        read.path("kind").asText(),
        namespace,
        read.at("/metadata/name").asText(),
        patch);
  }

  static boolean mayPass(Failure failure) {
    return !(failure instanceof ApiFailure refusal)
        || refusal.code() >= 500
        || refusal.code() == 409
        || refusal.code() == 429;
  }
}
