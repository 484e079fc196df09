package io.clusterapi.model.pinned;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** The table {@code pinned/facts.txt}. */
public final class PinnedFacts {
  /** One row of the table. */
  public record Fact(String name, String value, String meaning, String source, String date) {}

  private static final List<Fact> ALL = read();

  private PinnedFacts() {}

  public static List<Fact> all() {
    return ALL;
  }

  public static String value(String name) {
    return ALL.stream()
        .filter(fact -> fact.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no pinned fact is named " + name))
        .value();
  }

  /** The items of a fact whose value is a list. */
  public static List<String> values(String name) {
    return List.of(value(name).split(" "));
  }

  private static List<Fact> read() {
    try (InputStream table = PinnedFacts.class.getResourceAsStream("/pinned/facts.txt")) {
      return new String(table.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" \\| ", -1))
          .map(cells -> new Fact(cells[0], cells[1], cells[2], cells[3], cells[4]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
