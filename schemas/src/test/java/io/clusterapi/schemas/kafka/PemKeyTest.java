package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys in the forms of OpenSSL and cert-manager are converted for Kafka. */
class PemKeyTest {
  @Test
  void anRsaKeyIsWrapped() throws Exception {
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
    rsa.initialize(2048);
    byte[] wrapped = rsa.generateKeyPair().getPrivate().getEncoded();
    // For a key of this size, version, algorithm and header take 26 bytes.
    byte[] bare = Arrays.copyOfRange(wrapped, 26, wrapped.length);

    assertThat(decoded(PemKey.pkcs8(pem("RSA PRIVATE KEY", bare), "key"))).isEqualTo(wrapped);
    assertThat(decoded(PemKey.pkcs8(pem("PRIVATE KEY", wrapped), "key"))).isEqualTo(wrapped);
  }

  @Test
  void anEllipticCurveKeyIsWrapped() throws Exception {
    String number = "0123456789abcdef".repeat(4);
    // Version 1, the number, the identifier of the curve prime256v1.
    byte[] bare = HexFormat.of().parseHex("30310201010420" + number + "a00a06082a8648ce3d030107");
    String parameters = "-----BEGIN EC PARAMETERS-----\nAAAA\n-----END EC PARAMETERS-----\n";

    byte[] key = decoded(PemKey.pkcs8(parameters + pem("EC PRIVATE KEY", bare), "key"));

    ECPrivateKey read =
        (ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
    assertThat(read.getS()).isEqualTo(new BigInteger(number, 16));
  }

  @Test
  void aFileGivesItsKeyOrSaysWhatIsWrong(@TempDir Path folder) throws Exception {
    KeyPairGenerator curves = KeyPairGenerator.getInstance("EC");
    curves.initialize(256);
    PublicKey certified = curves.generateKeyPair().getPublic();
    PublicKey other = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic();
    String number = "0123456789abcdef".repeat(4);
    // This key names no curve, so it takes that of its certificate.
    String text = pem("EC PRIVATE KEY", HexFormat.of().parseHex("30250201010420" + number));
    Path file = Files.writeString(folder.resolve("key"), "A comment\n" + text);
    Path cut = Files.writeString(folder.resolve("cut"), text.substring(0, 60));

    assertThat(((ECPrivateKey) PemFiles.key(Files::readString, file, certified, "key")).getS())
        .isEqualTo(new BigInteger(number, 16));
    assertThatThrownBy(() -> PemFiles.key(Files::readString, cut, certified, "key"))
        .hasMessage("key: the private key is damaged.");
    assertThatThrownBy(() -> PemFiles.certificates(Files::readString, file, "ca"))
        .hasMessageContaining("has no certificate");
    Files.writeString(file, pem("PRIVATE KEY", curves.generateKeyPair().getPrivate().getEncoded()));
    assertThatThrownBy(() -> PemFiles.key(Files::readString, file, other, "key"))
        .hasMessageContaining("does not match the certificate");
  }

  @Test
  void certificatesAreReadFromBetweenOtherBlocks(@TempDir Path folder) throws Exception {
    TrustManagerFactory system = TrustManagerFactory.getInstance("PKIX");
    system.init((KeyStore) null);
    X509Certificate known =
        ((X509TrustManager) system.getTrustManagers()[0]).getAcceptedIssuers()[0];
    String block = pem("CERTIFICATE", known.getEncoded());
    Path file =
        Files.writeString(
            folder.resolve("all"), pem("PRIVATE KEY", new byte[3]) + block + "A comment\n" + block);

    List<X509Certificate> read = PemFiles.certificates(Files::readString, file, "ca");

    assertThat(read).containsExactly(known, known);
    assertThat(PemFiles.trust(read).getAcceptedIssuers()).containsExactly(known);
  }

  private static String pem(String name, byte[] key) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(name, Base64.getMimeEncoder().encodeToString(key), name);
  }

  private static byte[] decoded(String pem) {
    return Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
  }
}
