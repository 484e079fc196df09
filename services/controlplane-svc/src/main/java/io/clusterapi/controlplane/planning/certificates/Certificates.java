package io.clusterapi.controlplane.planning.certificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Looks up the cluster's certificates, and generates the missing ones once. After the first Machine
 * exists, a missing certificate is only reported, because machines trust the old one.
 */
public final class Certificates {
  public static final String GENERATE = "generate-certificates";

  private Certificates() {}

  /**
   * The state of the certificates.
   *
   * @param complete all certificates and keys that a machine needs exist
   * @param problem names the Secrets that are missing, unreadable or being generated; empty when
   *     complete
   */
  public record State(
      ClusterCertificates found, boolean complete, String problem, boolean generating) {
    public State(ClusterCertificates found, boolean complete, String problem) {
      this(found, complete, problem, false);
    }
  }

  /** Reads the existing Secrets, with or without the cluster's label. */
  public static ClusterCertificates read(String cluster, ClusterSnapshot snapshot) {
    Map<CertificatePurpose, Credentials> found = new EnumMap<>(CertificatePurpose.class);
    for (CertificatePurpose purpose : CertificatePurpose.values()) {
      snapshot
          .sharedNamed(Secret.class, purpose.secretName(cluster))
          .ifPresent(secret -> found.put(purpose, ClusterSecrets.read(secret)));
    }
    return new ClusterCertificates(found);
  }

  /** Empty if the Secret is missing or unreadable. */
  public static Optional<String> findTrustId(String secret, ClusterSnapshot snapshot) {
    try {
      return snapshot
          .sharedNamed(Secret.class, secret)
          .map(ClusterSecrets::read)
          .map(Credentials::trustId);
    } catch (PkiException _) {
      return Optional.empty();
    }
  }

  /** Whether the user supplies this certificate when etcd is external. */
  static boolean isOfEtcd(CertificatePurpose purpose) {
    return purpose == CertificatePurpose.ETCD_CA
        || purpose == CertificatePurpose.API_SERVER_ETCD_CLIENT;
  }

  public static State plan(ControlPlaneScope scope) {
    scope.remember(scope.memory().withKeys(Rotations.followKeys(scope.memory(), scope.snapshot())));
    return plan(configuration(scope.object()), inUse(scope), scope.request(), scope);
  }

  /**
   * Looks up the certificates, and generates the missing ones unless a Machine may use them.
   *
   * @param request names the owner of new Secrets
   */
  public static State plan(
      ClusterConfiguration configuration,
      boolean inUse,
      ObjectNode request,
      PlanningScope<?, ?> scope) {
    String cluster = scope.snapshot().cluster();
    boolean external = ControlPlaneSpecs.externalEtcd(configuration);
    ClusterCertificates found;
    try {
      found = read(cluster, scope.snapshot());
    } catch (PkiException e) {
      forgetAllBut("", scope);
      return new State(ClusterCertificates.none(), false, e.getMessage());
    }
    Set<CertificatePurpose> missing = found.missing(external);
    // New Secrets replace existing Secrets. So an operation must not count if it began before a
    // user supplied a Secret, or before a Machine got the certificates.
    String existing = new TreeSet<>(found.byPurpose().keySet()).toString();
    Operation generation = scope.operation(GENERATE, ChildNames.token(existing));
    boolean ended = generation.hasEnded();
    forgetAllBut(missing.isEmpty() || inUse || ended ? "" : generation.id(), scope);
    if (missing.isEmpty()) {
      return new State(found, true, "");
    }
    String names =
        missing.stream()
            .map(purpose -> purpose.secretName(cluster))
            .sorted()
            .collect(Collectors.joining(", "));
    if (inUse) {
      return new State(
          found,
          false,
          "Missing Secrets or keys: "
              + names
              + "; restore them. They cannot be regenerated, because the existing Machines use the"
              + " original certificates and keys");
    }
    for (CertificatePurpose purpose : missing) {
      boolean suppliedByUser = found.get(purpose).isPresent() || (external && isOfEtcd(purpose));
      if (suppliedByUser) {
        return new State(
            found,
            false,
            "Secret "
                + purpose.secretName(cluster)
                + " must contain tls.crt"
                + (purpose == CertificatePurpose.ETCD_CA && external ? "" : " and tls.key")
                + "; this Secret is user-supplied, so it is not generated");
      }
    }
    if (ended) {
      scope.wakeAfter(Requests.AFTER_FAILURE);
    } else if (!generation.isUnderWay()) {
      generation.begin(
          describe(request, configuration).toString(),
          Note.of(ControlPlaneReason.GeneratingCertificates, "creating Secrets %s", names));
    }
    return new State(
        found,
        false,
        generation.problem().orElse("Generating " + names),
        generation.problem().isEmpty());
  }

  /** Whether the cluster is initialized, or has a Machine that may be initializing it. */
  private static boolean inUse(ControlPlaneScope scope) {
    return scope.initialized() || !scope.machines().isEmpty() || !scope.adoption().isDone();
  }

  private static void forgetAllBut(String id, PlanningScope<?, ?> scope) {
    scope.operations(GENERATE).stream()
        .filter(generation -> !generation.id().equals(id))
        .forEach(Operation::forget);
  }

  /** Adds the settings for new certificates to a request. */
  public static ObjectNode describe(ObjectNode request, ClusterConfiguration configuration) {
    algorithm(configuration).ifPresent(name -> request.put("algorithm", name));
    if (configuration != null && configuration.caCertificateValidityPeriodDays != null) {
      request.put("validityDays", configuration.caCertificateValidityPeriodDays);
    }
    return request.put("externalEtcd", ControlPlaneSpecs.externalEtcd(configuration));
  }

  static Optional<String> algorithm(ClusterConfiguration configuration) {
    return Optional.ofNullable(configuration).map(given -> given.encryptionAlgorithm);
  }

  public static ClusterConfiguration configuration(KubeadmControlPlane controlPlane) {
    return controlPlane.getSpec().kubeadmConfigSpec == null
        ? null
        : controlPlane.getSpec().kubeadmConfigSpec.clusterConfiguration;
  }
}
