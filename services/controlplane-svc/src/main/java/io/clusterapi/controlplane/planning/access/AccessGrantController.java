package io.clusterapi.controlplane.planning.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.AccessGrant;
import io.clusterapi.model.operations.AccessGrantSpec;
import io.clusterapi.model.operations.AccessGrantStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.order.Order;
import io.clusterapi.model.order.Orders;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.clusterapi.schemas.WrongSetting;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Has a grant's certificate signed, and deletes the grant when that ends (ADR 0064). */
public final class AccessGrantController implements Controller<AccessGrant> {
  public static final String SIGN = "sign-access-certificate";

  /** The administrator's limit for the lifetime of a certificate. */
  private static final String LIMIT_SETTING = "capi.access.max-lifetime";

  /** Grants are part of their cluster's snapshot, so one user must not fill it. */
  private static final int MOST_FOR_A_USER = 20;

  /** A refused grant stays until its client has read why. */
  private static final Duration REFUSAL_KEPT = Duration.ofMinutes(1);

  private enum Act implements Reason {
    SigningCertificate,
    AccessGranted,
    AccessEnded
  }

  private final Duration limit;

  /**
   * @throws WrongSetting for a limit that the API's own bounds contradict
   */
  public AccessGrantController(Duration limit) {
    if (limit.toSeconds() < AccessGrantSpec.MIN_SECONDS
        || limit.toSeconds() > AccessGrantSpec.MAX_SECONDS) {
      throw new WrongSetting(
          "%s is %d seconds; it must be between 1M and 12H, such as 15M."
              .formatted(LIMIT_SETTING, limit.toSeconds()));
    }
    this.limit = limit;
  }

  @Override
  public Class<AccessGrant> type() {
    return AccessGrant.class;
  }

  @Override
  public boolean isAffectedBy(AccessGrant grant, Object change) {
    return !isSigned(grant)
        && !isRefused(grant)
        && (change instanceof ClusterDesired
            || change instanceof ClusterObserved
            || change instanceof Secret);
  }

  @Override
  public ResourcePlan<AccessGrant> plan(AccessGrant grant, ClusterSnapshot snapshot) {
    if (grant.getStatus() == null) {
      grant.setStatus(new AccessGrantStatus());
    }
    PlanningScope<AccessGrant, Void> scope = new PlanningScope<>(grant, snapshot, Void.class, null);
    Instant created = Instant.parse(grant.getMetadata().getCreationTimestamp());
    Instant end = created.plusSeconds(lifetimeSeconds(grant));
    if (!isSigned(grant) && !isRefused(grant) && scope.now().isBefore(end)) {
      decide(end, scope).writeTo(grant.getStatus(), grant, scope.now());
    }
    // A certificate keeps its end when the limit changes.
    if (isSigned(grant) && grant.getStatus().expiresAt != null) {
      end = Instant.parse(grant.getStatus().expiresAt);
    }
    // Release 0.4 stored the creator's finalizers.
    List.copyOf(grant.getFinalizers()).forEach(grant::removeFinalizer);
    Instant removal = isRefused(grant) ? created.plus(REFUSAL_KEPT) : end;
    if (scope.now().isBefore(removal)) {
      scope.wakeAt(removal);
    } else {
      scope.effect(
          new Effect.Delete(
              grant,
              new Note(
                  Act.AccessEnded,
                  isSigned(grant)
                      ? "its certificate has expired"
                      : "no certificate was issued for this AccessGrant")));
    }
    return scope.build();
  }

  private long lifetimeSeconds(AccessGrant grant) {
    Integer asked = grant.getSpec().expirationSeconds;
    return asked == null ? Math.min(AccessGrantSpec.DEFAULT_SECONDS, limit.toSeconds()) : asked;
  }

  private static boolean isSigned(AccessGrant grant) {
    return grant.getStatus() != null && grant.getStatus().certificate != null;
  }

  private static boolean isRefused(AccessGrant grant) {
    return Orders.isRefusal(Progress.of(grant.getStatus()));
  }

  /**
   * A grant needs no stored UID, and does not wait for its Cluster: it is refused as soon as that
   * Cluster is missing, and its client asks again.
   */
  private Progress decide(Instant end, PlanningScope<AccessGrant, Void> scope) {
    AccessGrant grant = scope.object();
    Order order = new Order(grant, grant.getSpec().clusterName, null);
    // A user may need access to find out why a deletion hangs.
    Optional<Progress> objection =
        order
            .findLoss(
                KnownCluster.of(scope.snapshot())
                    .map(cluster -> new Order.Target(cluster.uid(), false)))
            .or(order::findHold)
            .or(() -> findRefusal(grant, scope.snapshot()));
    if (objection.isEmpty()) {
      return sign(end, scope);
    }
    scope.operations().forEach(Operation::forget);
    return objection.get();
  }

  private Optional<Progress> findRefusal(AccessGrant grant, ClusterSnapshot snapshot) {
    String name = grant.getSpec().clusterName;
    Reference controlPlane = snapshot.view(ClusterDesired.class).orElseThrow().getControlPlaneRef();
    if (controlPlane != null && !controlPlane.getKind().equals("KubeadmControlPlane")) {
      return refuse(
          "NotSupported",
          ("spec.clusterName: the %s of Cluster %s does not expose its CA key, so no certificate"
                  + " can be issued; sign in with the authentication of that control plane's provider instead")
              .formatted(controlPlane.getKind(), name));
    }
    if (lifetimeSeconds(grant) > limit.toSeconds()) {
      return refuse(
          "LifetimeTooLong",
          ("spec.expirationSeconds: %d exceeds the limit of %d seconds in the setting %s; omit the"
                  + " field, run clusterctl get access again without --duration, or ask an"
                  + " administrator to raise the limit")
              .formatted(lifetimeSeconds(grant), limit.toSeconds(), LIMIT_SETTING));
    }
    if (!KnownCluster.of(snapshot).orElseThrow().initialized()) {
      return refuse(
          "ClusterNotReady",
          "Cluster " + name + " has no control plane yet; try again when it has one");
    }
    long held =
        snapshot.all(AccessGrant.class).stream()
            .filter(other ->
                other.getSpec().user.equals(grant.getSpec().user)
                    && !Metadata.uid(other).equals(Metadata.uid(grant)))
            .filter(other -> isSigned(other) || !snapshot.operations(Metadata.uid(other)).isEmpty())
            .count();
    return held < MOST_FOR_A_USER
        ? Optional.empty()
        : refuse(
            "TooManyGrants",
            ("You already have %d AccessGrants for Cluster %s, which is the limit; wait until one"
                    + " expires, or delete one")
                .formatted(held, name));
  }

  private static Optional<Progress> refuse(String reason, String message) {
    return Optional.of(Progress.stalled(reason, message));
  }

  private static Progress sign(Instant end, PlanningScope<AccessGrant, Void> scope) {
    AccessGrantSpec spec = scope.object().getSpec();
    Operation signing = scope.operation(SIGN);
    String act = "Signing the certificate";
    switch (signing.take(Requests.AFTER_FAILURE)) {
      case NOT_BEGUN ->
          signing.begin(
              Requests.of(KnownCluster.of(scope.snapshot()).orElseThrow(), scope.object())
                  .put("user", spec.user)
                  .put("role", spec.role)
                  .put("publicKey", spec.publicKey)
                  .put("end", end.toString())
                  .toString(),
              Note.of(
                  Act.SigningCertificate, "User %s asks for the role %s", spec.user, spec.role));
      case SUCCEEDED -> {
        OperationState signed = signing.state().orElseThrow();
        return hand(
            Requests.parse(signed.result().orElseThrow()),
            Instant.parse(Requests.parse(signed.intent().request()).path("end").asText()),
            scope);
      }
      case UNDER_WAY, FAILED -> {
        // The operation retries by itself, or begins again after a pause.
      }
    }
    return Progress.reconciling("Signing", signing.describe(act));
  }

  /** The note and the certificate are one commit, so no certificate is missing in the history. */
  private static Progress hand(
      JsonNode result, Instant end, PlanningScope<AccessGrant, Void> scope) {
    AccessGrantStatus status = scope.object().getStatus();
    status.certificate = result.path("certificate").textValue();
    status.serialNumber = result.path("serialNumber").textValue();
    status.server = result.path("server").textValue();
    status.serverName = result.path("serverName").textValue();
    status.authorities = result.path("authorities").textValue();
    status.expiresAt = end.toString();
    AccessGrantSpec spec = scope.object().getSpec();
    String message =
        "User %s has the role %s until %s, through the certificate with serial number %s"
            .formatted(spec.user, spec.role, end, status.serialNumber);
    scope.because(new Note(Act.AccessGranted, message));
    return Progress.ready("Granted", message);
  }
}
