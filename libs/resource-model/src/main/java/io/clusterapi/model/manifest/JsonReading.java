package io.clusterapi.model.manifest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads consecutive JSON documents. They are not read as YAML because JSON may be indented with
 * tabs.
 */
final class JsonReading {
  private static final ObjectMapper TREES = new ObjectMapper();

  private JsonReading() {}

  static List<Document> read(String text, Limits limits, Strictness strictness) {
    JsonFactory factory =
        JsonFactory.builder()
            .configure(
                StreamReadFeature.STRICT_DUPLICATE_DETECTION, strictness == Strictness.STRICT)
            .streamReadConstraints(
                StreamReadConstraints.builder().maxStringLength(limits.maxBytes()).build())
            .build();
    List<Document> documents = new ArrayList<>();
    try (JsonParser parser = new CountingParser(factory.createParser(text), limits)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        JsonLocation start = parser.currentTokenLocation();
        JsonNode root = TREES.readTree(parser);
        documents.add(new Document(documents.size(), start.getLineNr(), start.getColumnNr(), root));
      }
      return documents;
    } catch (StreamConstraintsException e) {
      throw new ManifestTooLarge(
          documents.size() + 1,
          line(e),
          column(e),
          "the document exceeds a limit: " + e.getOriginalMessage());
    } catch (JsonProcessingException notJson) {
      int document = documents.size() + 1;
      documents.clear();
      return asYaml(text, limits, strictness, document, notJson);
    } catch (IOException e) {
      throw new IllegalStateException("reading from memory failed", e);
    }
  }

  /**
   * A text that starts with a brace may also be YAML in flow style ({@code {a: b}}), or YAML
   * documents may follow it. If it is not YAML either, the JSON error is the useful one.
   */
  private static List<Document> asYaml(
      String text,
      Limits limits,
      Strictness strictness,
      int document,
      JsonProcessingException notJson) {
    try {
      return YamlReading.read(text, limits, strictness);
    } catch (ManifestTooLarge e) {
      throw e;
    } catch (ManifestInvalid _) {
      String problem = notJson.getOriginalMessage();
      throw new ManifestInvalid(
          document,
          line(notJson),
          column(notJson),
          "this is not valid JSON: " + problem + ": correct it and send it again",
          "this is not valid JSON");
    }
  }

  private static int line(JsonProcessingException e) {
    return e.getLocation() == null ? 0 : e.getLocation().getLineNr();
  }

  private static int column(JsonProcessingException e) {
    return e.getLocation() == null ? 0 : e.getLocation().getColumnNr();
  }
}
