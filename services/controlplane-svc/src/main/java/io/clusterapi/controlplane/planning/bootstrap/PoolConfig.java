package io.clusterapi.controlplane.planning.bootstrap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.cluster.StoredSecrets;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PoolConfigs;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.bootstrap.PoolToken;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the bootstrap data that all instances of a MachinePool share. A new join token, content
 * of a referenced Secret, spec or version gives a new Secret. Only the last two give a new
 * revision, which replaces the instances.
 */
final class PoolConfig {
  /** The token lies in the cloud's launch template, so it must not live as long as the pool. */
  static final Duration RENEWAL = Duration.ofHours(1);

  /** Instances can still join while the management plane is down for an hour. */
  private static final Duration TOKEN_LIFE = RENEWAL.multipliedBy(2);

  private static final String POOL = "MachinePool";

  private PoolConfig() {}

  static boolean isOfPool(KubeadmConfig config) {
    return Metadata.controller(config).filter(owner -> owner.getKind().equals(POOL)).isPresent();
  }

  /** The names of the KubeadmConfigs that the pool uses. */
  static List<String> names(PoolInstancesDesired pool) {
    return PoolConfigs.namesOfKind("KubeadmConfig", pool);
  }

  static boolean refersTo(PoolInstancesDesired pool, KubeadmConfig config) {
    return names(pool).contains(Metadata.name(config));
  }

  /**
   * The request of the pool that owns the configuration, or of the first that can become its owner.
   */
  static Optional<PoolInstancesDesired> request(KubeadmConfig config, ClusterSnapshot snapshot) {
    Optional<OwnerReference> owner = Metadata.controller(config);
    return snapshot.views(PoolInstancesDesired.class).stream()
        .filter(pool -> refersTo(pool, config))
        .filter(pool ->
            owner
                .map(found ->
                    found.getKind().equals(POOL)
                        && found.getName().equals(pool.getMeta().getName()))
                .orElse(true))
        .findFirst();
  }

  static void plan(PoolInstancesDesired pool, BootstrapScope scope) {
    KubeadmConfig config = scope.object();
    Meta owner = pool.getMeta();
    Metadata.setController(
        config,
        Metadata.controllerReference(owner.getApiVersion(), POOL, owner.getName(), owner.getUid()));
    if (pool.getDiscarded()) {
      scope.effect(
          new Effect.Delete(
              config,
              Note.of(
                  ControlPlaneReason.PoolDeleted,
                  "MachinePool %s is being deleted",
                  owner.getName())));
      return;
    }
    if (config.getSpec() == null) {
      config.setSpec(new KubeadmConfigSpec());
    }
    if (scope.cluster().deleting()) {
      return;
    }
    Metadata.setAnnotation(config, PoolBootstrap.SPEC, ReplacingFields.fingerprint(config));
    KubeadmConfigSpec declared = config.getSpec();
    try {
      RenderedSpec.findHeld(pool, scope).ifPresent(config::setSpec);
      ensureData(Certificates.read(scope.cluster().name(), scope.snapshot()), pool, scope);
    } catch (PkiException e) {
      scope.conditions().setCertificatesUnreadable(e.getMessage());
    } finally {
      config.setSpec(declared);
    }
  }

  private static void ensureData(
      ClusterCertificates certificates, PoolInstancesDesired pool, BootstrapScope scope) {
    KubeadmConfig config = scope.object();
    Optional<Credentials> authority = certificates.get(CertificatePurpose.CLUSTER_CA);
    Optional<TokenKey> key = authority.flatMap(found -> TokenKey.ensure(found, scope));
    authority.ifPresent(_ -> scope.conditions().setCertificatesAvailable());
    boolean withToken = TokenUpkeep.needed(config.getSpec());
    Optional<String> waiting =
        scope.version().isEmpty()
            ? Optional.of("Waiting for spec.template.spec.version of the MachinePool to be set")
            : KubeadmConfigController.unmetPrecondition(
                    BootstrapScope.Role.JOIN_WORKER, authority.isPresent(), scope)
                .or(() ->
                    key.isEmpty() ? Optional.of(TokenKey.describeWait(scope)) : Optional.empty())
                .or(() -> withToken ? renewToken(key.orElseThrow(), scope) : Optional.empty());
    if (waiting.isPresent()) {
      scope.conditions().setWaiting(waiting.get());
      return;
    }
    String ordinal = Long.toString(scope.memory().tokenOrdinal() - 1);
    String spec = sortedText(config.getSpec());
    // Running instances are marked with this revision, so its inputs must never change.
    String revision = ChildNames.token(scope.uid(), spec, scope.version());
    // Data without a token names the authority, so a rotation must render it again.
    String edition = withToken ? ordinal : authority.orElseThrow().trustId();
    String name =
        ChildNames.child(
            Metadata.name(config),
            10,
            revision,
            edition + digestReferenced(key.orElseThrow(), scope));
    if (name.equals(config.getStatus().dataSecretName)
        && scope.snapshot().named(Secret.class, name).isPresent()) {
      scope.conditions().setAvailable();
    } else {
      String token =
          withToken ? JoinToken.of(key.orElseThrow().value(), scope.uid(), ordinal).value() : "";
      KubeadmConfigController.render(
          name, BootstrapScope.Role.JOIN_WORKER, certificates, token, scope);
    }
    if (name.equals(config.getStatus().dataSecretName)) {
      Metadata.setAnnotation(config, PoolBootstrap.REVISION, revision);
      Metadata.setAnnotation(
          config,
          PoolBootstrap.DIGEST,
          ChildNames.token(Metadata.name(config), spec, scope.version()));
      Metadata.setAnnotation(config, PoolBootstrap.VERSION, scope.version());
      Metadata.setAnnotation(config, PoolBootstrap.RENDERED, ReplacingFields.fingerprint(config));
      Instant expiry = Instant.ofEpochMilli(scope.memory().tokenMadeAt()).plus(TOKEN_LIFE);
      Metadata.setAnnotation(
          config,
          PoolToken.ANNOTATION,
          withToken ? new PoolToken(name, expiry).toAnnotation() : null);
      deleteOtherSecrets(name, RenderedSpec.keep(spec, pool, scope), scope);
    }
  }

  /**
   * A hash of the values that the spec takes from Secrets; empty if it takes none. It includes the
   * tokens' key, so that nobody can guess a password from the name of the data Secret.
   */
  private static String digestReferenced(TokenKey key, BootstrapScope scope) {
    JsonNode spec = Mapper.valueToTree(scope.object().getSpec());
    List<String> values =
        Stream.of("contentFrom", "passwdFrom")
            .flatMap(field -> spec.findValues(field).stream())
            .map(from -> from.path("secret"))
            .map(source ->
                StoredSecrets.secretValue(
                        scope.snapshot(), source.path("name").asText(), source.path("key").asText())
                    .map(ChildNames::token)
                    .orElse("missing"))
            .toList();
    return values.isEmpty() ? "" : ChildNames.token(key.value(), String.join(",", values));
  }

  /**
   * @return why there is no valid token; empty if there is one
   */
  private static Optional<String> renewToken(TokenKey key, BootstrapScope scope) {
    String ordinal = Long.toString(scope.memory().tokenOrdinal());
    Operation creation = scope.operation(TokenUpkeep.CREATE, ordinal);
    Operation.Progress progress = creation.take(Requests.AFTER_FAILURE);
    if (progress == Operation.Progress.SUCCEEDED) {
      scope.remember(
          scope.memory().withToken(scope.now().toEpochMilli(), creation, scope.restores()));
    }
    Instant madeAt = Instant.ofEpochMilli(scope.memory().tokenMadeAt());
    // A time in the future means that the clock was set back.
    boolean due =
        !scope.now().isBefore(madeAt.plus(RENEWAL))
            || scope.now().plus(RENEWAL).isBefore(madeAt)
            || scope.memory().tokenMadeAt() == 0
            || scope.memory().restores() != scope.restores()
            || key.isNewerThanToken(scope);
    if (!due) {
      scope.wakeAt(madeAt.plus(RENEWAL));
      return Optional.empty();
    }
    if (progress == Operation.Progress.NOT_BEGUN) {
      creation.begin(
          key.request(scope)
              .put("lifeSeconds", TOKEN_LIFE.toSeconds())
              .put("tokenOrdinal", ordinal)
              .toString(),
          Note.of(
              ControlPlaneReason.CreatingBootstrapToken,
              "creating a bootstrap token, valid for %d hours, with which the MachinePool's instances"
                  + " join the cluster",
              TOKEN_LIFE.toHours()));
    }
    if (scope.memory().tokenMadeAt() != 0
        && !key.isNewerThanToken(scope)
        && scope.now().isBefore(madeAt.plus(TOKEN_LIFE))) {
      scope.wakeAt(madeAt.plus(TOKEN_LIFE));
      return Optional.empty();
    }
    return Optional.of(creation.describe("Creating a bootstrap token"));
  }

  private static void deleteOtherSecrets(
      String current, Optional<String> kept, BootstrapScope scope) {
    scope.snapshot().all(Secret.class).stream()
        .filter(secret ->
            Metadata.isControlledBy(secret, scope.object())
                && !Metadata.name(secret).equals(current)
                && !Metadata.name(secret).equals(TokenKey.secretName(scope))
                && !kept.equals(Optional.of(Metadata.name(secret))))
        .forEach(secret ->
            scope.effect(
                new Effect.Delete(
                    secret,
                    Note.of(
                        ControlPlaneReason.BootstrapDataRendered,
                        "Secret %s replaces this bootstrap data",
                        current))));
  }

  private static String sortedText(KubeadmConfigSpec spec) {
    try {
      return Mapper.json()
          .writer()
          .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
          .writeValueAsString(Mapper.valueToTree(spec));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree is always written", e);
    }
  }
}
