package io.clusterapi.e2e.fault.input.growth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.TreeSize;
import java.util.List;

/**
 * An object in which one field is as large as a request can carry.
 *
 * @param valid whether the items or characters are of the usual form
 * @param withinValues whether the field ends before the limit on values, so that the request gets
 *     past the parser. Otherwise only the limit on bytes ends it
 */
record FilledField(SchemaField field, boolean valid, boolean withinValues) {
  private static final int BYTES = Limits.OBJECT.maxBytes() - 4_000;
  private static final int VALUES = Limits.OBJECT.maxNodes() - 500;
  private static final String FILLING = "FILLING";
  private static final String NUMBER = "NUMBER";

  /** The largest valid and invalid content that gets past the parser. */
  static List<FilledField> of(SchemaField field) {
    boolean counted = !field.isString();
    return List.of(new FilledField(field, true, counted), new FilledField(field, false, counted));
  }

  FilledField upToBytes() {
    return new FilledField(field, valid, false);
  }

  /** The object as JSON. */
  String json(String name) {
    String object = Samples.with(field, name, TextNode.valueOf(FILLING)).toString();
    int at = object.indexOf('"' + FILLING);
    StringBuilder json = new StringBuilder(BYTES + 2_000).append(object, 0, at);
    if (field.isString()) {
      String part = valid ? "a1-a.a1a" : "{{ -/:*,";
      json.append('"').append(part.repeat(BYTES / part.length())).append('"');
    } else {
      appendItems(json);
    }
    return json.append(object, at + FILLING.length() + 2, object.length()).toString();
  }

  private void appendItems(StringBuilder json) {
    String text = valid ? "a" + NUMBER : "-/ " + NUMBER;
    JsonNode item = Samples.item(field.items(), text);
    String[] parts = ((field.isList() ? "" : '"' + text + "\":") + item).split(NUMBER, -1);
    long most = withinValues ? VALUES / countValues(item) : Long.MAX_VALUE;
    json.append(field.isList() ? '[' : '{');
    for (int i = 0; i < most && json.length() < BYTES; i++) {
      json.append(i == 0 ? "" : ",").append(parts[0]);
      for (int part = 1; part < parts.length; part++) {
        json.append(i).append(parts[part]);
      }
    }
    json.append(field.isList() ? ']' : '}');
  }

  /** Managed fields repeat the items of each list and map that is merged item by item. */
  private long countValues(JsonNode item) {
    long own = TreeSize.of(item).values();
    boolean merged =
        !field.isList()
            || field.path().getFirst().equals("metadata")
            || field.schema().path("x-kubernetes-list-type").asText().matches("map|set");
    return merged ? 2 * own + (item.isObject() ? 1 : 0) : own;
  }

  @Override
  public String toString() {
    return "%s (%s, up to the limit on %s)"
        .formatted(field, valid ? "valid" : "invalid", withinValues ? "values" : "bytes");
  }
}
