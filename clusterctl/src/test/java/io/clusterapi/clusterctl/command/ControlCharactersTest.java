package io.clusterapi.clusterctl.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.TestObjects;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every free text of a cluster's objects has terminal escape codes. */
class ControlCharactersTest extends CommandTest {
  private static final String CODES = "\u001b[35m\u001b]0;title\u0007\u009b2J\u007f\r\nforged";

  /** By these fields, clusterctl finds objects and conditions. */
  private static final String KEYS = "apiVersion|apiGroup|kind|metadata|type|.*Ref|.*Time|name";

  @Test
  void tablesShowThemAsTextAndKeepTheirOwnColors() {
    putCluster();
    for (String filter : List.of("Cluster", "all")) {
      run("describe", "cluster", "demo", "--color", "--echo", "--show-conditions", filter);

      assertThat(out.toString()).contains("\\u001b[35m\\u001b]0;title\\u0007", "\u001b[90m");
      assertThat(out.toString().replaceAll("\u001b\\[(0|3[1236]|90)m|\n", ""))
          .doesNotContainPattern("\\p{Cc}");
      assertThat(out.toString().lines()).noneMatch(line -> line.startsWith("forged"));
    }
  }

  @Test
  void aCellIsMeasuredAsItIsPrinted() {
    TextTable table = new TextTable("A", "B");
    table.add("\u0007", "b");
    assertThat(table.lines()).containsExactly("A       B", "\\u0007  b");
  }

  @Test
  void errorsShowThemAsText() {
    run("describe", "cluster", "demo", "-o", CODES);
    assertThat(err.toString().replace("\n", "")).contains("\\r").doesNotContainPattern("\\p{Cc}");
  }

  @Test
  void dataStaysExact() throws IOException {
    putCluster();
    run("describe", "cluster", "demo", "-o", "json");
    assertThat(Mapper.json().readTree(out.toString()).at("/condition/reason").asText())
        .endsWith(CODES);
    assertThat(out.toString()).contains("\u007f");

    String text = "a: plain" + Character.toString(0x202e) + "text\r\n";
    Path template = Files.writeString(folder.resolve("template.yaml"), text);
    assertThat(run("generate", "yaml", "--from", template.toString())).isZero();
    assertThat(out.toString()).contains(Character.toString(0x202e));
  }

  private void putCluster() {
    for (ObjectNode object : TestObjects.read("building.yaml")) {
      addCodes(object);
      server.put(object);
    }
  }

  private static void addCodes(JsonNode node) {
    if (!(node instanceof ObjectNode object)) {
      node.forEach(ControlCharactersTest::addCodes);
      return;
    }
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      JsonNode value = field.getValue();
      if (value.isTextual() && !field.getKey().matches(KEYS + "|status")) {
        field.setValue(object.textNode(value.asText() + CODES));
      } else if (!field.getKey().matches(KEYS)) {
        addCodes(value);
      }
    }
  }
}
