package io.clusterapi.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import javax.crypto.Cipher;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@EnabledOnOs(OS.LINUX)
class NativeCryptographyTest {
  private static final AlgorithmParameterSpec RSA_2048 =
      new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4);

  /** Several TLS records. */
  private static final int MESSAGE_BYTES = 40_000;

  private enum KeyType {
    RSA("RSA", "SHA256withRSA"),
    RSA_PSS("RSASSA-PSS", "SHA256withRSAandMGF1"),
    P256("EC", "SHA256withECDSA"),
    P384("EC", "SHA384withECDSA"),
    P521("EC", "SHA512withECDSA"),
    ED25519("Ed25519", "Ed25519"),
    ED448("Ed448", "Ed448");

    final String algorithm;
    final String signature;

    KeyType(String algorithm, String signature) {
      this.algorithm = algorithm;
      this.signature = signature;
    }

    KeyPair generate() throws GeneralSecurityException {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(
          switch (this) {
            case RSA, RSA_PSS -> RSA_2048;
            case P256 -> new ECGenParameterSpec("secp256r1");
            case P384 -> new ECGenParameterSpec("secp384r1");
            case P521 -> new ECGenParameterSpec("secp521r1");
            case ED25519, ED448 -> new NamedParameterSpec(algorithm);
          });
      return generator.generateKeyPair();
    }
  }

  /** A certificate, and a CA with the same type of key that has signed it. */
  private record Identity(X509Certificate authority, X509Certificate certificate, KeyPair keys) {}

  @TempDir Path directory;

  @Test
  void tlsAcceptsTheSameProtocolsAndKeysAsWithJavasOwnProviders() throws Exception {
    Map<KeyType, KeyPair> keys = new EnumMap<>(KeyType.class);
    for (KeyType type : KeyType.values()) {
      keys.put(type, type.generate());
    }
    Map<String, String> plain = connectAll(keys);

    assertThat(NativeCryptography.prefer()).isTrue();
    Provider first = Security.getProviders()[0];
    try {
      assertThat(Cipher.getInstance("AES/GCM/NoPadding").getProvider()).isSameAs(first);
      assertThat(connectAll(keys)).containsExactlyEntriesOf(plain);
    } finally {
      Security.removeProvider(first.getName());
    }
    assertThat(plain)
        .allSatisfy((peers, outcome) ->
            assertThat(outcome)
                .as(peers)
                .contains(peers.matches(".*server (RSA_PSS|ED448).*") ? "private key" : "AES_256"));
  }

  /** The library is unpacked into the temporary directory, and loaded from there. */
  @Test
  void aProcessThatCannotLoadTheLibrarySilentlyUsesJavasOwnProviders() throws Exception {
    Path file = Files.createFile(directory.resolve("no-directory"));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dcom.amazon.corretto.crypto.provider.tmpdir=" + file,
                "-cp",
                System.getProperty("java.class.path"),
                PrintProvider.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .isEqualToIgnoringNewLines("false SunJCE");
    assertThat(process.waitFor()).isZero();
  }

  static final class PrintProvider {
    private PrintProvider() {}

    public static void main(String[] arguments) throws GeneralSecurityException {
      boolean available = NativeCryptography.prefer();
      System.out.println(
          available + " " + Cipher.getInstance("AES/GCM/NoPadding").getProvider().getName());
    }
  }

  /** Uses each type of key on each side, with each protocol. */
  private Map<String, String> connectAll(Map<KeyType, KeyPair> keys) throws Exception {
    Map<String, String> outcomes = new TreeMap<>();
    Identity usual = createIdentity(KeyType.P256, keys.get(KeyType.P256));
    for (KeyType type : KeyType.values()) {
      Identity identity = createIdentity(type, keys.get(type));
      for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
        outcomes.put(protocol + ", server " + type, connect(protocol, identity, usual));
        outcomes.put(protocol + ", client " + type, connect(protocol, usual, identity));
      }
    }
    return outcomes;
  }

  /** Returns what the two sides negotiated, or why the server's files were rejected. */
  private String connect(String protocol, Identity server, Identity client) throws Exception {
    ServingCertificate serving;
    try {
      serving =
          new ServingCertificate(
              "setting",
              Files.writeString(directory.resolve("tls.crt"), Pem.encode(server.certificate())),
              Files.writeString(
                  directory.resolve("tls.key"), Pem.encode(server.keys().getPrivate())));
    } catch (IllegalStateException e) {
      return e.getMessage();
    }
    SSLContext serverSide = createContext(new KeyManager[] {serving}, client);
    SSLContext clientSide =
        createContext(
            Tls.keyManagers(List.of(client.certificate()), client.keys().getPrivate()), server);
    byte[] message = new byte[MESSAGE_BYTES];
    new Random(1).nextBytes(message);
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (SSLServerSocket listener =
        (SSLServerSocket) serverSide.getServerSocketFactory().createServerSocket(0, 1, loopback)) {
      listener.setNeedClientAuth(true);
      FutureTask<SSLSession> echo = new FutureTask<>(() -> echo(listener));
      new Thread(echo).start();
      try (SSLSocket socket =
          (SSLSocket)
              clientSide.getSocketFactory().createSocket(loopback, listener.getLocalPort())) {
        socket.setEnabledProtocols(new String[] {protocol});
        socket.getOutputStream().write(message);
        assertThat(socket.getInputStream().readNBytes(MESSAGE_BYTES)).isEqualTo(message);
      }
      SSLSession session = echo.get();
      assertThat(session.getPeerCertificates()).containsExactly(client.certificate());
      return session.getProtocol() + " " + session.getCipherSuite();
    }
  }

  private static SSLSession echo(SSLServerSocket listener) throws IOException {
    try (SSLSocket socket = (SSLSocket) listener.accept()) {
      socket.getOutputStream().write(socket.getInputStream().readNBytes(MESSAGE_BYTES));
      return socket.getSession();
    }
  }

  private static SSLContext createContext(KeyManager[] own, Identity peer)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own, new TrustManager[] {Tls.trustManager(List.of(peer.authority()))}, null);
    return context;
  }

  private static Identity createIdentity(KeyType type, KeyPair keys)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    return new Identity(sign(type, keys, "CN=ca"), sign(type, keys, "CN=peer"), keys);
  }

  private static X509Certificate sign(KeyType type, KeyPair keys, String subject)
      throws GeneralSecurityException, OperatorCreationException, IOException {
    JcaContentSignerBuilder signer = new JcaContentSignerBuilder(type.signature);
    if (type == KeyType.RSA_PSS) {
      signer.setProvider(new BouncyCastleProvider());
    }
    Instant now = Instant.now();
    // The JDK caches parsed certificates with their keys, so each needs its own serial number.
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    new X500Principal("CN=ca"),
                    BigInteger.valueOf(System.nanoTime()).abs(),
                    Date.from(now.minus(Duration.ofHours(1))),
                    Date.from(now.plus(Duration.ofHours(1))),
                    new X500Principal(subject),
                    keys.getPublic())
                .addExtension(
                    Extension.basicConstraints, true, new BasicConstraints(subject.equals("CN=ca")))
                .build(signer.build(keys.getPrivate())));
  }
}
