package io.clusterapi.loop.persistence.seal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.ReloadedFiles;
import io.clusterapi.failure.Explained;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Encrypts the contents of stored Secrets: AES-256-GCM with a fresh nonce for each write, bound to
 * the Secret's UID, so that nobody can replace the contents of one Secret by those of another. The
 * key is not in the database. The key file has a key on each line: the first seals, and all open.
 *
 * <p>A key that leaves the file still opens until the process ends. So an edit cannot lock Secrets
 * that {@link Resealing} has not reached, or that another replica seals before it sees the edit.
 */
@ApplicationScoped
public class SecretSeal {
  private static final int NONCE = 12;
  private static final int TAG_BITS = 128;
  private static final String FIELD = "sealed";
  private static final Duration MISS_REMEMBERED = Duration.ofMinutes(5);

  private final SecureRandom random = new SecureRandom();
  private final Optional<String> keyFile;
  private volatile Supplier<Keys> keys;
  private volatile Miss lastMiss;

  /** Each key that this process has read. Only the parser of the file uses it. */
  private final Set<SecretKeySpec> seen = new LinkedHashSet<>();

  /**
   * @param listed the keys of the file, in its order
   * @param removed the keys that an earlier state of the file had
   */
  record Keys(List<SecretKeySpec> listed, List<SecretKeySpec> removed) {
    SecretKeySpec first() {
      return listed.getFirst();
    }

    Stream<SecretKeySpec> all() {
      return Stream.concat(listed.stream(), removed.stream());
    }
  }

  /** When these keys did not open a Secret, by {@link System#nanoTime}. */
  private record Miss(Keys keys, long at) {}

  /** No key opens a stored Secret. The message is fit for the Secret's readers. */
  public static final class SecretKeyMissing extends IllegalStateException implements Explained {
    private static final long serialVersionUID = 1L;

    SecretKeyMissing(String secret) {
      super(
          ("no key in capi.secrets.key-file decrypts Secret %s; an administrator must add the key"
                  + " that encrypted it to that file as another line")
              .formatted(secret));
    }

    @Override
    public String plainWords() {
      return "no key in capi.secrets.key-file decrypts a stored Secret; an administrator must add the"
          + " key that encrypted it to that file as another line";
    }
  }

  /**
   * @param keyFile {@code capi.secrets.key-file}: file with 32 random bytes in base64; only
   *     services that own Secrets need it
   */
  public SecretSeal(@ConfigProperty(name = "capi.secrets.key-file") Optional<String> keyFile) {
    this.keyFile = keyFile;
  }

  public static boolean isSecret(Kind kind) {
    return kind.group().isEmpty() && kind.kind().equals("Secret");
  }

  /** The object as it may be written to disk, encrypted. */
  public ObjectNode seal(ObjectNode secret) {
    ObjectNode contents = secret.objectNode();
    ObjectNode sealed = secret.deepCopy();
    for (String field : new String[] {"data", "stringData"}) {
      if (sealed.has(field)) {
        contents.set(field, sealed.remove(field));
      }
    }
    byte[] nonce = new byte[NONCE];
    random.nextBytes(nonce);
    byte[] body =
        crypt(Cipher.ENCRYPT_MODE, keys().first(), nonce, uid(secret), Mapper.toBytes(contents))
            .orElseThrow();
    sealed.put(
        FIELD,
        Base64.getEncoder()
            .encodeToString(ByteBuffer.allocate(NONCE + body.length).put(nonce).put(body).array()));
    return sealed;
  }

  /** The object as its readers see it, decrypted. */
  public ObjectNode open(ObjectNode sealed) {
    if (!sealed.has(FIELD)) {
      return sealed;
    }
    Keys known = keys();
    byte[] contents =
        known
            .all()
            .flatMap(key -> decrypt(sealed, key).stream())
            .findFirst()
            .orElseThrow(() -> {
              lastMiss = new Miss(known, System.nanoTime());
              return new SecretKeyMissing(name(sealed));
            });
    ObjectNode secret = sealed.deepCopy().without(FIELD);
    try {
      secret.setAll((ObjectNode) Mapper.json().readTree(contents));
      return secret;
    } catch (IOException e) {
      throw new IllegalStateException("a decrypted Secret is not JSON", e);
    }
  }

  static boolean isSealed(ObjectNode secret) {
    return secret.has(FIELD);
  }

  /** The key that opens a sealed Secret; empty if none of these does. */
  static Optional<SecretKeySpec> findKey(ObjectNode sealed, Keys keys) {
    return keys.all().filter(key -> decrypt(sealed, key).isPresent()).findFirst();
  }

  /** Whether the present keys have lately failed to open a Secret. */
  boolean hasMissed() {
    Miss miss = lastMiss;
    return miss != null
        && miss.keys().equals(keys())
        && System.nanoTime() - miss.at() < MISS_REMEMBERED.toNanos();
  }

  boolean hasKeyFile() {
    return keyFile.isPresent();
  }

  static String name(ObjectNode secret) {
    return secret.at("/metadata/namespace").asText() + "/" + secret.at("/metadata/name").asText();
  }

  private static String uid(ObjectNode secret) {
    return secret.path("metadata").path("uid").asText();
  }

  private static Optional<byte[]> decrypt(ObjectNode sealed, SecretKeySpec key) {
    byte[] bytes = Base64.getDecoder().decode(sealed.path(FIELD).asText());
    return crypt(
        Cipher.DECRYPT_MODE,
        key,
        Arrays.copyOf(bytes, NONCE),
        uid(sealed),
        Arrays.copyOfRange(bytes, NONCE, bytes.length));
  }

  /** Empty if the input was sealed with another key, or for another Secret. */
  private static Optional<byte[]> crypt(
      int mode, SecretKeySpec key, byte[] nonce, String uid, byte[] input) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
      cipher.updateAAD(uid.getBytes(StandardCharsets.UTF_8));
      return Optional.of(cipher.doFinal(input));
    } catch (AEADBadTagException _) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks AES-256-GCM", e);
    }
  }

  /** The keys as the file is now. It looks for a change at most every few seconds. */
  Keys keys() {
    if (keys == null) {
      readFile();
    }
    return keys.get();
  }

  private synchronized void readFile() {
    String file =
        keyFile.orElseThrow(() ->
            new IllegalStateException(
                "capi.secrets.key-file is not set; it must name a file with 32 random bytes in base64"));
    if (keys == null) {
      keys =
          new ReloadedFiles<>(
              "capi.secrets.key-file", List.of(Path.of(file)), texts -> take(texts.getFirst()));
    }
  }

  private Keys take(String text) {
    List<SecretKeySpec> listed = parse(text).stream().distinct().toList();
    seen.addAll(listed);
    return new Keys(listed, seen.stream().filter(key -> !listed.contains(key)).toList());
  }

  private static List<SecretKeySpec> parse(String text) {
    List<SecretKeySpec> parsed = new ArrayList<>();
    for (String line : text.strip().split("\\s+")) {
      // The decoder's own message would quote a character of the key.
      byte[] bytes = Base64.getMimeDecoder().decode(line);
      if (bytes.length != 32) {
        throw new IllegalStateException(
            "line %d decodes to %d bytes, but a key must be 32 bytes in base64"
                .formatted(parsed.size() + 1, bytes.length));
      }
      parsed.add(new SecretKeySpec(bytes, "AES"));
    }
    return parsed;
  }
}
