package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.events.Endpoint;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.Optional;

/**
 * The administrator's kubeconfig: made when the endpoint is known, made again when less than half a
 * year of its certificate's year is left. A user's own is never touched.
 */
public final class KubeconfigUpkeep {
  public static final String ISSUE = "issue-kubeconfig";

  /** Nothing to renew: the kubeconfig is the user's or carries no certificate. */
  private static final long NEVER = Long.MAX_VALUE;

  private KubeconfigUpkeep() {}

  static void plan(boolean certificatesComplete, ControlPlaneScope scope) {
    for (Operation issue : scope.operations(ISSUE)) {
      switch (issue.take(Requests.AFTER_FAILURE)) {
        case SUCCEEDED -> scope.remember(scope.memory().withKubeconfigRenewAt(0));
        case FAILED -> {
          return;
        }
        case UNDER_WAY, NOT_BEGUN -> {
          // Nothing came of it so far.
        }
      }
    }
    Optional<Secret> secret =
        scope
            .snapshot()
            .sharedNamed(Secret.class, ClusterSecrets.kubeconfigName(scope.cluster().name()));
    // Looked at again when it is due: its user may have made it his own since.
    if (secret.isEmpty()) {
      scope.remember(scope.memory().withKubeconfigRenewAt(0));
    } else if (isDue(scope)) {
      scope.remember(scope.memory().withKubeconfigRenewAt(renewAt(secret.get(), scope)));
    }
    if (!isDue(scope)) {
      // Its user supplied one since it was begun, and what is made would replace that.
      scope.operations(ISSUE).stream().filter(Operation::isUnderWay).forEach(Operation::forget);
      if (scope.memory().kubeconfigRenewAt() != NEVER) {
        scope.wakeAt(Instant.ofEpochMilli(scope.memory().kubeconfigRenewAt()));
      }
      return;
    }
    Optional<Endpoint> endpoint = scope.cluster().endpoint();
    if (certificatesComplete
        && endpoint.isPresent()
        && scope.operations(ISSUE).stream().noneMatch(Operation::isUnderWay)) {
      begin(endpoint.get(), secret.isPresent(), scope);
    }
  }

  /** Also while there is none. */
  private static boolean isDue(ControlPlaneScope scope) {
    return scope.memory().kubeconfigRenewAt() <= scope.now().toEpochMilli();
  }

  private static void begin(Endpoint endpoint, boolean renewal, ControlPlaneScope scope) {

    String token =
        ChildNames.token(scope.uid(), ISSUE, Long.toString(scope.memory().kubeconfigRenewAt()));
    scope
        .operation(ISSUE, token)
        .begin(
            token,
            request(scope.request(), endpoint, Certificates.configuration(scope.object())),
            Note.of(
                ControlPlaneReason.IssuingKubeconfig,
                renewal ? "renewing Secret %s" : "creating Secret %s",
                ClusterSecrets.kubeconfigName(scope.cluster().name())));
  }

  private static long renewAt(Secret secret, ControlPlaneScope scope) {
    boolean ours =
        Metadata.isControlledBy(secret, scope.object()) || SecretAdoption.takes(secret, scope);
    if (!ClusterSecrets.generated(secret) || !ours) {
      return NEVER;
    }
    try {
      return AdminKubeconfig.renewAt(ClusterSecrets.readValue(secret))
          .map(Instant::toEpochMilli)
          .orElse(NEVER);
    } catch (PkiException unreadable) {
      // Ours and spoilt: due at once.
      return 1;
    }
  }

  static String request(ObjectNode request, Endpoint endpoint, ClusterConfiguration configuration) {
    request.put("server", AdminKubeconfig.server(endpoint.getHost(), endpoint.getPort()));
    Certificates.algorithm(configuration).ifPresent(name -> request.put("algorithm", name));
    return request.toString();
  }
}
