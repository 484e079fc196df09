package io.clusterapi.gateway.reference;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.UserReview;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.gateway.api.WriteReview.Change;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.Machine;
import io.fabric8.kubernetes.api.model.Secret;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Lets a user order only what the user could do or read without the order. The services carry out
 * the objects of {@code operations.clusterapi.io} with their own rights. They also act on the
 * status and on some metadata, so a change of these needs the same rights as a change of the spec.
 */
public final class OperationRights implements UserReview {
  private static final String PAUSED = "cluster.x-k8s.io/paused";

  /** The powers that an object of each kind lends to its writer. */
  private static final Map<String, List<Power>> POWERS =
      Map.of(
          "SnapshotStore",
          List.of(Power.READ_ALL_KEYS),
          "EtcdSnapshotSchedule",
          List.of(Power.READ_ALL_KEYS),
          "EtcdSnapshot",
          List.of(Power.READ_KEYS),
          "EtcdRestore",
          List.of(Power.DESTROY_CONTROL_PLANE, Power.READ_KEYS),
          "CredentialRotation",
          List.of(Power.REPLACE_KEYS),
          "DeletionRequest",
          List.of(Power.DELETE_CLUSTER),
          "RolloutPolicy",
          List.of(Power.HOLD_CLUSTERS),
          "MaintenanceWindow",
          List.of(Power.HOLD_CLUSTERS),
          "WorkloadCheck",
          List.of(Power.HOLD_CLUSTERS, Power.READ_WORKLOADS),
          "UpgradeCheck",
          List.of(Power.PREPARE_UPGRADE));

  private enum Power {
    READ_ALL_KEYS(
        "this object controls where the certificates and credentials of all Clusters in the"
            + " namespace are stored"),
    READ_KEYS(
        "an etcd snapshot contains the certificates and credentials of the Cluster named in spec.clusterName"),
    DESTROY_CONTROL_PLANE(
        "this object requests the destruction of the control plane of the Cluster named in spec.clusterName"),
    REPLACE_KEYS(
        "this object requests the replacement of the certificates, credentials and Machines of"
            + " the Cluster named in spec.clusterName"),
    DELETE_CLUSTER("this object requests the deletion of the Cluster named in spec.clusterName"),
    HOLD_CLUSTERS("this object controls when the Clusters in its namespace roll out changes"),
    READ_WORKLOADS(
        "this object reads resources from the workload clusters in its namespace by using their"
            + " kubeconfig Secrets"),
    PREPARE_UPGRADE(
        "this object requests upgrade pre-flight checks on the Cluster named in spec.clusterName");

    private final String why;

    Power(String why) {
      this.why = why;
    }

    /**
     * @param cluster empty for any Cluster of the namespace
     */
    List<Right> rights(String namespace, String cluster) {
      return switch (this) {
        case READ_ALL_KEYS, READ_WORKLOADS -> List.of(Source.secret(namespace, "").rightToRead());
        case READ_KEYS ->
            cluster.isEmpty()
                ? READ_ALL_KEYS.rights(namespace, cluster)
                : Stream.of("-ca", "-etcd", "-proxy", "-sa")
                    .map(suffix -> Source.secret(namespace, cluster + suffix).rightToRead())
                    .toList();
        case REPLACE_KEYS ->
            Stream.concat(
                    READ_KEYS.rights(namespace, cluster).stream()
                        .map(read -> to("update", Kinds.of(Secret.class), namespace, read.name())),
                    Stream.of(to("patch", Kinds.of(Cluster.class), namespace, cluster)))
                .toList();
        case DESTROY_CONTROL_PLANE ->
            List.of(
                to("delete", Kinds.of(KubeadmControlPlane.class), namespace, ""),
                to("delete", Kinds.of(Machine.class), namespace, ""));
        case DELETE_CLUSTER -> List.of(to("delete", Kinds.of(Cluster.class), namespace, cluster));
        case HOLD_CLUSTERS -> List.of(to("patch", Kinds.of(Cluster.class), namespace, ""));
        case PREPARE_UPGRADE -> List.of(to("patch", Kinds.of(Cluster.class), namespace, cluster));
      };
    }

    private static Right to(String verb, Kind kind, String namespace, String name) {
      return new Right(
          verb, kind.group(), kind.storageVersion(), kind.plural(), "", namespace, name);
    }
  }

  private final BiFunction<User, Right, Future<Boolean>> allows;

  public OperationRights(Authorization authorization) {
    this(authorization::allows);
  }

  OperationRights(BiFunction<User, Right, Future<Boolean>> allows) {
    this.allows = allows;
  }

  /** A user who has the powers over every Cluster of the namespace needs no review. */
  @Override
  public Future<Optional<WriteReview>> find(ApiCall write) {
    if (!write.storesWholeObject() || !POWERS.containsKey(write.kind().kind())) {
      return Future.succeededFuture(Optional.empty());
    }
    return findRefusal(write, "").map(refusal -> refusal.map(_ -> new Review()));
  }

  /** Names the first right that the writer lacks. */
  private Future<Optional<String>> findRefusal(ApiCall write, String cluster) {
    List<Future<Optional<String>>> answers = new ArrayList<>();
    for (Power power : POWERS.get(write.kind().kind())) {
      for (Right right : power.rights(write.namespace(), cluster)) {
        answers.add(
            allows
                .apply(write.user(), right)
                .map(allowed ->
                    allowed ? Optional.empty() : Optional.of(explain(power, right, write.user()))));
      }
    }
    return Future.all(answers)
        .map(_ -> answers.stream().flatMap(answer -> answer.result().stream()).findFirst());
  }

  private static String explain(Power power, Right right, User user) {
    return "%s, but %s; the user needs that permission for %s"
        .formatted(
            power.why,
            right.refusal(user),
            right.name().isEmpty() ? "all objects of that kind" : right.name());
  }

  /** Whether a write changes nothing that the services act on. */
  static boolean givesNoOrder(WriteReview.Change change) {
    return keepsSpecAndStatus(change) && findOrderInMetadata(change).isEmpty();
  }

  private static boolean keepsSpecAndStatus(WriteReview.Change change) {
    return change.oldObject() != null
        && Stream.of("spec", "status")
            .allMatch(part -> change.object().path(part).equals(change.oldObject().path(part)));
  }

  /** The first label, annotation or finalizer that an update changes and the services act on. */
  private static Optional<String> findOrderInMetadata(WriteReview.Change change) {
    Map<String, JsonNode> before = readOrders(change.oldObject());
    Map<String, JsonNode> after = readOrders(change.object());
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(field -> !Objects.equals(before.get(field), after.get(field)))
        .findFirst();
  }

  private static Map<String, JsonNode> readOrders(JsonNode object) {
    Map<String, JsonNode> orders = new TreeMap<>();
    BiConsumer<String, Map.Entry<String, JsonNode>> add =
        (part, entry) -> {
          if (isActedOn(entry.getKey(), object)) {
            orders.put("metadata.%s[%s]".formatted(part, entry.getKey()), entry.getValue());
          }
        };
    for (String part : List.of("labels", "annotations")) {
      object.path("metadata").path(part).properties().forEach(entry -> add.accept(part, entry));
    }
    object
        .at("/metadata/finalizers")
        .forEach(name -> add.accept("finalizers", Map.entry(name.asText(), name)));
    return orders;
  }

  /** Admission sets the cluster's label from spec.clusterName. It hides a shared object. */
  private static boolean isActedOn(String key, JsonNode object) {
    return ("." + key).contains("." + Groups.OPERATIONS + "/")
        || key.equals(PAUSED)
        || (key.equals(Groups.CLUSTER_NAME_LABEL) && !object.path("spec").has("clusterName"));
  }

  /**
   * The Cluster that an order concerns. A lost Cluster's keys come from the store, and no right on
   * its successor covers them. So its recovery needs the rights for any Cluster of the namespace.
   */
  private static String findReach(JsonNode spec) {
    return spec.hasNonNull("originalClusterUID") ? "" : spec.path("clusterName").asText();
  }

  private final class Review implements WriteReview {
    @Override
    public boolean appliesTo(ApiCall write) {
      return true;
    }

    @Override
    public Future<Void> validate(Change change) {
      if (givesNoOrder(change)) {
        return Future.succeededFuture();
      }
      String cause =
          keepsSpecAndStatus(change)
              ? "changing "
                  + findOrderInMetadata(change).orElseThrow()
                  + " needs the same permissions as the spec: "
              : "";
      return findRefusal(change.call(), findReach(change.object().path("spec")))
          .compose(refusal ->
              refusal.isEmpty()
                  ? Future.succeededFuture()
                  : Future.failedFuture(change.forbid(cause + refusal.get())));
    }
  }
}
