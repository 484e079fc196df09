package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Optional;

/**
 * Completes an embedded agent pool with the values of its MachinePool.
 *
 * @param mark the value of the pool's owner tag
 */
public record AgentPoolPart(
    EmbeddedResource resource, AksCluster cluster, PoolInstancesDesired request, String mark) {

  /** A declaration that keeps the provider from making any call. */
  public Optional<String> findMistake(Optional<MachinePoolDesired> owner) {
    return cluster.declaration().resources().stream()
        .filter(other -> other.kind() == EmbeddedKind.MANAGED_CLUSTER)
        .findFirst()
        .flatMap(this::findMismatch)
        .or(() -> owner.flatMap(this::findContradiction));
  }

  /** The gateway has checked the writer's right to the pool's Secret only. */
  private Optional<String> findMismatch(EmbeddedResource parent) {
    if (!resource.credentialSecret().equals(parent.credentialSecret())) {
      return Optional.of(
          "%s references Secret %s, but %s uses Secret %s: use the same credentials for both"
              .formatted(
                  resource.field("metadata.annotations"),
                  resource.credentialSecret(),
                  parent,
                  parent.credentialSecret()));
    }
    try {
      cluster.references().document(resource);
      return Optional.of(AgentPool.clusterOf(cluster.references().id(resource)))
          .filter(id -> !id.equalsIgnoreCase(cluster.references().id(parent)))
          .map(id ->
              "%s refers to %s, but must refer to this Cluster's %s"
                  .formatted(resource.field("spec.owner"), id, parent));
    } catch (References.Unresolved unknown) {
      return Optional.of(unknown.getMessage()).filter(_ -> unknown.isMistake());
    }
  }

  private Optional<String> findContradiction(MachinePoolDesired owner) {
    return contradiction("orchestratorVersion", bare(owner.getVersion()))
        .or(() ->
            contradiction("count", isAutoscaled() ? "" : Integer.toString(owner.getReplicas())));
  }

  private Optional<String> contradiction(String field, String wanted) {
    return Optional.of(bare(resource.spec().path(field).asText("")))
        .filter(found -> !found.isEmpty() && !wanted.isEmpty() && !found.equals(wanted))
        .map(found ->
            ("%s is %s, but MachinePool %s declares %s: remove this field from the agent pool, so"
                    + " that the MachinePool's value applies")
                .formatted(
                    resource.field("spec." + field), found, request.getMeta().getName(), wanted));
  }

  /** Why the pool's part cannot be described yet. */
  public Optional<String> findAwaited() {
    if (cluster.id().isEmpty()) {
      return Optional.of("Waiting until AKS has created the cluster");
    }
    return cluster
        .references()
        .findAwaited(resource)
        .map(why -> "The agent pool is " + why)
        .or(() ->
            Optional.of(
                    "Waiting for the preflight checks of MachinePool "
                        + request.getMeta().getName())
                .filter(_ -> request.getLaunch() == null));
  }

  /** Says so if the pool's version is ahead of the running control plane. */
  public Optional<String> findSkew() {
    return cluster
        .version()
        .filter(running -> AgentPool.isNewer(launchVersion(), running))
        .map(running ->
            "The pool cannot use version %s until the control plane, which runs %s, is upgraded"
                .formatted(launchVersion(), running));
  }

  /**
   * Empty while a new pool waits.
   *
   * @param held whether a new version waits for a permit or a window
   */
  public Optional<AgentPool> desired(Parts known, boolean held) {
    Optional<AgentPool> applied = AgentPool.of(known);
    boolean exists = known.id(AgentPool.KEY).isPresent();
    if (findAwaited().isPresent() || (!exists && findSkew().isPresent())) {
      return applied;
    }
    Optional<String> next = findSkew().isEmpty() ? Optional.of(launchVersion()) : findStep(known);
    String version =
        next.filter(_ -> !exists || !held).or(() -> applied.map(AgentPool::version)).orElse("");
    return Optional.of(describe(request.getCapacity(), version));
  }

  /** The control plane's version, if its next minor version would leave the pool too far behind. */
  private Optional<String> findStep(Parts known) {
    String own = AgentPoolState.of(known).map(AgentPoolState::version).orElse("");
    return cluster
        .version()
        .filter(running ->
            AgentPool.minorsBehind(running, launchVersion()) > 0
                && AgentPool.minorsBehind(own, running) >= AgentPool.MOST_MINORS_BEHIND);
  }

  /** Whether the pool has a version ahead that AKS has neither got nor reached. */
  public boolean awaitsUpgrade(Parts known) {
    return AgentPoolState.of(known)
            .filter(state -> AgentPool.isNewer(launchVersion(), state.version()))
            .isPresent()
        && AgentPool.of(known)
            .filter(applied -> applied.version().equals(launchVersion()))
            .isEmpty();
  }

  /**
   * The pool as an entry of a new cluster. Its request has no size before the cluster runs.
   *
   * @throws References.Unresolved if an identifier is not known yet
   */
  public ObjectNode profile(MachinePoolDesired owner) {
    return describe(owner.getReplicas(), version(owner.getVersion()))
        .firstProperties()
        .put("name", resource.azureName());
  }

  /** Says so if the MachinePool names other zones than the existing pool has. */
  public Optional<String> findChangedZones(Parts known) {
    List<String> wanted = request.getFailureDomains().stream().distinct().sorted().toList();
    return AgentPoolState.of(known)
        .map(AgentPoolState::zones)
        .filter(kept -> !wanted.isEmpty() && !kept.equals(wanted))
        .map(kept ->
            ("spec.failureDomains of the MachinePool: the value is now %s, but AKS cannot move an"
                    + " agent pool out of its original zones %s: restore those zones, or create another pool")
                .formatted(wanted, kept));
  }

  /** The version that the pool is to run, without v; empty for any. */
  private String launchVersion() {
    return version(request.getLaunch() == null ? "" : request.getLaunch().getVersion());
  }

  private String version(String ofOwner) {
    return bare(
        ofOwner.isEmpty() ? resource.spec().path("orchestratorVersion").asText("") : ofOwner);
  }

  private AgentPool describe(int count, String version) {
    ObjectNode body = cluster.references().document(resource);
    ObjectNode properties = body.withObjectProperty("properties");
    int first = isAutoscaled() ? properties.path("count").asInt(count) : count;
    properties.remove(List.of("count", "orchestratorVersion"));
    AzureTags.mark(properties.withObjectProperty("tags"), request.getMeta().getCluster(), mark);
    return new AgentPool(
        cluster.references().id(resource),
        body,
        first,
        isAutoscaled(),
        version,
        request.getFailureDomains(),
        request.getReleased());
  }

  private boolean isAutoscaled() {
    return request.getAutoscaled() || AgentPool.hasAutoscaler(resource.spec());
  }

  private static String bare(String version) {
    return version.replaceFirst("^v", "");
  }
}
