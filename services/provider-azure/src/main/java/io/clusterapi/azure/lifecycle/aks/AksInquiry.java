package io.clusterapi.azure.lifecycle.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.azure.planning.aks.AksCheck;
import io.clusterapi.azure.planning.aks.CheckedObject;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.lifecycle.DryRunObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the objects of an AKS cluster for a check. */
final class AksInquiry {
  private AksInquiry() {}

  /** Empty unless the Cluster has the family's control plane. */
  static <C extends HasMetadata, P extends HasMetadata, M extends HasMetadata> Optional<Inquiry> of(
      AksFamily<C, P> family,
      PoolAdapter<M> adapter,
      CheckRequest request,
      ClusterSnapshot snapshot) {
    Optional<P> found = family.findPlane(snapshot);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    CheckedObject plane = declare(family.plane(), found.get(), snapshot);
    List<Finding> strays = new ArrayList<>();
    JsonNode reference = request.cluster().at("/spec/infrastructureRef");
    CheckedObject infrastructure =
        find(
                family.cluster().type(),
                new FieldRef(reference.path("kind").asText(), reference.path("name").asText(), ""),
                FieldRef.of(request.cluster(), "spec.infrastructureRef"),
                snapshot,
                strays)
            .map(object -> declare(family.cluster(), object, snapshot))
            .orElse(plane);
    List<AksCheck.Pool> pools = new ArrayList<>();
    for (MachineGroup group : request.groups()) {
      find(
              adapter.type(),
              new FieldRef(group.infrastructureKind(), group.infrastructureName(), ""),
              group.infrastructureField(),
              snapshot,
              strays)
          .flatMap(pool -> DeclaredPool.of(pool, adapter, snapshot))
          .ifPresent(pool ->
              pools.add(
                  new AksCheck.Pool(
                      group,
                      pool.resource(),
                      DryRunObjects.request(group, snapshot),
                      AgentPoolState.of(pool.parts()))));
    }
    return Optional.of(
        new AksCheck(infrastructure, plane, family.plane().version(found.get()), pools, strays));
  }

  private static <T extends HasMetadata> CheckedObject declare(
      AksAdapter<T> adapter, T object, ClusterSnapshot snapshot) {
    return new CheckedObject(
        object.getKind(),
        object.getMetadata().getName(),
        AksFamily.declare(adapter, object, snapshot));
  }

  /**
   * @param strays gets a finding if the reference leads to no object of this type
   */
  private static <T extends HasMetadata> Optional<T> find(
      Class<T> type,
      FieldRef target,
      FieldRef reference,
      ClusterSnapshot snapshot,
      List<Finding> strays) {
    Optional<T> found =
        snapshot
            .named(type, target.name())
            .filter(object -> object.getKind().equals(target.kind()));
    if (found.isEmpty()) {
      strays.add(
          reference.failed(
              Subjects.MANIFEST,
              ("The reference must point to an existing %s, but it points to %s %s, which is missing or"
                      + " of another kind")
                  .formatted(type.getSimpleName(), target.kind(), target.name()),
              "Add the referenced object to the manifests, or correct the reference"));
    }
    return found;
  }
}
