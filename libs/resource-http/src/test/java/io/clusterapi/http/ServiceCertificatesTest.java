package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.certificates.CertificateAuthority;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceCertificatesTest {
  private static final String GATEWAY = "capi.gateway.tls.certificate";
  private static final String KAFKA = "capi.kafka.tls.certificate";

  private final Instant now = Instant.now();
  private final CertificateAuthority ca = CertificateAuthority.create("ca", now);
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  @TempDir Path directory;

  @Test
  void anExpiredCertificateIsUnhealthyUntilItsFileIsRenewed() throws IOException {
    ServiceCertificates certificates = start(Map.of(GATEWAY, write(-1)));
    assertThat(daysLeft(GATEWAY)).isEqualTo(-1);
    assertThat(certificates.trouble().orElseThrow().text()).contains(GATEWAY, "expired at");

    write(90);

    assertThat(daysLeft(GATEWAY)).isEqualTo(90);
    assertThat(certificates.trouble()).isEmpty();
  }

  @Test
  void kafkasCertificateCountsAsItWasAtTheStart() throws IOException {
    start(Map.of(KAFKA, write(3)));
    write(90);
    assertThat(daysLeft(KAFKA)).isEqualTo(3);
  }

  @Test
  void aRetiredCaInABundleAndAFileOfAnotherPodDoNotCount() throws IOException {
    CertificateAuthority old = CertificateAuthority.create("old", now.minus(Duration.ofDays(4000)));
    Files.writeString(directory.resolve("ca.crt"), old.certificatePem() + ca.certificatePem());

    start(Map.of(GATEWAY, write(90), KAFKA, directory.resolve("absent.crt").toString()));

    assertThat(daysLeft("gateway-ca")).isEqualTo(3650);
    assertThat(metrics.getMeters()).hasSize(2);
  }

  private ServiceCertificates start(Map<String, String> settings) {
    return new ServiceCertificates(
        new SmallRyeConfigBuilder().withDefaultValues(settings).build(), metrics);
  }

  private String write(int daysLeft) throws IOException {
    Duration year = Duration.ofDays(365);
    Instant issued = now.plus(Duration.ofDays(daysLeft)).minus(year);
    String leaf =
        ca.issue("CN=a", CertificateAuthority.Use.BOTH, List.of(), year, issued).certificate();
    return Files.writeString(directory.resolve("tls.crt"), leaf + ca.certificatePem()).toString();
  }

  private double daysLeft(String certificate) {
    double end =
        metrics
            .get("capi.plane.certificate.end.timestamp.seconds")
            .tag("certificate", certificate)
            .gauge()
            .value();
    return (end - now.getEpochSecond()) / 86_400;
  }
}
