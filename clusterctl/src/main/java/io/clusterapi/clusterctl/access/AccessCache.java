package io.clusterapi.clusterctl.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Keeps a credential between two runs of kubectl, in a file that only its user may read. */
public record AccessCache(Path file) {
  private static final Duration RENEW_BEFORE = Duration.ofSeconds(30);

  /**
   * @param identity all that decides which credential a request gets
   */
  public static AccessCache in(Path home, List<String> identity) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(String.join("\n", identity).getBytes(UTF_8));
      return new AccessCache(
          home.resolve(".kube/cache/clusterctl")
              .resolve(HexFormat.of().formatHex(digest) + ".json"));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support SHA-256", e);
    }
  }

  /** Empty if there is none, or if it is damaged or about to end. */
  public Optional<Access> find(Instant now) {
    try {
      JsonNode stored = Mapper.json().readTree(Files.readString(file));
      return Optional.of(new Access(stored.path("grant"), stored.path("key").asText()))
          .filter(access -> now.plus(RENEW_BEFORE).isBefore(access.end()));
    } catch (IOException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  public void put(Access access) throws IOException {
    ObjectNode stored =
        Mapper.json().createObjectNode().put("key", access.key()).set("grant", access.grant());
    // A temporary file is readable only by its owner.
    Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), "draft", "");
    try {
      Files.move(Files.writeString(draft, stored.toString()), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
