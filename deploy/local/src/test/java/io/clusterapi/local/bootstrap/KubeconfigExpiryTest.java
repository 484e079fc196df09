package io.clusterapi.local.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.certificates.CertificateAuthority;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigExpiryTest {
  @TempDir Path folder;

  @Test
  void theDateIsThatOfTheClientCertificate() throws Exception {
    Instant now = Instant.parse("2026-03-01T12:00:00Z");
    String certificate =
        CertificateAuthority.create("ca", now)
            .issue(
                "CN=admin", CertificateAuthority.Use.CLIENT, List.of(), Duration.ofDays(365), now)
            .certificate();
    String data = Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.UTF_8));

    assertThat(advice("client-certificate-data: " + data))
        .containsExactly(
            "This kubeconfig expires on 2027-03-01. During the six months before that date, fetch the renewed kubeconfig:",
            "  clusterctl get kubeconfig management -n team > renewed.kubeconfig");
  }

  @Test
  void aKubeconfigWithATokenHasNoDate() throws Exception {
    assertThat(advice("token: t")).isEmpty();
  }

  private List<String> advice(String user) throws Exception {
    Path file = Files.writeString(folder.resolve("kubeconfig"), "users: [{user: {" + user + "}}]");
    return KubeconfigExpiry.advice(file, "team", "management");
  }
}
