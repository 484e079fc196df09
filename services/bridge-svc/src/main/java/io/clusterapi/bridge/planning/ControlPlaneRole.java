package io.clusterapi.bridge.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * The contract of a Cluster's {@code controlPlaneRef}. The provider creates its Machines through
 * the host's API, and writes the kubeconfig and the authorities into the host.
 */
public final class ControlPlaneRole implements Role {
  @Override
  public List<Topic> topics() {
    return List.of(Topics.CONTROLPLANE_OBSERVED, Topics.CONTROLPLANE_DESIRED);
  }

  @Override
  public List<Claim> claims(ClusterDesired cluster, ClusterSnapshot snapshot) {
    return Claims.ofCluster(
        cluster,
        snapshot,
        cluster.getControlPlaneRef(),
        DeletionStage.CONTROL_PLANE,
        ClusterObserved::getControlPlaneInitialized);
  }

  @Override
  public List<SpecificRecord> report(
      Claim claim, HostObject object, Meta meta, List<Condition> conditions) {
    ReplicaCounts counts = readCounts(object);
    String oldest = object.text("/status/versions/0/version");
    return List.of(
        ControlPlaneObserved.newBuilder()
            .setMeta(meta)
            .setInitialized(isInitialized(object))
            // Before the initialization too: a provider may wait for the Node of its first Machine.
            .setKubeconfigSecret(object.uid().isEmpty() ? "" : meta.getCluster() + "-kubeconfig")
            .setCounts(counts)
            .setVersion(oldest.isEmpty() ? object.text("/status/version") : oldest)
            .setControlPlaneEndpoint(object.endpoint())
            .setConditions(withUpToDate(conditions, counts))
            .build(),
        ControlPlaneDesired.newBuilder()
            .setMeta(meta)
            .setReplicas(counts.getDesired())
            .setVersion(object.text("/spec/version"))
            .build());
  }

  /** The Machines of a provider of contract v1beta1 have no condition for this. */
  private static List<Condition> withUpToDate(List<Condition> conditions, ReplicaCounts counts) {
    String type = "MachinesUpToDate";
    if (conditions.stream().anyMatch(condition -> condition.getType().equals(type))) {
      return conditions;
    }
    String message =
        "%d of %d replicas are up to date".formatted(counts.getUpToDate(), counts.getReplicas());
    Condition derived =
        counts.getUpToDate() >= counts.getReplicas()
            ? new Condition(type, ConditionStatus.TRUE, "UpToDate", "", Instant.EPOCH, 0L)
            : new Condition(type, ConditionStatus.FALSE, "NotUpToDate", message, Instant.EPOCH, 0L);
    return Stream.concat(conditions.stream(), Stream.of(derived)).toList();
  }

  private static boolean isInitialized(HostObject object) {
    return object
        .tree()
        .at(
            object.contract() == Contract.V1BETA1
                ? "/status/initialized"
                : "/status/initialization/controlPlaneInitialized")
        .asBoolean();
  }

  /** Contract v1beta1 knows no available replicas, and may have the newer counts below a field. */
  private static ReplicaCounts readCounts(HostObject object) {
    JsonNode status = object.tree().path("status");
    return ReplicaCounts.newBuilder()
        .setDesired(readCount(object.tree(), "/spec/replicas"))
        .setReplicas(readCount(status, "/replicas"))
        .setReady(readCount(status, "/v1beta2/readyReplicas", "/readyReplicas"))
        .setAvailable(
            object.contract() == Contract.V1BETA1
                ? readCount(status, "/v1beta2/availableReplicas", "/readyReplicas")
                : readCount(status, "/availableReplicas"))
        .setUpToDate(
            readCount(status, "/upToDateReplicas", "/v1beta2/upToDateReplicas", "/updatedReplicas"))
        .build();
  }

  /** The first of the fields that has a number. */
  private static int readCount(JsonNode holder, String... pointers) {
    return Stream.of(pointers)
        .map(holder::at)
        .filter(JsonNode::isInt)
        .findFirst()
        .map(count -> Math.max(0, count.intValue()))
        .orElse(0);
  }
}
