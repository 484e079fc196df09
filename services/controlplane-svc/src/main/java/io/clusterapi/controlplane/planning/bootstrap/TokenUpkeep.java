package io.clusterapi.controlplane.planning.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.workload.kubeadm.BootstrapToken;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a machine's bootstrap token valid. As upstream's, it lives 15 minutes and is refreshed
 * every five until the machine has its Node, because a host may take longer to boot.
 */
public final class TokenUpkeep {
  public static final String CREATE = "create-bootstrap-token";
  public static final String DELETE = "delete-bootstrap-token";
  public static final Duration LIFE = Duration.ofMinutes(15);

  private TokenUpkeep() {}

  /**
   * @param token the valid token that data can be rendered with; empty while there is none
   * @param problem why it could not be created; empty while nothing failed
   */
  record Step(Optional<BootstrapToken> token, String problem) {}

  /** Whether the machine finds its cluster by a token of ours. */
  public static boolean needed(KubeadmConfigSpec spec) {
    var discovery = spec.joinConfiguration == null ? null : spec.joinConfiguration.discovery;
    if (discovery == null) {
      return true;
    }
    boolean own =
        discovery.bootstrapToken != null
            && discovery.bootstrapToken.token != null
            && !discovery.bootstrapToken.token.isEmpty();
    return !own && discovery.file == null;
  }

  static Step plan(BootstrapScope scope) {
    Optional<Credentials> authority =
        Certificates.read(scope.cluster().name(), scope.snapshot())
            .get(CertificatePurpose.CLUSTER_CA);
    // A machine that has its data and its Node needs no key.
    Optional<TokenKey> key =
        authority
            .filter(_ -> !scope.joined() || !MachineConfigs.hasData(scope.object()))
            .flatMap(found -> TokenKey.ensure(found, scope));
    Optional<Operation> running = Optional.empty();
    for (Operation creation : scope.operations(CREATE)) {
      switch (creation.take(Requests.AFTER_FAILURE)) {
        case UNDER_WAY -> running = Optional.of(creation);
        case SUCCEEDED ->
            scope.remember(
                scope.memory().withToken(scope.now().toEpochMilli(), creation, scope.restores()));
        case FAILED -> {
          return step(creation.problem(), key, scope);
        }
        case NOT_BEGUN -> throw new IllegalStateException(creation.id() + " has not begun");
      }
    }
    if (scope.joined()) {
      running.ifPresent(Operation::forget);
      return step(Optional.empty(), key, scope);
    }
    if (running.isPresent()) {
      return step(running.get().problem(), key, scope);
    }
    if (scope.leavesControlPlane()) {
      delete(scope);
      return step(Optional.empty(), key, scope);
    }
    if (key.isEmpty()) {
      return step(scope.operation(TokenKey.GENERATE).problem(), key, scope);
    }
    Instant madeAt = Instant.ofEpochMilli(scope.memory().tokenMadeAt());
    Instant due = madeAt.plus(LIFE.dividedBy(3));
    // A creation time in the future means that the clock was set back. The token would expire long
    // before its refresh.
    boolean setBack = scope.now().plus(LIFE.dividedBy(3)).isBefore(madeAt);
    boolean lost = scope.memory().restores() != scope.restores();
    if (setBack || lost || isOutdated(key.get(), scope) || !scope.now().isBefore(due)) {
      begin(key.get(), scope);
    } else {
      scope.wakeAt(due);
    }
    return step(Optional.empty(), key, scope);
  }

  /** Deletes the token of a deleted Machine; see {@code LateJoin}. */
  private static void delete(BootstrapScope scope) {
    if (scope.memory().tokenDeletedAt() != 0) {
      return;
    }
    Operation deletion = scope.operation(DELETE);
    switch (deletion.take(Requests.AFTER_FAILURE)) {
      case NOT_BEGUN ->
          deletion.begin(
              scope.request().toString(),
              Note.of(
                  ControlPlaneReason.DeletingBootstrapToken,
                  "the Machine is being deleted and must not join the cluster"));
      case SUCCEEDED -> scope.remember(scope.memory().withoutToken(scope.now().toEpochMilli()));
      case UNDER_WAY, FAILED -> {}
    }
  }

  private static Step step(Optional<String> problem, Optional<TokenKey> key, BootstrapScope scope) {
    return new Step(
        key.filter(found -> scope.memory().tokenMadeAt() != 0 && !isOutdated(found, scope))
            .map(found -> JoinToken.of(found.value(), scope.uid())),
        problem.orElse(""));
  }

  /** The data must get the token that exists. Once there is data, a new token would not help. */
  private static boolean isOutdated(TokenKey key, BootstrapScope scope) {
    return !MachineConfigs.hasData(scope.object()) && key.isNewerThanToken(scope);
  }

  private static void begin(TokenKey key, BootstrapScope scope) {
    boolean first = scope.memory().tokenMadeAt() == 0;
    String ordinal = Long.toString(scope.memory().tokenOrdinal());
    ObjectNode request = key.request(scope);
    request.put("lifeSeconds", LIFE.toSeconds());
    scope
        .operation(CREATE, ordinal)
        .begin(
            ChildNames.token(scope.uid(), ordinal),
            request.toString(),
            Note.of(
                first
                    ? ControlPlaneReason.CreatingBootstrapToken
                    : ControlPlaneReason.RefreshingBootstrapToken,
                "creating a bootstrap token, valid for %d minutes, with which the Machine joins the cluster",
                LIFE.toMinutes()));
  }
}
