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
 * Creates the administrator's kubeconfig when the endpoint is known. Renews it when less than half
 * of its certificate's year is left. A kubeconfig that the user supplied is never changed.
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
          // There is no outcome yet.
        }
      }
    }
    Optional<Secret> secret =
        scope
            .snapshot()
            .sharedNamed(Secret.class, ClusterSecrets.kubeconfigName(scope.cluster().name()));
    // The Secret is read again when it is due, because the user may have taken it over.
    if (secret.isEmpty()) {
      scope.remember(scope.memory().withKubeconfigRenewAt(0));
    } else if (isDue(scope)) {
      scope.remember(scope.memory().withKubeconfigRenewAt(renewAt(secret.get(), scope)));
    }
    if (!isDue(scope)) {
      // The user may have supplied a kubeconfig since the operation began, and the result would
      // replace it.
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

  /** Whether a kubeconfig must be issued; also true while there is none. */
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
        Metadata.isControlledBy(secret, scope.object())
            || SecretAdoption.shouldAdopt(secret, scope);
    if (!ClusterSecrets.generated(secret) || !ours) {
      return NEVER;
    }
    try {
      return AdminKubeconfig.renewAt(ClusterSecrets.readValue(secret))
          .map(Instant::toEpochMilli)
          .orElse(NEVER);
    } catch (PkiException unreadable) {
      // Our own kubeconfig is damaged, so it is due at once.
      return 1;
    }
  }

  static String request(ObjectNode request, Endpoint endpoint, ClusterConfiguration configuration) {
    request.put("server", AdminKubeconfig.server(endpoint.getHost(), endpoint.getPort()));
    Certificates.algorithm(configuration).ifPresent(name -> request.put("algorithm", name));
    return request.toString();
  }
}
