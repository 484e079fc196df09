package io.clusterapi.workload.drain;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.drain.DrainRules.Behavior;
import io.fabric8.kubernetes.api.model.AttachedVolume;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the volumes that are still attached to a Node. */
public final class NodeVolumes {
  private final ApiConnection connection;

  public NodeVolumes(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Volumes to wait for before the Node's host is deleted: all that VolumeAttachments or the Node
   * itself report, but for those of Pods that a drain leaves on the Node.
   *
   * @return names of PersistentVolumes, or as the Node reports them if there are only those; sorted
   */
  public List<String> attachedTo(String nodeName, DrainRules rules, Instant now) {
    Set<String> attached = new TreeSet<>(attachments(nodeName));
    Set<String> reported = new TreeSet<>(reported(nodeName));
    if (attached.isEmpty() && reported.isEmpty()) {
      return List.of();
    }
    for (String volume : ofRemainingPods(nodeName, rules, now)) {
      attached.remove(volume);
      if (!reported.isEmpty()) {
        reported.remove(reportedName(volume));
      }
    }
    return List.copyOf(attached.isEmpty() ? reported : attached);
  }

  private List<String> attachments(String nodeName) {
    return connection
        .call(
            "list volume attachments",
            () -> connection.client().storage().v1().volumeAttachments().list().getItems())
        .stream()
        .filter(one -> nodeName.equals(one.getSpec().getNodeName()))
        .filter(NodeVolumes::isAttached)
        .map(one -> one.getSpec().getSource().getPersistentVolumeName())
        .filter(Objects::nonNull)
        .toList();
  }

  private static boolean isAttached(VolumeAttachment attachment) {
    return attachment.getStatus() != null
        && Boolean.TRUE.equals(attachment.getStatus().getAttached());
  }

  private List<String> reported(String nodeName) {
    Node node =
        connection.call(
            "get node " + nodeName, () -> connection.client().nodes().withName(nodeName).get());
    return node == null || node.getStatus() == null
        ? List.of()
        : node.getStatus().getVolumesAttached().stream().map(AttachedVolume::getName).toList();
  }

  /** As a Node reports a volume of a CSI driver; empty for other volumes. */
  private String reportedName(String volumeName) {
    PersistentVolume volume =
        connection.call(
            "get persistentvolume " + volumeName,
            () -> connection.client().persistentVolumes().withName(volumeName).get());
    return volume == null || volume.getSpec().getCsi() == null
        ? ""
        : "kubernetes.io/csi/"
            + volume.getSpec().getCsi().getDriver()
            + "^"
            + volume.getSpec().getCsi().getVolumeHandle();
  }

  private Set<String> ofRemainingPods(String nodeName, DrainRules rules, Instant now) {
    Set<String> volumes = new HashSet<>();
    new Drain(connection)
        .podsOn(nodeName, rules, false, now).stream()
            .filter(placed -> placed.rule().behavior() == Behavior.SKIP)
            .flatMap(placed -> volumesOf(placed.pod()))
            .forEach(volumes::add);
    return volumes;
  }

  private Stream<String> volumesOf(Pod pod) {
    String namespace = pod.getMetadata().getNamespace();
    return pod.getSpec().getVolumes().stream()
        .map(volume -> claim(pod, volume))
        .filter(Objects::nonNull)
        .map(name -> claim(namespace, name))
        .filter(Objects::nonNull)
        .map(claim -> claim.getSpec().getVolumeName())
        .filter(Objects::nonNull);
  }

  private PersistentVolumeClaim claim(String namespace, String name) {
    return connection.call(
        "get persistentvolumeclaim " + namespace + "/" + name,
        () ->
            connection
                .client()
                .persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(name)
                .get());
  }

  private static String claim(Pod pod, Volume volume) {
    if (volume.getEphemeral() != null) {
      return pod.getMetadata().getName() + "-" + volume.getName();
    }
    return volume.getPersistentVolumeClaim() == null
        ? null
        : volume.getPersistentVolumeClaim().getClaimName();
  }
}
