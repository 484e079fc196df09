package io.clusterapi.http.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.certificates.Pem;
import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemEncodingTest {
  @TempDir Path folder;
  private X509Certificate authority;

  @BeforeEach
  void takeAnAuthorityOfTheJdk() throws Exception {
    TrustManagerFactory system = TrustManagerFactory.getInstance("PKIX");
    system.init((KeyStore) null);
    authority = ((X509TrustManager) system.getTrustManagers()[0]).getAcceptedIssuers()[0];
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileWithAByteOrderMarkIsRead(String charset) throws IOException {
    Path file = write("\uFEFF# Zürich\n", charset);

    assertThat(PemFiles.certificates(TextFiles::read, file, "ca")).containsExactly(authority);
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE"})
  void anotherEncodingIsNamedWithTheSettingAndTheFile(String charset) throws IOException {
    Path file = write("# Zürich\n", charset);

    assertThatThrownBy(() -> PemFiles.certificates(TextFiles::read, file, "capi.postgres.tls.ca"))
        .hasMessageContainingAll("capi.postgres.tls.ca", "ca.pem", "save the file as UTF-8");
  }

  private Path write(String comment, String charset) throws IOException {
    return Files.write(
        folder.resolve("ca.pem"), (comment + Pem.encode(authority)).getBytes(charset));
  }
}
