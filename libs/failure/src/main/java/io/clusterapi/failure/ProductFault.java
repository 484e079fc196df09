package io.clusterapi.failure;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Tells of a failure that no code expected. The words never quote the failure, which may hold a
 * secret. They carry an ID that the entry in the log carries too.
 */
public final class ProductFault {
  private static final int FRAMES_IN_ID = 3;

  private ProductFault() {}

  /**
   * Logs a failure, and returns a sentence for users. If the cause lies outside the product, such
   * as a full disk, the sentence names that cause.
   *
   * @param action what failed, as in "list the Secrets"
   * @param log takes the entry's text and the failure
   */
  public static String report(String action, Throwable failure, BiConsumer<String, Throwable> log) {
    log.accept("cannot %s (fault ID %s)".formatted(action, id(failure)), failure);
    return "cannot %s: %s".formatted(action, cause(failure));
  }

  /** The cause of a failure that the caller logs with its {@link #id}. */
  public static String cause(Throwable failure) {
    return PlainWords.known(failure)
        .orElseGet(() ->
            "this is a bug in the product; report it with the service's log entry for"
                + " fault ID "
                + id(failure));
  }

  /**
   * The same for each failure of one type at one place in the code. So a condition that shows it
   * does not change with each try.
   */
  public static String id(Throwable failure) {
    String place =
        PlainWords.chain(failure).stream()
            .map(one -> one.getClass().getName() + ownFrames(one))
            .collect(Collectors.joining());
    CRC32 sum = new CRC32();
    sum.update(place.getBytes(StandardCharsets.UTF_8));
    return "%08x".formatted(sum.getValue());
  }

  private static String ownFrames(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.clusterapi."))
        .limit(FRAMES_IN_ID)
        .map(frame -> frame.getFileName() + frame.getLineNumber())
        .collect(Collectors.joining());
  }
}
