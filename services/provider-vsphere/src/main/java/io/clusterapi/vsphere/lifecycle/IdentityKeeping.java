package io.clusterapi.vsphere.lifecycle;

import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentity;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterIdentityStatus;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.provider.part.RefusedCredentials;
import io.clusterapi.vsphere.planning.PartKinds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reports on a VSphereClusterIdentity whether its Secret exists and vCenter accepts it, as seen by
 * one of the clusters that use it.
 */
public final class IdentityKeeping implements ClusterPlanner {
  private static final String TYPE = "Available";
  private static final String REFUSED = "Unauthorized";

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    if (snapshot.key().isShared()) {
      return List.of();
    }
    List<Effect> effects = new ArrayList<>();
    for (VSphereClusterIdentity identity : snapshot.clusterScoped(VSphereClusterIdentity.class)) {
      Optional<VSphereCluster> user = user(identity, snapshot);
      if (!Reporter.paused(identity) && (user.isPresent() || Reporter.isOwn(identity, snapshot))) {
        VSphereClusterIdentity next = Mapper.copy(identity, VSphereClusterIdentity.class);
        if (Reporter.reports(next, snapshot, user.isPresent())) {
          show(next, user.get(), snapshot);
        }
        if (!Mapper.toTree(next).equals(Mapper.toTree(identity))) {
          effects.add(
              new Effect.Update(
                  next,
                  Note.of(
                      SharedReason.IdentityChecked,
                      "Recorded the result of an attempt to log in to vCenter with this identity for Cluster %s",
                      Reporter.name(snapshot))));
        }
      }
    }
    return Collections.unmodifiableList(effects);
  }

  private static Optional<VSphereCluster> user(
      VSphereClusterIdentity identity, ClusterSnapshot snapshot) {
    return snapshot.all(VSphereCluster.class).stream()
        .filter(cluster -> cluster.getMetadata().getDeletionTimestamp() == null)
        .filter(cluster -> Identities.uses(cluster, identity.getMetadata().getName()))
        .filter(cluster -> Identities.refusal(cluster, snapshot).isEmpty())
        .findFirst();
  }

  private static void show(
      VSphereClusterIdentity identity, VSphereCluster cluster, ClusterSnapshot snapshot) {
    Optional<PartState> vcenter =
        snapshot.memory(cluster, Parts.class).orElse(Parts.NONE).part(PartKinds.KEY_VCENTER);
    Optional<String> refusal =
        vcenter.flatMap(part ->
            REFUSED.equals(part.reason())
                ? Optional.of(part.message())
                : RefusedCredentials.find(part));
    boolean accepted = refusal.isEmpty() && vcenter.map(PartState::ready).orElse(false);
    if (!accepted && refusal.isEmpty()) {
      return; // If vCenter does not answer, that tells nothing about the Secret.
    }
    if (identity.getStatus() == null) {
      identity.setStatus(new VSphereClusterIdentityStatus());
    }
    identity.getStatus().ready = accepted;
    identity.getStatus().conditions =
        new VSphereConditions(
                identity.getStatus().conditions,
                identity.getMetadata().getGeneration(),
                snapshot.now())
            .set(TYPE, accepted, accepted ? "Available" : "SecretNotAvailable", refusal.orElse(""))
            .list();
  }
}
