package io.clusterapi.certificates;

import io.clusterapi.failure.Explained;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A value parsed from files. A read of the value checks the files for changes, at most every few
 * seconds.
 */
public final class ReloadedFiles<T> implements Supplier<T> {
  private static final System.Logger LOG = System.getLogger(ReloadedFiles.class.getName());
  private static final long CHECK_INTERVAL = Duration.ofSeconds(5).toNanos();

  /** The newest reader of each setting's file, so that the health check finds all of them. */
  private static final Map<Source, ReloadedFiles<?>> READERS = new ConcurrentHashMap<>();

  private record Source(String key, Path file) {}

  /** The files cannot be read or parsed. The message is for the operator. */
  private static final class Unusable extends IllegalStateException implements Explained {
    private static final long serialVersionUID = 1L;
    private final String key;

    Unusable(String key, List<Path> files, Exception cause) {
      super("%s: cannot use %s: %s".formatted(key, files, detail(cause)), cause);
      this.key = key;
    }

    private static String detail(Exception cause) {
      return PlainWords.known(cause)
          .orElseGet(() -> PlainWords.withoutClasses(String.valueOf(cause.getMessage())));
    }

    @Override
    public String plainWords() {
      return "the file in the setting %s cannot be used (%s)"
          .formatted(
              key,
              PlainWords.known(getCause())
                  .orElse("its content is invalid; see the log for details"));
    }
  }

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

  /** Null while the files are valid. */
  private volatile Unusable unusable;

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
      throw new Unusable(key, files, e);
    }
    READERS.put(new Source(key, files.getFirst()), this);
  }

  /**
   * The files of a service that have become unusable since it read them.
   *
   * @param settings the service's value of a setting
   */
  public static List<HealthIndicator.Trouble> troubles(
      Function<String, Optional<String>> settings) {
    return READERS.entrySet().stream()
        .filter(reader ->
            settings
                .apply(reader.getKey().key())
                .filter(file -> Path.of(file).equals(reader.getKey().file()))
                .isPresent())
        .flatMap(reader -> reader.getValue().trouble().stream())
        .sorted(Comparator.comparing(HealthIndicator.Trouble::job))
        .toList();
  }

  private Optional<HealthIndicator.Trouble> trouble() {
    reloadIfChanged();
    return Optional.ofNullable(unusable)
        .map(why ->
            new HealthIndicator.Trouble(
                key,
                ("The service still uses the file's previous content, because %s."
                        + " Fix the file before the service restarts.")
                    .formatted(why.plainWords())));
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
            "%s: %s has changed and was read again".formatted(key, files.getFirst()));
      }
      unusable = null;
    } catch (Exception e) {
      // The last value stays until the files are valid again.
      unusable = new Unusable(key, files, e);
      LOG.log(System.Logger.Level.WARNING, unusable.getMessage());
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
      texts.add(TextFiles.read(file));
    }
    return parser.parse(texts);
  }
}
