package io.clusterapi.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Mapper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API answers in YAML on request. A client must read each string as the same string. */
class YamlRoundTripTest {
  private static final List<String> PARTS =
      List.of("", "0", "1", "e", "x", "b", "o", "_", ".", "-", "<", "~", " ", "\n", "\u0085");

  @Test
  void everyShortStringIsReadBackAsAKeyAndAsAValue() {
    List<String> texts =
        new ArrayList<>(List.of(".inf", "-.Inf", ".NaN", "yEs", "12345e7", "1e999"));
    for (String first : PARTS) {
      for (String second : PARTS) {
        PARTS.forEach(third -> texts.add(first + second + third));
      }
    }
    assertThat(texts.stream().filter(text -> !isReadBack(text)).distinct().limit(20))
        .map(text -> text.replace("\n", "<LF>").replace("\u0085", "<NEL>"))
        .isEmpty();
  }

  @Test
  void ordinaryStringsHaveNoQuotes() {
    Stream.of("v1.33.1", "2027-01-04T09:00:00Z", "10.0.0.0/16", "30s")
        .forEach(text ->
            assertThat(Mapper.toYaml(Mapper.json().createObjectNode().put("a", text)))
                .isEqualTo("a: " + text + "\n"));
  }

  private static boolean isReadBack(String text) {
    JsonNode object = Mapper.json().createObjectNode().put(text, text);
    try {
      return Manifests.value(Mapper.toYaml(object), Limits.DEFAULT).equals(object);
    } catch (ManifestInvalid _) {
      return false;
    }
  }
}
