package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.InitConfiguration;
import io.clusterapi.model.bootstrap.JoinConfiguration;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.CertificateRenewal;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks when the certificates of each Machine expire. They are read after the Machine has joined.
 * A user may renew them by hand, so they are read again each day of their last month, and before
 * the Machine is replaced for them.
 */
public final class CertificateExpiry {
  public static final String READ = "read-certificate-expiry";

  private static final int API_SERVER_PORT = 6443;
  private static final Duration INTERVAL = Duration.ofDays(1);
  private static final Duration INTERVAL_WHEN_EXPIRED = Duration.ofMinutes(5);

  /** The first read waits this long for the end of a rollout or of scaling. */
  private static final Duration FIRST_READ_DELAY = Duration.ofHours(1);

  private CertificateExpiry() {}

  /**
   * The expiry from the user's annotation on the Machine, else as it was read; empty if unknown.
   */
  public static Optional<Instant> of(ControlPlaneMachine machine) {
    return overridden(machine).or(() -> recorded(machine));
  }

  /** The date in the user's annotation on the Machine. */
  public static Optional<Instant> overridden(ControlPlaneMachine machine) {
    return machine.desired().flatMap(desired -> annotated(desired.getMeta().getAnnotations()));
  }

  /** The date that was last read from the Machine's API server. */
  public static Optional<Instant> recorded(ControlPlaneMachine machine) {
    return machine.config().flatMap(config -> annotated(Metadata.annotations(config)));
  }

  private static Optional<Instant> annotated(Map<String, String> annotations) {
    return CertificateRenewal.parseExpiry(annotations.get(Labels.CERTIFICATES_EXPIRY));
  }

  /** Whether the replacement is due, by the user's date or by one that was checked since then. */
  static boolean needsReplacement(
      KubeadmControlPlane controlPlane,
      ControlPlaneMachine machine,
      ControlPlaneMemory memory,
      Instant now) {
    return RenewalSchedule.due(controlPlane, machine)
        .filter(due -> !now.isBefore(due))
        .filter(due -> overridden(machine).isPresent() || !checkedAt(machine, memory).isBefore(due))
        .isPresent();
  }

  private static Instant checkedAt(ControlPlaneMachine machine, ControlPlaneMemory memory) {
    return CertificateRenewal.parseExpiry(memory.certificatesConfirmed().get(machine.name()))
        .orElse(Instant.EPOCH);
  }

  public static void plan(ControlPlaneScope scope) {
    if (!scope.initialized()) {
      return;
    }
    Map<String, String> checks = new TreeMap<>();
    Set<String> readable = new HashSet<>();
    for (ControlPlaneMachine machine : scope.machines()) {
      Instant checked = checkedAt(machine, scope.memory());
      if (isReadable(machine, scope)) {
        readable.add(machine.uid());
        if (check(machine, scope)) {
          checked = scope.now();
          // This plan still sees the old date, and its own writes cause no further plan.
          scope.wakeAt(scope.now());
        }
      } else if (!scope.connected() && recorded(machine).filter(scope.now()::isAfter).isPresent()) {
        // When an expired cluster answers again, somebody has probably renewed its certificates.
        continue;
      }
      if (checked.isAfter(Instant.EPOCH)) {
        checks.put(machine.name(), checked.toString());
      }
    }
    scope.operations(READ).stream()
        .filter(read -> !readable.contains(read.key()))
        .forEach(Operation::forget);
    if (!checks.equals(scope.memory().certificatesConfirmed())) {
      scope.remember(scope.memory().withCertificatesConfirmed(checks));
    }
  }

  private static boolean isReadable(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.connected()
        && !scope.isLeaving(machine)
        && !machine.nodeName().isEmpty()
        && machine.config().isPresent();
  }

  /** Reads the date when that is due. Returns true if a check has just ended. */
  private static boolean check(ControlPlaneMachine machine, ControlPlaneScope scope) {
    Operation read = scope.operation(READ, machine.uid());
    return switch (read.take(Requests.AFTER_FAILURE)) {
      case NOT_BEGUN -> {
        Instant next = nextRead(machine, scope);
        if (scope.now().isBefore(next)) {
          scope.wakeAt(next);
        } else {
          begin(read, machine, scope);
        }
        yield false;
      }
      case SUCCEEDED -> {
        record(parseExpiry(read), machine, scope);
        yield true;
      }
      case UNDER_WAY, FAILED -> read.problem().isPresent() && trustsRecord(machine, scope);
    };
  }

  private static Instant nextRead(ControlPlaneMachine machine, ControlPlaneScope scope) {
    Instant expiry = recorded(machine).orElse(null);
    if (expiry == null) {
      boolean settled =
          scope.machines().size() == ControlPlaneSpecs.replicas(scope.object())
              && scope.machines().stream().allMatch(scope.upToDate()::test);
      return settled ? scope.now() : UpToDate.requestedAt(machine).plus(FIRST_READ_DELAY);
    }
    Instant last = checkedAt(machine, scope.memory());
    // A KubeadmConfig inherits the annotations of the machine template.
    boolean inherited = last.equals(Instant.EPOCH) && overridden(machine).isPresent();
    if (inherited || last.isAfter(scope.now())) {
      return scope.now();
    }
    // A day before the warning, so that a renewal by hand prevents it.
    Instant lastMonth = expiry.minus(RenewalSchedule.WARNING).minus(INTERVAL);
    Instant regular =
        last.isBefore(lastMonth)
            ? lastMonth
            : last.plus(last.isBefore(expiry) ? INTERVAL : INTERVAL_WHEN_EXPIRED);
    return Stream.concat(
            Stream.of(regular, expiry), RenewalSchedule.due(scope.object(), machine).stream())
        .filter(last::isBefore)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** A read that keeps failing delays the renewal by at most half of the remaining time. */
  private static boolean trustsRecord(ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<Instant> expiry = recorded(machine).filter(scope.now()::isBefore);
    Optional<Instant> due =
        RenewalSchedule.due(scope.object(), machine)
            .filter(checkedAt(machine, scope.memory())::isBefore);
    if (expiry.isEmpty() || due.isEmpty()) {
      return false;
    }
    Instant limit = due.get().plus(Duration.between(due.get(), expiry.get()).dividedBy(2));
    if (scope.now().isBefore(limit)) {
      scope.wakeAt(limit);
      return false;
    }
    return true;
  }

  private static void begin(Operation read, ControlPlaneMachine machine, ControlPlaneScope scope) {
    ObjectNode request = scope.request();
    request.put("node", machine.nodeName());
    request.put("port", port(machine.config().orElseThrow()));
    read.begin(
        request.toString(),
        Note.of(
            ControlPlaneReason.ReadingCertificate,
            "reading when the certificates on Node %s expire",
            machine.nodeName()));
  }

  private static void record(Instant expiry, ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (!recorded(machine).equals(Optional.of(expiry))) {
      KubeadmConfig next = Mapper.copy(machine.config().orElseThrow(), KubeadmConfig.class);
      Metadata.setAnnotation(next, Labels.CERTIFICATES_EXPIRY, expiry.toString());
      scope.effect(
          new Effect.Update(
              next,
              Note.of(
                  ControlPlaneReason.ReadingCertificate, "its certificates expire at %s", expiry)));
    }
  }

  private static Instant parseExpiry(Operation read) {
    String result = read.state().orElseThrow().result().orElse("{}");
    return Instant.parse(Requests.parse(result).path("end").asText());
  }

  private static int port(KubeadmConfig config) {
    Integer port = null;
    JoinConfiguration join = config.getSpec().joinConfiguration;
    InitConfiguration init = config.getSpec().initConfiguration;
    if (join != null && join.controlPlane != null && join.controlPlane.localAPIEndpoint != null) {
      port = join.controlPlane.localAPIEndpoint.bindPort;
    } else if (join == null && init != null && init.localAPIEndpoint != null) {
      port = init.localAPIEndpoint.bindPort;
    }
    return port == null ? API_SERVER_PORT : port;
  }
}
