package io.clusterapi.certificates;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServingCertificateTest {
  /**
   * A renewal replaces the two files one after the other, and the former pair must stay until then.
   */
  @Test
  void aCertificateWithAnotherKeyIsNotServed(@TempDir Path directory) throws IOException {
    Path certificate =
        Files.writeString(
            directory.resolve("tls.crt"),
            CertificateAuthority.create("new", Instant.now()).certificatePem());
    Path key =
        Files.writeString(
            directory.resolve("tls.key"),
            CertificateAuthority.create("old", Instant.now()).keyPem());

    assertThatThrownBy(() -> new ServingCertificate("setting", certificate, key))
        .hasMessageContaining("the private key does not match the certificate");
  }
}
