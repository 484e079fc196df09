package io.clusterapi.waiting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.model.conditions.Conditions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The meaning of every reason in conditions, events and failed operations. The entries are plain
 * lines in the resources {@code reasons/*.txt}, so clusterctl needs no parser to read them.
 */
public final class ReasonCatalog {
  /**
   * @param cause the answer of {@link Waits} when this reason stops a cluster. It is None if the
   *     reason stops no cluster, or if other facts decide the answer.
   * @param fault whether something has failed that waiting alone may not mend
   * @param section the first line of the entry's file
   */
  public record Entry(String reason, Cause cause, boolean fault, String meaning, String section) {}

  /** Other providers choose their own reasons. By upstream's convention, a failure ends so. */
  public static final String FAULT_SUFFIX = "Failed";

  private static final List<String> FILES =
      List.of(
          "any-object",
          "clusters",
          "rollouts",
          "machines",
          "control-planes",
          "snapshots",
          "orders",
          "any-provider",
          "aws",
          "azure",
          "docker",
          "maas",
          "vsphere",
          "bridge",
          "v1beta1");

  private static final Map<String, Entry> ENTRIES = readAll();

  private ReasonCatalog() {}

  public static List<Entry> entries() {
    return List.copyOf(ENTRIES.values());
  }

  public static Optional<Entry> find(String reason) {
    return Optional.ofNullable(ENTRIES.get(reason));
  }

  /** Whether a condition reports a fault. The page's {@code faults.js} has the same rule. */
  public static boolean isFault(String status, String reason) {
    Entry entry = ENTRIES.get(reason);
    return entry == null
        ? status.equals(Conditions.FALSE) && reason.endsWith(FAULT_SUFFIX)
        : !status.equals(Conditions.TRUE) && entry.fault();
  }

  public static Cause causeOf(String reason) {
    return find(reason).map(Entry::cause).orElse(Cause.None);
  }

  private static Map<String, Entry> readAll() {
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (String file : FILES) {
      List<String> lines = readLines("/reasons/" + file + ".txt");
      String section = lines.getFirst().substring(1).strip();
      for (String line : lines) {
        if (!line.isBlank() && !line.startsWith("#")) {
          Entry entry = parse(line, section);
          if (entries.put(entry.reason(), entry) != null) {
            throw new IllegalStateException("The reason " + entry.reason() + " has two entries");
          }
        }
      }
    }
    return entries;
  }

  private static Entry parse(String line, String section) {
    String[] cells = line.split("\\|", -1);
    if (cells.length != 4 || !List.of("fault", "-").contains(cells[2].strip())) {
      throw new IllegalStateException(
          "Expected 'reason | cause or - | fault or - | sentence', found: " + line);
    }
    String cause = cells[1].strip();
    return new Entry(
        cells[0].strip(),
        cause.equals("-") ? Cause.None : Cause.valueOf(cause),
        cells[2].strip().equals("fault"),
        cells[3].strip(),
        section);
  }

  private static List<String> readLines(String resource) {
    try (InputStream in = ReasonCatalog.class.getResourceAsStream(resource)) {
      return new String(Objects.requireNonNull(in, resource).readAllBytes(), UTF_8)
          .lines()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
