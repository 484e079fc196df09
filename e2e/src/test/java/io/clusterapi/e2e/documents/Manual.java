package io.clusterapi.e2e.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** Reads the files that the manual consists of, or is made from, and writes Markdown. */
public final class Manual {
  public static final Path ROOT = Path.of(System.getProperty("capi.root", "..")).toAbsolutePath();

  /** The other pages of docs/reference are written by hand. */
  private static final Set<String> GENERATED =
      Set.of("kinds.md", "clusterctl.md", "settings.md", "reasons.md", "pinned.md");

  private static final YAMLMapper YAML = new YAMLMapper();

  private Manual() {}

  public static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static JsonNode yaml(Path file) {
    try {
      return YAML.readTree(file.toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static boolean isGenerated(Path page) {
    return page.getParent().endsWith("reference")
        && GENERATED.contains(page.getFileName().toString());
  }

  /** The anchor that is made of a heading where the documents are shown. */
  static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
  }

  /** Plain text in which Markdown finds no markup. */
  static String escaped(String text) {
    return text.strip().replaceAll("\\s+", " ").replaceAll("[\\\\*<\\[]", "\\\\$0");
  }

  static String row(String... cells) {
    StringBuilder row = new StringBuilder("|");
    for (String cell : cells) {
      row.append(' ').append(cell.replace("|", "\\|")).append(" |");
    }
    return row.append('\n').toString();
  }

  static String tableHead(String... cells) {
    return "\n" + row(cells) + "|" + "---|".repeat(cells.length) + "\n";
  }
}
