package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.redaction.TextRedaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The files with the values of one release. Helm merges them in their order. */
final class ChartValues {
  private static final YAMLFactory YAML = new YAMLFactory();
  private static final int MOST_CHARACTERS = 1 << 20;
  private static final int LONGEST_MESSAGE = 1000;
  private final List<String> files = new ArrayList<>();
  private final Set<String> scalars = new HashSet<>();

  void add(String origin, String text) {
    files.add(text);
    if (files.stream().mapToInt(String::length).sum() > MOST_CHARACTERS) {
      throw invalid(origin + " makes the values larger than 1 MiB; shorten them");
    }
    try (JsonParser parser = YAML.createParser(text)) {
      JsonToken first = parser.nextToken();
      if (first != null
          && first != JsonToken.START_OBJECT
          && first != JsonToken.VALUE_NULL
          && !parser.getText().isEmpty()) {
        throw invalid(origin + " is not a YAML map; write the values as key: value pairs");
      }
      for (JsonToken token = first; token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_STRING || token.isNumeric()) {
          scalars.add(parser.getText());
        }
      }
    } catch (IOException quotesValues) {
      String line =
          quotesValues instanceof JsonProcessingException known && known.getLocation() != null
              ? " near line " + known.getLocation().getLineNr()
              : "";
      throw invalid(origin + " is not valid YAML" + line + "; correct it");
    }
  }

  List<String> files() {
    return files;
  }

  /** Helm's complaint without the values: plain, quoted or in Base64. */
  String redact(String complaint) {
    List<String> forms =
        scalars.stream()
            .flatMap(value ->
                Stream.of(
                    value,
                    StoredJson.text(value),
                    Base64.getEncoder().encodeToString(value.getBytes(UTF_8))))
            .toList();
    String shown = TextRedaction.redact(complaint, forms).strip().replaceAll("\\s+", " ");
    return shown.substring(0, Math.min(shown.length(), LONGEST_MESSAGE));
  }

  private static OperationFailure invalid(String message) {
    return ChartFailure.of(AddonReason.ValueParsingFailed, message);
  }
}
