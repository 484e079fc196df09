package io.clusterapi.embedded.test;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives a Quarkus test a real broker and a real database:
 * {@code @QuarkusTestResource(EmbeddedStack.class)} or {@code @WithTestResource}. They are {@link
 * SharedServers} and outlive the test class.
 */
public final class EmbeddedStack implements QuarkusTestResourceLifecycleManager {

  @Override
  public Map<String, String> start() {
    Map<String, String> configuration = new HashMap<>(SharedServers.configuration());
    configuration.putAll(secrets());
    return configuration;
  }

  /** The keys that name files with secrets. */
  public static Map<String, String> secrets() {
    return Map.of(
        "capi.internal.token-file",
        secretFile("internal-token"),
        "capi.secrets.key-file",
        secretFile("secrets-key"));
  }

  /**
   * Writes a fixed key of 32 bytes in base64. The database may outlive a test's application, and
   * the next application must decrypt its Secrets. Otherwise an unpublished Secret in the journal
   * would block the relay.
   */
  private static String secretFile(String name) {
    byte[] bytes = sha256(name);
    try {
      Path file = Files.createTempFile("capi-" + name, "");
      file.toFile().deleteOnExit();
      Files.writeString(file, Base64.getEncoder().encodeToString(bytes));
      return file.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  @Override
  public void stop() {
    // The servers are shared by all test classes of this JVM and end with it.
  }
}
