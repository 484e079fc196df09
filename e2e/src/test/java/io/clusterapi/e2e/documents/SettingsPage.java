package io.clusterapi.e2e.documents;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.documents.SettingsInCode.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The page of settings: meanings from each module's settings.yaml, defaults from the code. */
public record SettingsPage(List<Setting> settings, List<Use> uses) {
  static final List<String> SECTIONS =
      List.of(
          "All services",
          "Kafka",
          "PostgreSQL",
          "Services with a store",
          "cluster-svc",
          "machine-svc",
          "controlplane-svc",
          "Gateway",
          "Providers",
          "Local stack",
          "Simulator");

  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  /**
   * An entry of a settings.yaml.
   *
   * @param key a part in angle brackets stands for any name
   * @param standard the default in words, where the code has no literal for it
   */
  public record Setting(
      String module, String section, String key, String meaning, Optional<String> standard) {
    Matcher matcher(Use use) {
      String pattern = key.replace(".", "\\.").replaceAll("<[a-z]+>", "([a-z-]+)");
      return Pattern.compile(pattern).matcher(use.key());
    }

    boolean describes(Use use) {
      return key.contains("<") ? matcher(use).matches() : key.equals(use.key());
    }
  }

  public static SettingsPage read() throws IOException {
    SettingsPage page = new SettingsPage(new ArrayList<>(), new ArrayList<>());
    Matcher module = MODULE.matcher(Manual.text(Manual.ROOT.resolve("pom.xml")));
    while (module.find()) {
      page.uses.addAll(SettingsInCode.of(module.group(1)));
      page.readEntries(module.group(1));
    }
    return page;
  }

  private void readEntries(String module) {
    Path file = Manual.ROOT.resolve(module).resolve("settings.yaml");
    if (!Files.exists(file)) {
      return;
    }
    for (var section : Manual.yaml(file).properties()) {
      for (var entry : section.getValue().properties()) {
        JsonNode value = entry.getValue();
        settings.add(
            new Setting(
                module,
                section.getKey(),
                entry.getKey(),
                (value.isObject() ? value.path("meaning") : value).asText(),
                Optional.ofNullable(value.path("default").textValue())));
      }
    }
  }

  String render() {
    StringBuilder page =
        new StringBuilder(
            """
            # Settings

            Generated from the code and from each module's `settings.yaml`. \
            [Configuration](../guide/configuration.md) says how to set a key, and how to write durations.
            The simulator's times are milliseconds.
            """);
    for (String section : SECTIONS) {
      page.append("\n## ").append(section).append('\n');
      page.append(Manual.tableHead("key", "default", "meaning"));
      settings.stream()
          .filter(setting -> setting.section().equals(section))
          .sorted(Comparator.comparing(Setting::key))
          .forEach(setting ->
              page.append(
                  Manual.row(
                      "`" + setting.key() + "`",
                      defaultInCode(setting).or(setting::standard).orElse("none"),
                      setting.meaning())));
    }
    return page.toString();
  }

  /** Where services or the keys of a pattern differ, each value comes with its name. */
  public Optional<String> defaultInCode(Setting setting) {
    List<Use> found =
        uses.stream().filter(use -> setting.describes(use) && use.standard().isPresent()).toList();
    if (found.stream().map(Use::standard).distinct().count() <= 1) {
      return found.stream().findFirst().flatMap(Use::standard).map(value -> "`" + value + "`");
    }
    return Optional.of(
        found.stream()
            .map(use -> (nameOf(setting, use) + " `" + use.standard().orElseThrow() + "`").strip())
            .distinct()
            .collect(joining(", ")));
  }

  private static String nameOf(Setting setting, Use use) {
    Matcher key = setting.matcher(use);
    if (key.matches() && key.groupCount() > 0) {
      return key.group(key.groupCount());
    }
    return use.module().startsWith("services/") ? use.module().replace("services/", "") : "";
  }
}
