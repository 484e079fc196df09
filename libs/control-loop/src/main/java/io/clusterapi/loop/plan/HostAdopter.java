package io.clusterapi.loop.plan;

import io.clusterapi.events.Reference;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.YoungerHost;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** A service's part in the adoption of hosts that are younger than a backup (ADR 0061). */
public interface HostAdopter {

  /** Adds this service's findings and refusals. It may block, and changes nothing. */
  HostAdoption examine(HostAdoption adoption, ClusterSnapshot snapshot);

  /** The writes for an adoption that all services have examined. Pure, and may be repeated. */
  List<Write> plan(HostAdoption adoption, ClusterSnapshot snapshot);

  /**
   * Adds or replaces an own object, which has its UID.
   *
   * @param memory null keeps the stored one
   * @param deletes whether it also asks for the object's deletion
   */
  record Write(HasMetadata object, Object memory, boolean deletes) {

    public static Write of(HasMetadata object, Object memory) {
      return new Write(object, memory, false);
    }
  }

  /** The template of a host, as commands name it. */
  static Reference templateOf(YoungerHost host) {
    String[] typeAndName = host.template().split("/", 2);
    String[] kindAndGroup = typeAndName[0].split("\\.", 2);
    return Reference.newBuilder()
        .setKind(kindAndGroup[0])
        .setApiGroup(kindAndGroup[1])
        .setName(typeAndName[1])
        .build();
  }
}
