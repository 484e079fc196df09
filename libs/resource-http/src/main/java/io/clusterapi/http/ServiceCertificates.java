package io.clusterapi.http;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.text.TextFiles;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;

/** Exports when the certificates of this process expire, and reports one that has expired. */
@Singleton
public class ServiceCertificates implements HealthIndicator {
  private static final String GATEWAY = "capi.gateway.tls.certificate";

  private static final List<String> CHAINS =
      List.of(
          GATEWAY,
          "capi.gateway.loopback.certificate",
          "capi.internal.tls.certificate",
          "capi.kafka.tls.certificate",
          "capi.postgres.tls.certificate",
          "capi.extensions.client-certificate");

  private static final List<String> CA_BUNDLES =
      List.of(
          "capi.gateway.client-ca",
          "capi.internal.tls.ca",
          "capi.kafka.tls.ca",
          "capi.kafka.oauth.ca",
          "capi.postgres.tls.ca",
          "capi.host.ca-file",
          "capi.oidc.ca-file",
          "capi.mirror.registry.ca-file");

  /** A chain expires with its first certificate, and a bundle of CAs with its last. */
  private static final Comparator<Instant> EARLIEST = Comparator.naturalOrder();

  private static final Comparator<Instant> LATEST = Comparator.reverseOrder();

  private final Map<String, Supplier<Optional<Instant>>> expiries = new TreeMap<>();

  public ServiceCertificates(Config config, MeterRegistry metrics) {
    CHAINS.forEach(key -> track(key, path(config, key), EARLIEST));
    CA_BUNDLES.forEach(key -> track(key, path(config, key), LATEST));
    track("gateway-ca", path(config, GATEWAY).map(file -> file.resolveSibling("ca.crt")), LATEST);
    track(
        "admin",
        path(config, "capi.pki.management-directory").map(pki -> pki.resolve("admin.crt")),
        EARLIEST);
    expiries.forEach((name, expiry) ->
        Gauge.builder(
                "capi.plane.certificate.end.timestamp.seconds",
                () -> expiry.get().map(end -> (double) end.getEpochSecond()).orElse(Double.NaN))
            .description("Expiry time of a management plane certificate")
            .tag("certificate", name)
            .register(metrics));
  }

  private static Optional<Path> path(Config config, String key) {
    return config.getOptionalValue(key, String.class).map(Path::of);
  }

  /** All Pods share their settings, but each mounts only the files that it uses. */
  private void track(String name, Optional<Path> file, Comparator<Instant> order) {
    if (file.filter(Files::isRegularFile).isEmpty()) {
      return;
    }
    if (name.contains(".kafka.")) {
      // Kafka's clients keep what they read at the start.
      Optional<Instant> inUse = read(file.get(), order);
      expiries.put(name, () -> inUse);
    } else {
      expiries.put(name, () -> read(file.get(), order));
    }
  }

  /** Empty for an unusable file, which the code that needs it reports. */
  private static Optional<Instant> read(Path file, Comparator<Instant> order) {
    try {
      return Pem.certificates(TextFiles.read(file)).stream()
          .map(certificate -> certificate.getNotAfter().toInstant())
          .min(order);
    } catch (IOException | PemException _) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<Trouble> trouble() {
    for (String key : CHAINS) {
      Optional<Instant> expiry = expiries.getOrDefault(key, Optional::empty).get();
      if (expiry.filter(Instant.now()::isAfter).isPresent()) {
        return Optional.of(
            new Trouble(
                "certificates",
                ("The certificate in the setting %s expired at %s."
                        + " To renew it, follow the runbook CapiPlaneCertificateExpires.")
                    .formatted(key, expiry.get())));
      }
    }
    return Optional.empty();
  }
}
