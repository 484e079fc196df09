package io.clusterapi.loop.move;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterComparison;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/**
 * Looks up what objects from upstream or from a backup stand for. A provider has one bean of this
 * type.
 */
public interface Surveyor {
  /**
   * @param found what exists, for people
   * @param problems what forbids the move
   * @param memory what the object's planner is to remember; null for nothing
   */
  record Survey(List<String> found, List<String> problems, Object memory) {
    public static final Survey NOTHING = new Survey(List.of(), List.of(), null);

    public static Survey refusal(String problem) {
      return new Survey(List.of(), List.of(problem), null);
    }
  }

  /** Blocks, and changes nothing outside. */
  Survey survey(HasMetadata object, ClusterSnapshot snapshot);

  /**
   * Compares what the planners remember of a cluster with the cloud. Blocks, and changes nothing.
   *
   * @param asksCloud false to tell only the cluster's accounts and resources
   */
  ClusterComparison compare(ClusterSnapshot snapshot, boolean asksCloud);

  /** The accounts that follow from the provider's settings alone. */
  List<CloudAccount> ownAccounts();

  /** Lists the marked resources of an account. Blocks. */
  CloudSearch search(CloudAccount account);
}
