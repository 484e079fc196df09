package io.clusterapi.provider.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * What the deletion of a cluster would give to the drivers for one of its objects.
 *
 * @param account empty if no release since 0.7 has planned the parts
 * @param denial why the cluster may make no call with its identity
 * @param parts as the deletion would see them
 * @param kept the parts that the object declares to outlive it
 * @param instances the providerIDs of a pool's instances
 */
public record PendingRemoval(
    PartOwner owner,
    Optional<Account> account,
    Optional<String> denial,
    Parts parts,
    List<PartState> kept,
    List<String> instances) {

  /** One for each of the controller's objects that has cloud resources of its own. */
  public static <T extends HasMetadata> List<PendingRemoval> of(
      Controller<T> controller, ClusterSnapshot snapshot) {
    return snapshot.all(controller.type()).stream()
        .filter(object -> !Marks.managedElsewhere(object))
        .flatMap(object ->
            snapshot
                .memory(object, Parts.class)
                .map(stored -> of(controller, object, stored, snapshot))
                .stream())
        .toList();
  }

  private static <T extends HasMetadata> PendingRemoval of(
      Controller<T> controller, T object, Parts stored, ClusterSnapshot snapshot) {
    // The stored account has served the parts. The object may name one that it must not use.
    Optional<Account> account =
        Optional.ofNullable(stored.accountRecord().scope())
            .map(scope -> new Account(scope, stored.identity()));
    if (controller instanceof InfraClusterController<T> cluster) {
      Parts deleted = cluster.withoutKept(object, stored, snapshot);
      return new PendingRemoval(
          PartOwner.of(object, cluster.nameInCloud(object, snapshot)),
          account,
          cluster.denial(object, deleted, snapshot),
          deleted,
          stored.parts().values().stream()
              .filter(part -> deleted.part(part.key()).isEmpty())
              .toList(),
          List.of());
    }
    List<String> instances =
        Mapper.toTree(object)
            .at("/spec/providerIDList")
            .valueStream()
            .map(JsonNode::asText)
            .toList();
    return new PendingRemoval(
        PartOwner.of(object, snapshot.cluster()),
        account,
        Optional.empty(),
        stored,
        List.of(),
        instances);
  }
}
