package io.clusterapi.cluster.http;

import io.clusterapi.cluster.planning.rollout.RolloutPolicyController;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.RolloutPolicy;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits until a written RolloutPolicy holds its Clusters, so that it holds the next edit too. */
final class PolicyInForce {
  /** Below the 10 s that many clients wait for an answer. */
  static final Duration PATIENCE = Duration.ofSeconds(8);

  private PolicyInForce() {}

  static Uni<List<String>> await(ResourceStore store, StoredResource written) {
    if (written.kind().type() != RolloutPolicy.class || isInForce(written)) {
      return Uni.createFrom().item(List.of());
    }
    return store
        .watch(written.kind(), Optional.of(written.namespace()), written.revision())
        .filter(
            change -> change.resource().uid().equals(written.uid()) && isInForce(change.resource()))
        .toUni()
        .replaceWith(List.<String>of())
        .ifNoItem()
        .after(PATIENCE)
        .fail()
        .onFailure()
        .recoverWithItem(
            List.of(
                ("RolloutPolicy %s is not in effect for all its Clusters yet: wait until the policy is"
                        + " Ready before you edit those Clusters")
                    .formatted(written.name())));
  }

  private static boolean isInForce(StoredResource stored) {
    RolloutPolicy policy = Mapper.fromTree(stored.object(), RolloutPolicy.class);
    return policy.getMetadata().getDeletionTimestamp() != null
        || RolloutPolicyController.isInForce(policy);
  }
}
