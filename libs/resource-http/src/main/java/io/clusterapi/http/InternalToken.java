package io.clusterapi.http;

import io.clusterapi.certificates.ReloadedFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The secret that the services of one installation share ({@code capi.internal.token-file}). A
 * client with this secret can make requests on behalf of any user. The file has a token on each
 * line: the first is sent, and all are accepted. It is read again when it changes.
 */
public final class InternalToken {
  private static final int SHORTEST = 16;

  private final Supplier<List<String>> tokens;

  private InternalToken(Supplier<List<String>> tokens) {
    this.tokens = tokens;
  }

  /** A token given as text. */
  public static InternalToken of(String token) {
    return new InternalToken(() -> List.of(token));
  }

  /**
   * Reads the file.
   *
   * @throws IllegalStateException if the key is not set, the file cannot be read or holds less than
   *     16 characters; the message names the key and the file, never its content
   */
  public static InternalToken read(Optional<String> file) {
    String path =
        file.filter(text -> !text.isBlank())
            .orElseThrow(() ->
                new IllegalStateException(
                    "capi.internal.token-file is not set: set it to a file with the token that"
                        + " all services share (at least "
                        + SHORTEST
                        + " characters)"));
    return read("capi.internal.token-file", Path.of(path));
  }

  /** Reads the tokens of another setting, whose file has the same format. */
  public static InternalToken read(String setting, Path file) {
    return new InternalToken(
        new ReloadedFiles<>(setting, List.of(file), texts -> parse(texts.getFirst())));
  }

  private static List<String> parse(String text) {
    List<String> tokens = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    int shortest = tokens.stream().mapToInt(String::length).min().orElse(0);
    if (shortest < SHORTEST) {
      throw new IllegalStateException(
          "a line has %d characters, but each token must have at least %d"
              .formatted(shortest, SHORTEST));
    }
    return tokens;
  }

  /** Value of the Authorization header to send. */
  public String authorization() {
    return "Bearer " + tokens.get().getFirst();
  }

  /** All tokens, the one that is sent first. Other keys are derived from them. */
  public List<String> lines() {
    return tokens.get();
  }

  /** Compares in time that does not depend on where the difference is. */
  public boolean matches(String authorization) {
    if (authorization == null || !authorization.startsWith("Bearer ")) {
      return false;
    }
    byte[] shown = authorization.substring(7).strip().getBytes(StandardCharsets.UTF_8);
    return tokens.get().stream()
        .anyMatch(token -> MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), shown));
  }

  @Override
  public String toString() {
    return "InternalToken[redacted]";
  }
}
