package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * A cloud's service that runs control planes (ADR 0078).
 *
 * @param name as users know it
 * @param controlPlaneKind ends in {@code ManagedControlPlane}, and may be of any group
 * @param takesPatch whether it runs the declared patch release, or a later version to which it has
 *     upgraded itself. Otherwise it chooses the patch release
 * @param maxSkew how many minor versions its nodes may lag
 * @param selfBootingPools the kinds of pools whose nodes never take bootstrap data
 * @param attachedKinds the infrastructure kinds that run workloads and carry the cluster's label,
 *     although no reference leads to them
 */
public record ManagedService(
    String name,
    String controlPlaneKind,
    boolean takesPatch,
    int maxSkew,
    List<String> selfBootingPools,
    List<String> attachedKinds) {

  public static Stream<ManagedService> all() {
    return ProviderCatalog.all().stream().flatMap(provider -> provider.managedServices().stream());
  }

  /** The service that runs a Cluster's control plane. */
  public static Optional<ManagedService> ofCluster(JsonNode cluster) {
    return of(cluster.at("/spec/controlPlaneRef/kind").asText());
  }

  /** The service behind a kind of control plane, or behind its template. */
  public static Optional<ManagedService> of(String kind) {
    return kind.contains("ManagedControlPlane")
        ? all().filter(service -> isOrMakes(kind, service.controlPlaneKind)).findFirst()
        : Optional.empty();
  }

  /** Whether a kind is a control plane or its template. Some managed kinds have another group. */
  public static boolean isOfControlPlane(String groupOrApiVersion, String kind) {
    return groupOrApiVersion.equals(Groups.CONTROL_PLANE)
        || groupOrApiVersion.startsWith(Groups.CONTROL_PLANE + "/")
        || of(kind).isPresent();
  }

  /** Whether a kind of control plane belongs to a service that {@link #takesPatch}. */
  public static boolean runsDeclaredPatch(String kind) {
    return of(kind).filter(ManagedService::takesPatch).isPresent();
  }

  /** Whether a control plane has yet to reach its declared version. False if either is unknown. */
  public boolean isBehind(String running, String declared) {
    Semver actual = Semver.coerce(running);
    Semver wanted = Semver.coerce(declared);
    return actual != null
        && wanted != null
        && actual.withClearedPreReleaseAndBuild().isLowerThan(wanted)
        && (takesPatch || actual.getMinor() != wanted.getMinor());
  }

  /** The service that boots the nodes of a kind of pool, or of its template. */
  public static Optional<ManagedService> findBooting(String kind) {
    return all()
        .filter(
            service -> service.selfBootingPools.stream().anyMatch(pool -> isOrMakes(kind, pool)))
        .findFirst();
  }

  /** The {@link #attachedKinds} of a Cluster. */
  public static List<String> attachedTo(JsonNode cluster) {
    return ofCluster(cluster).map(ManagedService::attachedKinds).orElse(List.of());
  }

  public static boolean isAttached(String kind) {
    return all().anyMatch(service -> service.attachedKinds.contains(kind));
  }

  private static boolean isOrMakes(String kind, String made) {
    return kind.equals(made) || kind.equals(made + "Template");
  }
}
