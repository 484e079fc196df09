package io.clusterapi.local.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.certificates.InternalCertificates;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.Tls;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinFileTest {
  @TempDir Path directory;

  @Test
  void onlyItsKeyOpensAnIntactFile() throws IOException {
    JoinFile content =
        new JoinFile(
            Clusterctl.version(),
            Map.of("environment", "A=b"),
            Map.of(SharedKeys.IDENTITY, "key"),
            "997");
    Path file = directory.resolve("a");
    String key = content.write(file);
    String other = content.write(directory.resolve("b"));

    assertThat(JoinFile.read(file, key + "\r\n")).isEqualTo(content);
    assertThatThrownBy(() -> content.write(file)).hasMessageContaining("already exists");
    assertThatThrownBy(() -> JoinFile.read(file, other)).hasMessageContaining("does not decrypt");
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));
    assertThatThrownBy(() -> JoinFile.read(file, key)).hasMessageContaining("damaged");
  }

  @Test
  void anotherVersionOrAPathOutsideIsRejected() {
    Path old = directory.resolve("old");
    String oldKey = new JoinFile("0.0.1", Map.of(), Map.of(), null).write(old);
    Path outside = directory.resolve("outside");
    String key =
        new JoinFile(Clusterctl.version(), Map.of("a/../../b", ""), Map.of(), null).write(outside);

    assertThatThrownBy(() -> JoinFile.read(old, oldKey)).hasMessageContaining("version 0.0.1");
    assertThatThrownBy(() -> JoinFile.read(outside, key))
        .hasMessageContaining("outside the installation");
  }

  @Test
  void serversTrustEachOtherAfterRenewingAtDifferentTimes() throws Exception {
    StateFolder first = new StateFolder(directory.resolve("first"));
    StateFolder second = new StateFolder(directory.resolve("second"));
    InternalCertificates one = InternalCertificates.in(first.pki());
    InternalCertificates two = InternalCertificates.in(second.pki());
    Instant start = Instant.now().minus(Duration.ofDays(11 * 365));
    one.ensure(start);
    new SharedKeys(first.root()).copyMissingTo(second);
    two.ensure(start);

    one.renew(Instant.now().minus(Duration.ofDays(300)));
    two.renew(Instant.now());

    assertThat(Files.readString(one.caCertificate()))
        .isNotEqualTo(Files.readString(two.caCertificate()));
    X509Certificate[] chain = {Pem.certificate(Files.readString(two.certificate()))};
    Tls.trustManager(Pem.certificates(Files.readString(one.caCertificate())))
        .checkClientTrusted(chain, "EC");
  }
}
