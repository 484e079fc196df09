package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.CommandsPage;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.e2e.documents.SettingsPage;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.ReasonCatalog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public surface of this build, as a tree for {@link SurfaceComparison}. */
final class PublicSurface {
  static final Path ALERTS =
      Manual.ROOT.resolve("deploy/kubernetes/components/monitoring/rules.yaml");
  static final Map<Path, String> POLICIES = sources(".*/resources/policies/.*\\.txt", "");
  static final Map<Path, String> METERS = sources(".*\\.java", "import io.micrometer.");

  private static final Pattern LITERAL = Pattern.compile("`[^`]*`|\\d+");

  private PublicSurface() {}

  static ObjectNode read(JsonNode releasedFields) throws IOException, ReflectiveOperationException {
    ObjectNode surface = JsonNodeFactory.instance.objectNode();
    surface.set("commands", CommandSurface.read(CommandsPage.program()));
    surface.set("settings", settings(SettingsPage.read()));
    surface.set("routes", ApiSurface.routes());
    surface.set("fields", ApiSurface.fields());
    surface.set("metrics", MetricSurface.read(METERS));
    surface.set("permissions", PermissionSurface.read(POLICIES, releasedFields));
    ObjectNode names = surface.putObject("names");
    ReasonCatalog.entries()
        .forEach(entry -> names.withObjectProperty("reason").putObject(entry.reason()));
    Stream.of(Cause.values()).map(Cause::name).forEach(names.putObject("cause")::putObject);
    Manual.yaml(ALERTS).findValuesAsText("alert").forEach(names.putObject("alert")::putObject);
    for (Kind kind : Kinds.all()) {
      kind.shortNames()
          .forEach(name ->
              names.withObjectProperty("short name").putObject(name + " for " + kind.kind()));
    }
    for (Topic topic : Topics.ALL) {
      // A text and no list, since a consumer may misread a further type of record.
      String records =
          topic.records().stream()
              .map(Class::getSimpleName)
              .sorted()
              .collect(Collectors.joining(" "));
      surface
          .withObjectProperty("topics")
          .putObject(topic.name())
          .put("cleanup", topic.kind().cleanupPolicy())
          .put("records", records);
    }
    return surface;
  }

  static ObjectNode settings(SettingsPage page) {
    ObjectNode settings = JsonNodeFactory.instance.objectNode();
    for (SettingsPage.Setting setting : page.settings()) {
      String described = setting.standard().orElse("");
      // Of a default in words only the literals count, so that its wording can change.
      String value =
          page.defaultInCode(setting)
              .orElse(
                  LITERAL
                      .matcher(described)
                      .results()
                      .map(MatchResult::group)
                      .collect(Collectors.joining(", ")));
      ObjectNode entry = settings.putObject(setting.key());
      if (!value.isEmpty()) {
        entry.put("default", value.replace("`", ""));
      }
      if (described.equals("none, required")) {
        settings.withArrayProperty("required").add(setting.key());
      }
    }
    return settings;
  }

  /** The sources of libraries and services that match a path and contain a text. */
  private static Map<Path, String> sources(String path, String content) {
    Map<Path, String> found = new TreeMap<>();
    Pattern.compile("<module>((?:libs|services)/[^<]+)")
        .matcher(Manual.text(Manual.ROOT.resolve("pom.xml")))
        .results()
        .flatMap(module ->
            LastRelease.files(Manual.ROOT.resolve(module.group(1) + "/src/main")).stream())
        .filter(file -> file.toString().matches(path))
        .forEach(file -> found.put(Manual.ROOT.relativize(file), Manual.text(file)));
    found.values().removeIf(text -> !text.contains(content));
    return found;
  }
}
