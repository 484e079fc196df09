package io.clusterapi.local.settings;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The text of a {@code capi.properties}. Edits keep the user's comments and order.
 *
 * @param path names the file in messages
 */
public record SettingsFile(Path path, String text) {
  /** An entry with its continuation lines, a comment, or a blank line. */
  private static final Pattern LOGICAL_LINE =
      Pattern.compile("[ \\t]*[#!][^\\n]*\\n|(?:[^\\\\\\n]++|\\\\[\\s\\S])*+\\n?");

  /** An escape that nobody types by accident, or the continuation of a line. */
  private static final Pattern MEANT_ESCAPE =
      Pattern.compile("\\\\([\\\\ =:#!\\n]|u\\p{XDigit}{4})");

  private static final Pattern TRAILING_SPACE = Pattern.compile("[ \\t]$");

  public SettingsFile {
    text = text.lines().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** The {@code capi.properties} of a directory. */
  public static SettingsFile in(Path directory) {
    return read(directory.resolve("capi.properties"));
  }

  /** A missing file has no settings. */
  public static SettingsFile read(Path file) {
    try {
      return new SettingsFile(file, Files.exists(file) ? TextFiles.read(file) : "");
    } catch (IOException e) {
      throw new Failure("Cannot read %s: %s.".formatted(file, PlainWords.of(e)), "");
    }
  }

  /** The values by key, in a new map. */
  public Map<String, String> values() {
    return parse(text);
  }

  /** The same with that value in place of the key's lines, or at the end. */
  public SettingsFile with(String key, String value) {
    String line = escape(key).replaceAll("(?<!\\\\)[ =:#!]", "\\\\$0") + "=" + escape(value) + "\n";
    String old = values().get(key);
    if (old == null) {
      return new SettingsFile(path, text + (text.endsWith("\\\n") ? "\n" : "") + line);
    }
    return old.equals(value) ? this : replace(key, line);
  }

  public SettingsFile without(String key) {
    return replace(key, "");
  }

  /** Names each unknown key, each invalid value, and each value that a later line overrides. */
  public List<String> findProblems() {
    Map<String, String> effective = values();
    Set<String> problems = new LinkedHashSet<>();
    for (String line : logicalLines()) {
      parse(line)
          .forEach((key, value) -> {
            if (value.equals(effective.get(key))) {
              SettingCatalog.findProblem(key, value).ifPresent(problems::add);
            } else {
              problems.add(key + " is set twice, with different values. Remove one line.");
            }
          });
    }
    return List.copyOf(problems);
  }

  /** Names each line that is valid, but probably does not say what its writer meant. */
  public List<String> findSlips() {
    List<String> slips = new ArrayList<>();
    for (String line : logicalLines()) {
      parse(line)
          .forEach((key, value) -> {
            String plain = MEANT_ESCAPE.matcher(line).replaceAll("_");
            // A certificate has its line breaks as \n.
            if (plain.contains("\\") && !value.contains("-----BEGIN")) {
              slips.add(
                  "A single backslash in the value of %s is read as an escape character. Write it as two backslashes."
                      .formatted(key));
            }
            if (!value.isBlank() && TRAILING_SPACE.matcher(plain).find() && !isTrimmed(key)) {
              slips.add(
                  ("The value of %s ends with a space or a tab, which is read as part of the value."
                          + " Remove the trailing whitespace.")
                      .formatted(key));
            }
          });
    }
    return slips;
  }

  private static boolean isTrimmed(String key) {
    return SettingCatalog.typeOf(key).filter(SettingType::isQuotable).isPresent();
  }

  private SettingsFile replace(String key, String replacement) {
    return new SettingsFile(
        path,
        logicalLines().stream()
            .map(line -> parse(line).containsKey(key) ? replacement : line)
            .collect(Collectors.joining()));
  }

  private List<String> logicalLines() {
    return LOGICAL_LINE.matcher(text).results().map(MatchResult::group).toList();
  }

  private static String escape(String value) {
    return value
        .replace("\\", "\\\\")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replaceFirst("^\\s", "\\\\$0");
  }

  private Map<String, String> parse(String lines) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(lines));
    } catch (IOException | IllegalArgumentException e) {
      throw new Failure(
          "Cannot read %s: %s".formatted(path, e.getMessage()),
          "Write a backslash as two backslashes.");
    }
    Map<String, String> values = new TreeMap<>();
    properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
    return values;
  }

  /** Leaves out the text, which may hold passwords. */
  @Override
  public String toString() {
    return path.toString();
  }
}
