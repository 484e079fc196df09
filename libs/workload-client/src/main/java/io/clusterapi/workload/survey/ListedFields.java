package io.clusterapi.workload.survey;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.clusterapi.workload.api.WorkloadException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Keeps a few fields of each item of a list. It builds no tree, whose size a cluster would choose.
 */
final class ListedFields {
  static final int MAX_ITEMS = 5000;
  private static final int MAX_VALUE = 253;
  private static final int MAX_TOKEN = 4096;
  private static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private final String array;
  private final List<String> paths;
  private final List<List<String>> items = new ArrayList<>();
  private String next;

  /**
   * @param paths such as {@code metadata.name}
   */
  ListedFields(String... paths) {
    this(".items", List.of(paths));
  }

  /**
   * @param array the field that has the items, with a leading dot
   */
  ListedFields(String array, List<String> paths) {
    this.array = array;
    this.paths = paths.stream().map(path -> array + "." + path).toList();
  }

  /** The values of each item in the order of the paths; empty texts for absent fields. */
  List<List<String>> items() {
    return items;
  }

  /** Returns the token of the next page; empty after the last. */
  String addPage(byte[] page) {
    next = "";
    try (JsonParser parser = JSON.createParser(page)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("no object");
      }
      readObject(parser, "", newItem());
      return next;
    } catch (IOException _) {
      throw new WorkloadException(
          WorkloadException.Problem.OTHER, "the API server's list is not readable JSON");
    }
  }

  private List<String> newItem() {
    return new ArrayList<>(Collections.nCopies(paths.size(), ""));
  }

  private void readObject(JsonParser parser, String parent, List<String> item) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String path = parent + "." + parser.currentName();
      JsonToken value = parser.nextToken();
      if (value == JsonToken.START_ARRAY && path.equals(array)) {
        readItems(parser);
      } else if (value == JsonToken.START_OBJECT && leadsToAField(path)) {
        readObject(parser, path, item);
      } else if (value == JsonToken.VALUE_STRING && path.equals(".metadata.continue")) {
        next = clip(parser, MAX_TOKEN);
      } else if (value.isScalarValue() && paths.contains(path)) {
        item.set(paths.indexOf(path), clip(parser, MAX_VALUE));
      } else {
        parser.skipChildren();
      }
    }
  }

  private boolean leadsToAField(String path) {
    return path.equals(".metadata")
        || paths.stream().anyMatch(wanted -> wanted.startsWith(path + "."));
  }

  private void readItems(JsonParser parser) throws IOException {
    while (parser.nextToken() == JsonToken.START_OBJECT) {
      if (items.size() == MAX_ITEMS) {
        throw new WorkloadException(
            WorkloadException.Problem.OTHER,
            "the list has more than %d objects".formatted(MAX_ITEMS));
      }
      List<String> item = newItem();
      items.add(item);
      readObject(parser, array, item);
    }
  }

  private static String clip(JsonParser parser, int limit) throws IOException {
    String text = parser.getValueAsString("");
    return text.substring(0, Math.min(limit, text.length()));
  }
}
