package io.clusterapi.e2e.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.model.waiting.Cause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whoever adds a reason or an obstacle must say which {@link Cause} tells it to the user. */
class StoppingReasonsTest {
  @Test
  void eachReasonHasItsCauseOrStopsNoCluster() throws IOException {
    JsonNode table =
        new YAMLMapper().readTree(getClass().getResourceAsStream("/stopping-reasons.yaml"));
    List<String> causes = Stream.of(Cause.values()).map(Cause::name).toList();

    assertThat(table.fieldNames()).toIterable().containsAll(findEnumsOfReasons());
    for (Map.Entry<String, JsonNode> entry : table.properties()) {
      JsonNode byCause = entry.getValue();
      assertThat(byCause.fieldNames()).toIterable().isSubsetOf(causes);
      assertThat(byCause.valueStream().flatMap(JsonNode::valueStream).map(JsonNode::asText))
          .as("stopping-reasons.yaml must list each constant of %s once", entry.getKey())
          .containsExactlyInAnyOrderElementsOf(readConstants(entry.getKey()));
    }
  }

  private static List<String> findEnumsOfReasons() throws IOException {
    List<String> found = new ArrayList<>();
    for (String parent : List.of("libs", "services")) {
      try (Stream<Path> modules = Files.list(Settings.root().resolve(parent))) {
        for (Path module : modules.toList()) {
          found.addAll(findEnumsOfReasons(module.resolve("src/main/java")));
        }
      }
    }
    assertThat(found).isNotEmpty();
    return found;
  }

  private static List<String> findEnumsOfReasons(Path sources) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(any -> any.toString().endsWith("Reason.java")).toList()) {
        if (Files.readString(file).contains("implements Reason")) {
          found.add(Settings.root().relativize(file).toString());
        }
      }
    }
    return found;
  }

  /** Some of these enums are private to their package. */
  private static List<String> readConstants(String file) throws IOException {
    String code =
        Files.readString(Settings.root().resolve(file)).replaceAll("//.*|(?s:/\\*.*?\\*/)", "");
    String body = code.substring(code.indexOf('{') + 1).split("[;}]", 2)[0];
    return Stream.of(body.split(",")).map(String::strip).toList();
  }
}
