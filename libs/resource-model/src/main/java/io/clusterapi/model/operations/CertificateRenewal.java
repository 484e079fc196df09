package io.clusterapi.model.operations;

import io.clusterapi.model.Groups;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The annotations and the condition for the renewal of a control plane's certificates. */
public final class CertificateRenewal {
  /** On a KubeadmControlPlane: {@link #AUTOMATIC}, which is the default, or {@link #MANUAL}. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/certificate-renewal";

  public static final String AUTOMATIC = "automatic";
  public static final String MANUAL = "manual";

  /** Upstream's annotation. A KubeadmConfig records the date, and a Machine overrides it. */
  public static final String EXPIRY = "machine.cluster.x-k8s.io/certificates-expiry";

  /** A KubeadmControlPlane has this condition only while it is False. */
  public static final String CONDITION = "CertificatesCurrent";

  /**
   * The reason of the condition RollingOut while the running spec cannot start a renewal's Machine.
   * An edit that keeps the version then passes every hold.
   */
  public static final String FAILED = "RenewalFailed";

  private CertificateRenewal() {}

  /** The date in a value of {@link #EXPIRY}; empty if the value is null or not RFC 3339. */
  public static Optional<Instant> parseExpiry(String text) {
    try {
      return Optional.ofNullable(text)
          .map(OffsetDateTime::parse)
          .filter(date -> date.getYear() >= 0 && date.getYear() <= 9999)
          .map(OffsetDateTime::toInstant);
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
