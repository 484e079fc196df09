package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.PemKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;

/**
 * The input is read as PEM text, and as the content of each type of block, which gets it past
 * base64. For the blocks, the project's two readers of keys must agree.
 */
final class PemTarget implements FuzzTarget {
  private static final List<String> KEY_LABELS =
      List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY");

  @Override
  public boolean accepts(byte[] input) {
    String text = new String(input, ISO_8859_1);
    convertForKafka(text);
    boolean accepted = acceptsKey(text);
    accepted |= acceptsCertificate(text);
    accepted |= acceptsCertificate(Pem.encode("CERTIFICATE", input));
    for (String label : KEY_LABELS) {
      String block = Pem.encode(label, input);
      Optional<String> converted = convertForKafka(block);
      if (acceptsKey(block)) {
        assertThat(converted).contains(Pem.toPkcs8(block));
        accepted = true;
      }
    }
    return accepted;
  }

  private static boolean acceptsCertificate(String pem) {
    Optional<X509Certificate> read = read(() -> Pem.certificate(pem));
    read.ifPresent(first -> assertThat(Pem.certificate(Pem.encode(first))).isEqualTo(first));
    return read.isPresent();
  }

  private static boolean acceptsKey(String pem) {
    Optional<PrivateKey> read = read(() -> Pem.privateKey(pem));
    read.ifPresent(key -> assertThat(Pem.privateKey(Pem.encode(key))).isEqualTo(key));
    return read.isPresent();
  }

  private static <T> Optional<T> read(Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (PemException _) {
      return Optional.empty();
    }
  }

  private static Optional<String> convertForKafka(String pem) {
    try {
      return Optional.of(PemKey.pkcs8(pem, "capi.kafka.key-file"));
    } catch (WrongSetting _) {
      return Optional.empty();
    }
  }

  /** The project commits no real keys, so these are generated. */
  @Override
  public Stream<byte[]> seeds() throws GeneralSecurityException, IOException {
    CertificateAuthority authority = CertificateAuthority.create("fuzzed", Instant.EPOCH);
    List<byte[]> seeds = new ArrayList<>();
    seeds.add((authority.certificatePem() + authority.keyPem()).getBytes(ISO_8859_1));
    seeds.add(Pem.certificate(authority.certificatePem()).getEncoded());
    for (String algorithm : List.of("RSA", "EC", "Ed25519")) {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      if (!algorithm.equals("Ed25519")) {
        // The default sizes depend on the JDK.
        generator.initialize(algorithm.equals("RSA") ? 512 : 256);
      }
      byte[] pkcs8 = generator.generateKeyPair().getPrivate().getEncoded();
      PrivateKeyInfo info = PrivateKeyInfo.getInstance(pkcs8);
      byte[] inner = algorithm.equals("EC") ? withCurve(info) : info.getPrivateKey().getOctets();
      seeds.add(pkcs8);
      seeds.add(inner);
      seeds.add(Pem.encode(algorithm + " PRIVATE KEY", inner).getBytes(ISO_8859_1));
    }
    return seeds.stream();
  }

  /** The key in SEC 1, with the curve that PKCS #8 keeps outside of it. */
  private static byte[] withCurve(PrivateKeyInfo info) throws IOException {
    return new ECPrivateKey(
            256,
            ECPrivateKey.getInstance(info.parsePrivateKey()).getKey(),
            info.getPrivateKeyAlgorithm().getParameters())
        .getEncoded();
  }
}
