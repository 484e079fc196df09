package io.clusterapi.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.certificates.ManagementCertificates;
import io.clusterapi.certificates.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagementPkiTest {
  private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

  @TempDir Path folder;
  private StateFolder state;
  private ManagementPki pki;

  @BeforeEach
  void make() {
    state = new StateFolder(folder.resolve(".local"));
    pki = new ManagementPki(state);
    pki.ensure(16443, NOW);
  }

  @Test
  void theGatewaysCertificateServesTheLoopbackAddress() throws Exception {
    X509Certificate certificate = Pem.certificate(Files.readString(pki.gatewayCertificate()));
    certificate.verify(
        Pem.certificate(Files.readString(pki.authorityCertificate())).getPublicKey());
    assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
    assertThat(certificate.getSubjectAlternativeNames())
        .extracting(name -> name.get(1).toString())
        .containsExactlyInAnyOrder("127.0.0.1", "localhost");
  }

  @Test
  void theAdministratorBelongsToTheAdminsGroup() throws Exception {
    X509Certificate certificate = Pem.certificate(Files.readString(pki.adminCertificate()));
    certificate.verify(
        Pem.certificate(Files.readString(pki.authorityCertificate())).getPublicKey());
    assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=admin,O=capi:admins");
    assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
    assertThat(AdminTls.context(pki).getProtocol()).isEqualTo("TLS");
  }

  @Test
  void theKubeconfigHasTheCertificatesAndNoToken() throws Exception {
    assertThat(Files.readString(state.adminKubeconfig()))
        .contains("server: https://127.0.0.1:16443")
        .contains(
            "certificate-authority-data: "
                + Base64.getEncoder()
                    .encodeToString(Files.readAllBytes(pki.authorityCertificate())))
        .contains("client-key-data: ")
        .doesNotContain("token");
  }

  @Test
  void onlyTheOwnerCanReadKeysAndSecrets() throws Exception {
    for (Path file :
        List.of(
            state.adminKubeconfig(),
            state.internalToken(),
            state.secretsKey(),
            state.postgresPassword(),
            pki.gatewayKey(),
            pki.adminKey(),
            state.pki().resolve("ca.key"))) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .as(file.toString())
          .isEqualTo("rw-------");
    }
    assertThat(Base64.getDecoder().decode(ManagementPki.secret(state.secretsKey()))).hasSize(32);
  }

  @Test
  void anotherStartKeepsAllFiles() throws Exception {
    List<Path> kept =
        List.of(
            pki.authorityCertificate(),
            pki.gatewayCertificate(),
            pki.adminCertificate(),
            state.internalToken(),
            state.secretsKey());
    List<String> before = read(kept);
    pki.ensure(16443, NOW.plus(Duration.ofDays(300)));
    assertThat(read(kept)).isEqualTo(before);
  }

  @Test
  void everyStartLeavesCertificatesThatAreValidForAYear() throws Exception {
    String authority = Files.readString(pki.authorityCertificate());
    String gateway = Files.readString(pki.gatewayCertificate());
    for (int age : new int[] {330, 400}) {
      Instant start = NOW.plus(Duration.ofDays(age));
      pki.ensure(16443, start);
      for (Path certificate : List.of(pki.gatewayCertificate(), pki.adminCertificate())) {
        assertThat(Pem.certificate(Files.readString(certificate)).getNotAfter().toInstant())
            .as("%s of a stack started after %d days", certificate.getFileName(), age)
            .isAfterOrEqualTo(start.plus(Duration.ofDays(365)));
      }
    }
    assertThat(Files.readString(pki.authorityCertificate())).isEqualTo(authority);
    assertThat(Files.readString(pki.gatewayCertificate())).isNotEqualTo(gateway);
  }

  @Test
  void aKeyWithoutItsCertificateIsReplaced() throws Exception {
    Files.delete(pki.adminCertificate());
    String orphan = Files.readString(pki.adminKey());
    pki.ensure(16443, NOW);
    assertThat(pki.adminCertificate()).exists();
    assertThat(Files.readString(pki.adminKey())).isNotEqualTo(orphan);
  }

  @Test
  void aStartAfterElevenYearsRenewsTheCa() throws Exception {
    Instant later = NOW.plus(Duration.ofDays(11 * 366));
    pki.ensure(16443, later);
    validate(certificate(pki.gatewayCertificate()), certificate(pki.authorityCertificate()), later);
  }

  @Test
  void aCopyOfTheKubeconfigOutlivesEachRenewalOfTwelveYears() throws Exception {
    for (int day = 300; day < 12 * 365; day += 300) {
      X509Certificate copiedCa = certificate(pki.authorityCertificate());
      X509Certificate copiedAdmin = certificate(pki.adminCertificate());
      Instant now = renewOnDay(day);
      validate(certificate(pki.gatewayCertificate()), copiedCa, now);
      validate(copiedAdmin, certificate(pki.authorityCertificate()), now);
    }
    theGatewaysCertificateServesTheLoopbackAddress();
    onlyTheOwnerCanReadKeysAndSecrets();
  }

  @Test
  void aRenewalKeepsWhatTheUserHasAddedAndFinishesAfterAnInterruption() throws Exception {
    ManagementPki other = new ManagementPki(new StateFolder(folder.resolve("other")));
    other.ensure(1, NOW);
    String otherContexts = Files.readString(other.state().adminKubeconfig());
    String otherCa = Files.readString(other.authorityCertificate());
    String edited = Files.readString(state.adminKubeconfig()) + otherContexts;
    Files.writeString(pki.authorityCertificate(), otherCa, StandardOpenOption.APPEND);
    Files.writeString(pki.gatewayCertificate(), Files.readString(other.gatewayCertificate()));
    renewOnDay(2000);
    Files.writeString(state.adminKubeconfig(), edited);

    renewOnDay(2000);

    assertThat(Files.readString(state.adminKubeconfig()))
        .contains(ManagementCertificates.base64(pki.authorityCertificate()))
        .contains(ManagementCertificates.base64(pki.adminCertificate()))
        .contains(ManagementCertificates.base64(pki.adminKey()))
        .endsWith(otherContexts);
    assertThat(Files.readString(pki.authorityCertificate())).endsWith(otherCa);
    assertThat(pki.gatewayCertificate()).hasSameTextualContentAs(other.gatewayCertificate());
  }

  private Instant renewOnDay(int day) throws Exception {
    Instant now = NOW.plus(Duration.ofDays(day));
    new ManagementCertificates(state.pki()).renew(state.adminKubeconfig(), now);
    return now;
  }

  private static X509Certificate certificate(Path file) throws Exception {
    return Pem.certificate(Files.readString(file));
  }

  /** Unlike the JDK, kubectl and curl also check the CA's own dates. */
  private static void validate(X509Certificate leaf, X509Certificate ca, Instant at)
      throws Exception {
    ca.checkValidity(Date.from(at));
    PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(ca, null)));
    trust.setRevocationEnabled(false);
    trust.setDate(Date.from(at));
    CertPathValidator.getInstance("PKIX")
        .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(leaf)), trust);
  }

  private static List<String> read(List<Path> files) throws Exception {
    List<String> texts = new ArrayList<>();
    for (Path file : files) {
      texts.add(Files.readString(file));
    }
    return texts;
  }
}
