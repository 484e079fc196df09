package io.clusterapi.embedded.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/**
 * Lets librdkafka before 2.6.1 log in, on which Debian 12's kcat is built. It repeats its own nonce
 * before the server's, which Kafka 3 accepted and Kafka 4 rejects. This class converts exactly that
 * message to the standard one. Kafka still verifies the proof.
 */
public final class LibrdkafkaScramServer extends ScramSaslServer {
  private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

  private final ScramFormatter scram = new ScramFormatter(MECHANISM);
  private final AtomicReference<ScramCredential> credential;
  private String clientFirst;
  private String serverFirst;

  private LibrdkafkaScramServer(
      Map<String, ?> settings, CallbackHandler users, AtomicReference<ScramCredential> credential)
      throws NoSuchAlgorithmException {
    super(
        MECHANISM,
        settings,
        callbacks -> {
          users.handle(callbacks);
          for (Callback callback : callbacks) {
            if (callback instanceof ScramCredentialCallback found) {
              credential.set(found.scramCredential());
            }
          }
        });
    this.credential = credential;
  }

  /** Call it before Kafka registers its own provider. */
  static void register() {
    Provider provider = new Provider("capi-scram", "1", "SCRAM for older librdkafka clients") {};
    provider.put("SaslServerFactory." + MECHANISM.mechanismName(), Factory.class.getName());
    Security.addProvider(provider);
  }

  /** The JDK creates it by its name. */
  public static final class Factory extends ScramSaslServerFactory {
    @Override
    public SaslServer createSaslServer(
        String mechanism,
        String protocol,
        String server,
        Map<String, ?> settings,
        CallbackHandler users)
        throws SaslException {
      try {
        return new LibrdkafkaScramServer(settings, users, new AtomicReference<>());
      } catch (NoSuchAlgorithmException e) {
        throw new SaslException("The JDK cannot compute " + mechanism, e);
      }
    }
  }

  @Override
  public byte[] evaluateResponse(byte[] response) throws SaslException {
    String message = new String(response, UTF_8);
    if (serverFirst == null) {
      byte[] challenge = super.evaluateResponse(response);
      clientFirst = message.split(",", 3)[2];
      serverFirst = new String(challenge, UTF_8);
      return challenge;
    }
    String standard = "c=biws,r=" + nonce(serverFirst);
    String repeated = "c=biws,r=" + nonce(clientFirst) + nonce(serverFirst);
    if (!message.startsWith(repeated + ",p=")) {
      return super.evaluateResponse(response);
    }
    try {
      // RFC 5802: the proof is the client's key XOR a signature of the exchange.
      byte[] storedKey = credential.get().storedKey();
      byte[] proof = Base64.getDecoder().decode(message.substring((repeated + ",p=").length()));
      byte[] clientKey = ScramFormatter.xor(proof, sign(storedKey, repeated));
      super.evaluateResponse(
          encode(standard + ",p=", ScramFormatter.xor(clientKey, sign(storedKey, standard))));
      return encode("v=", sign(credential.get().serverKey(), repeated));
    } catch (InvalidKeyException | IllegalArgumentException e) {
      throw new SaslException("The client's proof is malformed", e);
    }
  }

  private byte[] sign(byte[] key, String clientFinal) throws InvalidKeyException {
    return scram.hmac(key, String.join(",", clientFirst, serverFirst, clientFinal).getBytes(UTF_8));
  }

  private static String nonce(String message) {
    return Stream.of(message.split(","))
        .filter(field -> field.startsWith("r="))
        .findFirst()
        .orElseThrow()
        .substring("r=".length());
  }

  private static byte[] encode(String prefix, byte[] value) {
    return (prefix + Base64.getEncoder().encodeToString(value)).getBytes(UTF_8);
  }
}
