package io.clusterapi.provider.contract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The tables of unsupported fields in the guide. */
final class FieldsPage {
  private static final String PAGE = "docs/reference/fields.md";

  private FieldsPage() {}

  /**
   * A row of a provider's tables.
   *
   * @param path kind and path, as in {@link DeclaredFields#paths}
   * @param value JSON that is refused; null when the field has no effect
   * @param text the message, or the reason why the field has no effect
   */
  record Line(String path, String value, String text) {
    boolean refused() {
      return value != null;
    }

    /** Whether a field is this one or nested in it. */
    boolean covers(String other) {
      return other.equals(path) || other.startsWith(path + ".") || other.startsWith(path + "[]");
    }

    /** Whether a refused field is this one, nested in it, or contains it. */
    boolean names(String other) {
      boolean whole = path.endsWith(" spec");
      return (refused() || whole) && covers(other)
          || path.startsWith(other + ".")
          || path.startsWith(other + "[]");
    }
  }

  static List<Line> of(String provider) {
    List<Line> lines = new ArrayList<>();
    String heading = "";
    for (String text : read()) {
      if (text.startsWith("## ")) {
        heading = text.substring(3).trim();
      } else if (heading.equalsIgnoreCase(provider) && text.startsWith("| `")) {
        lines.addAll(lines(text));
      }
    }
    return lines;
  }

  private static List<Line> lines(String text) {
    List<String> cells =
        Arrays.stream(text.split("(?<!\\\\)\\|"))
            .map(cell -> cell.replace("\\|", "|").trim())
            .filter(cell -> !cell.isEmpty())
            .toList();
    String value = cells.size() == 3 ? bare(cells.get(1)) : null;
    String message = cells.getLast();
    return paths(bare(cells.get(0))).map(path -> new Line(path, value, message)).toList();
  }

  /** {@code spec.{a, b}.id} stands for {@code spec.a.id} and {@code spec.b.id}. */
  private static Stream<String> paths(String cell) {
    int open = cell.indexOf('{');
    int close = cell.indexOf('}');
    return open < 0
        ? Stream.of(cell)
        : Arrays.stream(cell.substring(open + 1, close).split(", "))
            .map(name -> cell.substring(0, open) + name + cell.substring(close + 1));
  }

  private static String bare(String cell) {
    return cell.replace("`", "");
  }

  private static List<String> read() {
    Path folder = Path.of("").toAbsolutePath();
    while (folder != null && !Files.exists(folder.resolve(PAGE))) {
      folder = folder.getParent();
    }
    if (folder == null) {
      throw new IllegalStateException(
          PAGE + " is in no folder above " + Path.of("").toAbsolutePath());
    }
    try {
      return Files.readAllLines(folder.resolve(PAGE));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
