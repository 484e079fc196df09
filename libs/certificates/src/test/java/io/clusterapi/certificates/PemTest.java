package io.clusterapi.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterapi.certificates.PemException.Problem;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemTest {
  private static final String AUTHORITY =
      CertificateAuthority.create("one", Instant.now()).certificatePem();

  @ParameterizedTest
  @CsvSource({"RSA,1024", "EC,256", "Ed25519,255"})
  void aKeyIsReadAsItWasWritten(String algorithm, int bits) throws Exception {
    KeyPair pair = generate(algorithm, bits);

    assertThat(Pem.privateKey(AUTHORITY + Pem.encode(pair.getPrivate()), pair.getPublic()))
        .isEqualTo(pair.getPrivate());
  }

  @Test
  void anRsaKeyMayBePkcs1() throws Exception {
    KeyPair pair = generate("RSA", 1024);

    assertThat(Pem.toPkcs8(Pem.encode("RSA PRIVATE KEY", unwrap(pair))))
        .isEqualTo(Pem.encode(pair.getPrivate()));
  }

  @ParameterizedTest
  @ValueSource(ints = {256, 384, 521})
  void anEcKeyMayBeSec1AfterItsParameters(int bits) throws Exception {
    KeyPair pair = generate("EC", bits);
    String pem =
        Pem.encode("EC PARAMETERS", new byte[3]) + Pem.encode("EC PRIVATE KEY", sec1(pair));

    assertThat(((ECPrivateKey) Pem.privateKey(pem.replace("\n", "\r\n"))).getS())
        .isEqualTo(((ECPrivateKey) pair.getPrivate()).getS());
  }

  @Test
  void theCertificateGivesTheCurveToAKeyThatNamesNone() throws Exception {
    KeyPair pair = generate("EC", 256);
    String pem = Pem.encode("EC PRIVATE KEY", unwrap(pair));

    assertThat(Pem.privateKey(pem, pair.getPublic())).isEqualTo(pair.getPrivate());
    assertRefused(() -> Pem.privateKey(pem), Problem.DAMAGED_KEY);
  }

  @Test
  void certificatesAreReadInOrderAmongOtherText() {
    CertificateAuthority two = CertificateAuthority.create("two", Instant.now());

    assertThat(Pem.certificates("# ä\n" + AUTHORITY + two.keyPem() + two.certificatePem() + "end"))
        .extracting(certificate -> certificate.getSubjectX500Principal().getName())
        .containsExactly("CN=one", "CN=two");
  }

  @Test
  void eachRefusalHasItsReason() throws Exception {
    String key = Pem.encode(generate("RSA", 1024).getPrivate());

    assertRefused(() -> Pem.certificates(key), Problem.NO_CERTIFICATE);
    assertRefused(
        () -> Pem.certificates(AUTHORITY + AUTHORITY.substring(0, 99)),
        Problem.DAMAGED_CERTIFICATE);
    assertRefused(() -> Pem.privateKey(AUTHORITY), Problem.NO_KEY);
    assertRefused(
        () -> Pem.privateKey(key.replace("PRIVATE", "ENCRYPTED PRIVATE")), Problem.ENCRYPTED_KEY);
    assertRefused(() -> Tls.keyManagers(AUTHORITY, key), Problem.OTHER_ALGORITHM);
  }

  @Test
  void noDamageToAKeyCausesAnotherException() throws Exception {
    byte[] key = sec1(generate("EC", 256));
    for (int at = 0; at < key.length; at++) {
      String cut = Pem.encode("EC PRIVATE KEY", Arrays.copyOf(key, at));
      assertRefused(() -> Pem.privateKey(cut), Problem.DAMAGED_KEY);
      byte[] changed = key.clone();
      changed[at] ^= (byte) 0x83;
      Throwable thrown =
          catchThrowable(() -> Pem.privateKey(Pem.encode("EC PRIVATE KEY", changed)));
      assertThat(thrown == null || thrown instanceof PemException).as("byte %d", at).isTrue();
    }
  }

  private static void assertRefused(ThrowingCallable reading, Problem problem) {
    assertThatThrownBy(reading)
        .hasNoCause()
        .isInstanceOfSatisfying(
            PemException.class, refusal -> assertThat(refusal.problem()).isEqualTo(problem));
  }

  private static KeyPair generate(String algorithm, int bits) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  private static byte[] unwrap(KeyPair pair) {
    return PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded()).getPrivateKey().getOctets();
  }

  /** As OpenSSL writes it: with the curve and the public point. */
  private static byte[] sec1(KeyPair pair) throws Exception {
    ECPrivateKey key = (ECPrivateKey) pair.getPrivate();
    SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
    return new org.bouncycastle.asn1.sec.ECPrivateKey(
            key.getParams().getOrder().bitLength(),
            key.getS(),
            info.getPublicKeyData(),
            info.getAlgorithm().getParameters())
        .getEncoded();
  }
}
