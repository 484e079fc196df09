package io.clusterapi.local.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Applied;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.InputText;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.template.Template;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.waiting.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The objects of a manifest file after its variables were replaced.
 *
 * @param objects in the file's order
 */
public record Bundle(List<ObjectNode> objects) {
  private static final int AT_ONCE = 4;
  private static final Set<String> HOLDS =
      Set.of("RolloutPolicy", "MaintenanceWindow", "WorkloadCheck");

  private static final String CLUSTER_GROUP = "cluster.x-k8s.io/";

  /**
   * Replaces the variables of a text and reads its objects.
   *
   * @throws io.clusterapi.clusterctl.template.TemplateError when variables are missing; all of them
   *     are named
   * @throws io.clusterapi.model.manifest.ManifestInvalid when the result cannot be read
   */
  public static Bundle read(String text, Function<String, Optional<String>> values) {
    List<ObjectNode> objects =
        Manifests.read(Template.fill(text, values), Limits.DEFAULT).stream()
            .map(ManifestObject::tree)
            .toList();
    if (objects.isEmpty()) {
      throw new Failure("The file has no objects.", "Specify a file with at least one manifest.");
    }
    return new Bundle(objects);
  }

  /** The text of a file, or of standard input when its name is {@code -}. */
  public static String text(String file) {
    return InputText.read("-f", Path.of(""), file, System.in);
  }

  /**
   * Applies the objects in order and stops at the first refusal, whose message says which objects
   * were applied.
   *
   * @param line receives the result of each in the form of {@code kubectl apply}
   */
  public void apply(ApiClient api, Consumer<String> line) {
    for (ObjectNode object : holdsFirst()) {
      line.accept(api.apply(object).line());
    }
  }

  /** A change would begin before a policy or a window further down in the file could hold it. */
  List<ObjectNode> holdsFirst() {
    if (objects.stream().noneMatch(object -> HOLDS.contains(object.path("kind").asText()))) {
      return objects;
    }
    return objects.stream()
        .sorted(
            Comparator.comparing(
                object -> object.path("kind").asText(),
                Comparator.comparing((String kind) -> !kind.equals("Namespace"))
                    .thenComparing(kind -> !HOLDS.contains(kind))))
        .toList();
  }

  /** Reports what {@link #apply} would do. The API checks every object without storing it. */
  public void tryOut(ApiClient api, Consumer<String> line) {
    for (ObjectNode object : objects) {
      line.accept(api.apply(object, true).line() + " (server dry run)");
    }
  }

  /**
   * Applies all objects at the same time, for a bundle that is known to be valid. They belong to
   * several services, each of which needs some tenths of a second for its first request.
   *
   * @param line receives the result of each, in order
   * @throws Failure of the first refused object; the others were applied
   */
  public void applyAtOnce(ApiClient api, Consumer<String> line) {
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<CompletableFuture<Applied>> all =
          objects.stream()
              .map(object -> CompletableFuture.supplyAsync(() -> api.apply(object), threads))
              .toList();
      for (CompletableFuture<Applied> one : all) {
        line.accept(one.join().line());
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    } finally {
      threads.shutdown();
    }
  }

  /**
   * Deletes Clusters first. Their deletion removes machines and infrastructure in the order that
   * the cloud allows. The other objects follow in reverse order.
   *
   * <p>Deleting everything at once would remove templates and credentials that the deletion of a
   * machine may still need.
   *
   * @param within how long to wait for the Clusters; zero to request the deletion without waiting
   * @param line receives the result of each
   */
  public void delete(ApiClient api, Duration within, Consumer<String> line) {
    List<ObjectNode> clusters = objects.stream().filter(Bundle::isCluster).toList();
    for (ObjectNode cluster : clusters) {
      delete(api, cluster, line);
    }
    if (!within.isZero()) {
      for (ObjectNode cluster : clusters) {
        awaitGone(api, cluster, within);
        line.accept(name(cluster) + " is gone");
      }
    }
    List<ObjectNode> others =
        new ArrayList<>(objects.stream().filter(object -> !isCluster(object)).toList());
    Collections.reverse(others);
    for (ObjectNode other : others) {
      delete(api, other, line);
    }
  }

  private static void delete(ApiClient api, ObjectNode object, Consumer<String> line) {
    boolean existed =
        api.delete(
            object.path("apiVersion").asText(),
            object.path("kind").asText(),
            namespace(api, object),
            object.at("/metadata/name").asText());
    line.accept(name(object) + (existed ? " deleted" : " not found"));
  }

  private static void awaitGone(ApiClient api, ObjectNode object, Duration within) {
    String apiVersion = object.path("apiVersion").asText();
    String kind = object.path("kind").asText();
    String namespace = namespace(api, object);
    String name = object.at("/metadata/name").asText();
    CountDownLatch gone = new CountDownLatch(1);
    try (Watch _ =
        api.watch(
            apiVersion,
            kind,
            namespace,
            "",
            () -> {
              if (api.get(apiVersion, kind, namespace, name).isEmpty()) {
                gone.countDown();
              }
            },
            event -> {
              boolean same = event.object().at("/metadata/name").asText().equals(name);
              if (same && event.type().equals("DELETED")) {
                gone.countDown();
              }
            })) {
      if (!gone.await(within.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new Failure(
            "%s still exists after %d s.".formatted(name(object), within.toSeconds()),
            api.get(apiVersion, kind, namespace, name)
                .filter(_ -> kind.equals("Cluster"))
                .map(cluster -> Waits.find(cluster, new ApiWaitSource(api), Instant.now()))
                .map(wait -> String.join("\n", WaitText.of(wait)))
                .orElse(
                    "See what the deletion is waiting for: kubectl describe %s -n %s %s"
                        .formatted(kind.toLowerCase(Locale.ROOT), namespace, name)));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("Waiting for the deletion was interrupted.", "");
    }
  }

  /** Whether it is a Cluster of Cluster API. */
  static boolean isCluster(ObjectNode object) {
    return object.path("kind").asText().equals("Cluster")
        && object.path("apiVersion").asText().startsWith(CLUSTER_GROUP);
  }

  private static String namespace(ApiClient api, ObjectNode object) {
    return object.at("/metadata/namespace").asText(api.namespace());
  }

  private static String name(ObjectNode object) {
    return "%s/%s".formatted(object.path("kind").asText(), object.at("/metadata/name").asText());
  }
}
