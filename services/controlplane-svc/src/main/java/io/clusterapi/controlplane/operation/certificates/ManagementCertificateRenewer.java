package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.certificates.InternalCertificates;
import io.clusterapi.certificates.ManagementCertificates;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.PlainWords;
import io.quarkus.runtime.Startup;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Renews the management API's certificates in a local stack, whose launcher does not stay. */
@Startup
@Singleton
class ManagementCertificateRenewer implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(ManagementCertificateRenewer.class);

  /** Timers stand still while a machine is suspended, so a short one watches the wall clock. */
  private static final Duration TICK = Duration.ofMinutes(1);

  private static final Duration INTERVAL = Duration.ofDays(1);

  private volatile Instant checked = Instant.EPOCH;
  private volatile Trouble trouble;

  ManagementCertificateRenewer(
      Vertx vertx,
      @ConfigProperty(name = "capi.pki.management-directory") Optional<String> directory) {
    directory
        .map(name -> Path.of(name).toAbsolutePath())
        .ifPresent(path ->
            vertx.setPeriodic(
                TICK.toMillis(),
                _ -> {
                  if (Duration.between(checked, Instant.now()).abs().compareTo(INTERVAL) >= 0) {
                    vertx.executeBlocking(() -> renew(path));
                  }
                }));
  }

  /** After a failure, each tick tries again. */
  private Void renew(Path directory) {
    Instant now = Instant.now();
    try {
      new ManagementCertificates(directory)
          .renew(directory.resolveSibling("admin.kubeconfig"), now);
      InternalCertificates.in(directory).renew(now);
      checked = now;
      trouble = null;
    } catch (IOException | RuntimeException e) {
      if (trouble == null) {
        LOG.warnf("cannot renew the certificates in %s: %s", directory, e.getMessage());
      }
      trouble =
          new Trouble(
              "renewal",
              "The management API's certificates cannot be renewed (%s). Fix or restore the files in capi.pki.management-directory; the log has details."
                  .formatted(PlainWords.known(e).orElse("a file is unusable")));
    }
    return null;
  }

  @Override
  public Optional<Trouble> trouble() {
    return Optional.ofNullable(trouble);
  }
}
