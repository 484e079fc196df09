package io.clusterapi.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A value parsed from files. A read of the value checks the files for changes, at most every few
 * seconds.
 */
public final class ReloadedFiles<T> implements Supplier<T> {
  private static final System.Logger LOG = System.getLogger(ReloadedFiles.class.getName());
  private static final long CHECK_INTERVAL = Duration.ofSeconds(5).toNanos();

  /** Parses the texts of the files. */
  public interface Parser<T> {
    /**
     * @throws Exception if the files do not match, for example while they are replaced
     */
    T parse(List<String> texts) throws Exception;
  }

  private final String key;
  private final List<Path> files;
  private final Parser<T> parser;
  private final LongSupplier nanos;
  private List<String> state;
  private long checkedAt;
  private volatile T value;

  /**
   * @param key the setting that names the files, for messages
   * @throws IllegalStateException when they cannot be read
   */
  public ReloadedFiles(String key, List<Path> files, Parser<T> parser) {
    this(key, files, parser, System::nanoTime);
  }

  ReloadedFiles(String key, List<Path> files, Parser<T> parser, LongSupplier nanos) {
    this.key = key;
    this.files = files;
    this.parser = parser;
    this.nanos = nanos;
    try {
      this.state = readStamps();
      this.value = read();
      this.checkedAt = nanos.getAsLong();
    } catch (Exception e) {
      throw new IllegalStateException(describeFailure(e), e);
    }
  }

  @Override
  public T get() {
    if (nanos.getAsLong() - checkedAt >= CHECK_INTERVAL) {
      reloadIfChanged();
    }
    return value;
  }

  private synchronized void reloadIfChanged() {
    long now = nanos.getAsLong();
    if (now - checkedAt < CHECK_INTERVAL) {
      return;
    }
    checkedAt = now;
    try {
      List<String> current = readStamps();
      if (!current.equals(state)) {
        value = read();
        state = current;
        LOG.log(
            System.Logger.Level.INFO,
            "%s: %s has changed and was read again".formatted(key, files.get(0)));
      }
    } catch (Exception e) {
      // The last value stays until the files are valid again.
      LOG.log(System.Logger.Level.WARNING, describeFailure(e));
    }
  }

  private List<String> readStamps() throws IOException {
    List<String> state = new ArrayList<>();
    for (Path file : files) {
      state.add(Files.getLastModifiedTime(file) + " " + Files.size(file));
    }
    return state;
  }

  private T read() throws Exception {
    List<String> texts = new ArrayList<>();
    for (Path file : files) {
      texts.add(Files.readString(file));
    }
    return parser.parse(texts);
  }

  private String describeFailure(Exception e) {
    return "%s: cannot use %s (%s: %s)"
        .formatted(key, files, e.getClass().getSimpleName(), e.getMessage());
  }
}
