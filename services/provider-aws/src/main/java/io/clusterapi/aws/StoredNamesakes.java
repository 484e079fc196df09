package io.clusterapi.aws;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.aws.cloud.eks.EksNamesakes;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.smallrye.mutiny.Uni;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.regions.Region;

/** Reads the AWSManagedControlPlanes of all namespaces from this service's store, in pages. */
final class StoredNamesakes implements EksNamesakes {
  private static final int PAGE = 200;

  private final ResourceStore store;

  StoredNamesakes(ResourceStore store) {
    this.store = store;
  }

  @Override
  public Uni<Set<String>> findRegions(String eksName, String namespace) {
    return collect(eksName, namespace, Optional.empty(), new HashSet<>());
  }

  private Uni<Set<String>> collect(
      String name, String namespace, Optional<ResourceQuery.Position> after, Set<String> regions) {
    return store
        .list(
            new ResourceQuery(
                Kinds.of(AWSManagedControlPlane.class), Optional.empty(), PAGE, after))
        .flatMap(page -> {
          page.items().stream()
              .filter(plane -> !plane.namespace().equals(namespace))
              .map(StoredResource::object)
              .filter(plane -> plane.at("/spec/eksClusterName").asText().equals(name))
              .filter(StoredNamesakes::hasRealRegion)
              .forEach(plane -> regions.add(plane.at("/spec/region").asText()));
          return page.next().isPresent()
              ? collect(name, namespace, page.next(), regions)
              : Uni.createFrom().item(regions);
        });
  }

  /** A mistyped region never answers, and must not block the clusters of others. */
  private static boolean hasRealRegion(JsonNode plane) {
    String region = plane.at("/spec/region").asText();
    return plane.at("/status/ready").asBoolean()
        || Region.regions().stream().anyMatch(known -> known.id().equals(region));
  }
}
