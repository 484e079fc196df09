package io.clusterapi.controlplane.planning.bootstrap;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.PoolSettings;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/**
 * Keeps the spec that a pool's bootstrap data was rendered from, since each new join token renders
 * it again. It may have passwords, so a Secret holds it.
 */
final class RenderedSpec {
  private RenderedSpec() {}

  /** The spec to render while the declared one is held. */
  static Optional<KubeadmConfigSpec> findHeld(PoolInstancesDesired pool, BootstrapScope scope) {
    return find(scope)
        .filter(_ -> PoolSettings.isHeld(pool.getMeta().getAnnotations(), scope.object()))
        .map(secret -> {
          try {
            return Mapper.json()
                .readValue(ClusterSecrets.readValue(secret), KubeadmConfigSpec.class);
          } catch (JsonProcessingException _) {
            throw new PkiException(
                "Secret "
                    + Metadata.name(secret)
                    + " does not contain a KubeadmConfig spec; delete it");
          }
        });
  }

  /** Keeps the spec if the pool's rollouts may be held. Returns the name of its Secret then. */
  static Optional<String> keep(String spec, PoolInstancesDesired pool, BootstrapScope scope) {
    if (!pool.getMeta().getAnnotations().containsKey(PoolSettings.RELEASED)) {
      return Optional.empty();
    }
    String name = ChildNames.child(Metadata.name(scope.object()) + "-spec", 10, scope.uid(), spec);
    Secret secret =
        ClusterSecrets.ofValue(
            new ClusterSecrets.Scope(
                scope.cluster().namespace(),
                scope.cluster().name(),
                Metadata.controllerReference(scope.object())),
            name,
            spec);
    secret.setType(PoolBootstrap.KEPT_SPEC);
    scope.effect(
        new Effect.Create(
            secret,
            new Note(
                ControlPlaneReason.BootstrapDataRendered,
                "saving a copy of the KubeadmConfig's current spec; new instances use the copy while a"
                    + " later change to the spec waits to roll out")));
    return Optional.of(name);
  }

  private static Optional<Secret> find(BootstrapScope scope) {
    return scope.snapshot().all(Secret.class).stream()
        .filter(secret ->
            PoolBootstrap.KEPT_SPEC.equals(secret.getType())
                && Metadata.isControlledBy(secret, scope.object()))
        .findFirst();
  }
}
