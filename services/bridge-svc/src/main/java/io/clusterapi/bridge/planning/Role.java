package io.clusterapi.bridge.planning;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Condition;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.schemas.Topic;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;

/** One of upstream's contracts, such as that of an infrastructure machine. */
public interface Role {
  /** The name of the provider in the records of foreign objects. */
  String PROVIDER = "bridge";

  /** The topics of the records. The first has the observed state, with its conditions. */
  List<Topic> topics();

  /** The objects of this role that a cluster refers to, also those of our own kinds. */
  List<Claim> claims(ClusterDesired cluster, ClusterSnapshot snapshot);

  /**
   * The records of an object, in the order of the {@link #topics}.
   *
   * @param object {@link HostObject#EMPTY} while the host does not show it
   */
  List<SpecificRecord> report(
      Claim claim, HostObject object, Meta meta, List<Condition> conditions);
}
