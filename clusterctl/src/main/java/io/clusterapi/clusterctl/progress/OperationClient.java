package io.clusterapi.clusterctl.progress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lists, orders and follows the snapshots, restores and rotations of a cluster.
 *
 * @param cluster empty to list those of all clusters
 */
public record OperationClient(ApiClient api, String namespace, String cluster) {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  public Optional<ObjectNode> findCluster() {
    return api.get(Kinds.of(Cluster.class).apiVersion(), "Cluster", namespace, cluster);
  }

  /** The cluster's objects of a kind; for a shared kind, those of the namespace. */
  public List<ObjectNode> list(String kind) {
    String selector =
        cluster.isEmpty() || OperationKinds.isShared(kind) ? "" : ClusterObjects.selector(cluster);
    return api.list(OperationObjects.API_VERSION, kind, namespace, selector).items();
  }

  /** A name for a new object. */
  public String nameAt(Instant now) {
    return cluster + "-" + STAMP.format(now);
  }

  /**
   * @param spec without the cluster's name
   */
  public void create(String kind, String name, ObjectNode spec) {
    create(kind, name, spec, Map.of());
  }

  public void create(String kind, String name, ObjectNode spec, Map<String, String> annotations) {
    ObjectNode object =
        spec.objectNode().put("apiVersion", OperationObjects.API_VERSION).put("kind", kind);
    object.putObject("metadata").put("namespace", namespace).put("name", name);
    object.putObject("spec").put("clusterName", cluster).setAll(spec);
    annotate(object, annotations);
    if (!api.create(object)) {
      throw new Failure(
          "%s %s/%s already exists.".formatted(kind, namespace, name), "Nothing was created.");
    }
  }

  /** Sets fields of an object's spec, and annotations. */
  public void edit(String kind, String name, ObjectNode fields, Map<String, String> annotations) {
    ObjectNode patch = fields.objectNode().set("spec", fields);
    annotate(patch, annotations);
    if (api.patch(OperationObjects.API_VERSION, kind, namespace, name, patch).isEmpty()) {
      throw new Failure("%s %s/%s was deleted.".formatted(kind, namespace, name), "");
    }
  }

  private static void annotate(ObjectNode object, Map<String, String> annotations) {
    annotations.forEach((key, value) -> object.withObject("/metadata/annotations").put(key, value));
  }

  /**
   * Returns an object once it is ready.
   *
   * @param steps receives each new state
   * @throws Failure when it stalls, is deleted, or stays in one state beyond the patience
   */
  public ObjectNode await(String kind, String name, Duration patience, Consumer<String> steps) {
    return await(kind, name, patience, steps, OperationClient::isUnderWay);
  }

  /**
   * Returns when a restore waits for its version in the specs, or has passed its checks.
   *
   * @throws Failure when the answer is a refusal
   */
  public void awaitChecks(String restore, Duration patience) {
    await(
        "EtcdRestore",
        restore,
        patience,
        _ -> {},
        object ->
            !object.has("status")
                || (object.at("/status/phase").asText().equals("Checking")
                    && ConditionCause.find(
                            StatusConditions.find(object, "Reconciling"),
                            ConditionCause.Code.VersionPending)
                        .isEmpty()));
  }

  private ObjectNode await(
      String kind,
      String name,
      Duration patience,
      Consumer<String> steps,
      Predicate<ObjectNode> pending) {
    AtomicReference<Optional<ObjectNode>> seen = new AtomicReference<>();
    new ClusterFollower(api, namespace, cluster, patience)
        .until(
            _ -> {
              seen.set(api.get(OperationObjects.API_VERSION, kind, namespace, name));
              return seen.get().filter(pending).map(OperationClient::describeStep);
            },
            steps,
            wait -> addsTo(kind, name, wait));
    String title = kind + " " + namespace + "/" + name;
    ObjectNode object = seen.get().orElseThrow(() -> new Failure(title + " was deleted.", ""));
    if (OperationObjects.progress(object).isStalled()) {
      throw new Failure(
          title + " has not succeeded. " + OperationObjects.describe(object),
          "See: kubectl describe %s %s -n %s".formatted(kind, name, namespace));
    }
    return object;
  }

  /** The steps tell how an object goes on. No hold of a change stops a snapshot. */
  private static boolean addsTo(String kind, String name, Wait wait) {
    if (wait.need() == Need.Time) {
      return !kind.equals("EtcdSnapshot") && !wait.object().equals(kind + "/" + name);
    }
    return wait.need() != Need.Release
        || wait.cause() == Cause.Paused
        || wait.cause() == Cause.HeldAfterRestore
        || wait.cause() == Cause.ManagedElsewhere
        || (!kind.equals("EtcdSnapshot") && wait.cause() != Cause.RotationAtRest);
  }

  /** An object that is under way and ready still has the message of its earlier spec. */
  private static String describeStep(ObjectNode object) {
    return OperationObjects.progress(object).isReady()
        ? "Waiting for the controller"
        : OperationObjects.describe(object);
  }

  /** A stalled restore that has not ended goes on when its cause is gone. */
  private static boolean isUnderWay(ObjectNode object) {
    return OperationObjects.isRunningRestore(object)
        || object.at("/status/observedGeneration").asLong()
            < object.at("/metadata/generation").asLong()
        || OperationObjects.progress(object).state().equals(Progress.RECONCILING);
  }
}
