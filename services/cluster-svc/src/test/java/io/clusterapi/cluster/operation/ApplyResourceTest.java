package io.clusterapi.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyResourceTest {
  private static final JsonNode REQUEST =
      JsonNodeFactory.instance.objectNode().put("kind", "ConfigMap").put("name", "addons");
  private static final String OBJECT = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\n";

  @Test
  void theObjectsOfAllKeysCountTogether() {
    assertThat(ApplyResource.parseObjects(REQUEST, keys(2, (OBJECT + "---\n").repeat(1000))))
        .hasSize(2000);
    assertThatThrownBy(() -> ApplyResource.parseObjects(REQUEST, keys(2001, OBJECT)))
        .hasMessageContainingAll("ConfigMap addons", "more than 2000 objects");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[@,@]", "\n [\n\t@,\n\t@\n]", "@\n---\n@"})
  void jsonIsReadAsAnArrayAndAsDocuments(String form) {
    String object = "{\n\t\"apiVersion\": \"v1\",\n\t\"kind\": \"Pod\", \"kind\": \"Secret\"\n}";

    assertThat(ApplyResource.parseObjects(REQUEST, keys(1, form.replace("@", object))))
        .extracting(read -> read.path("kind").asText())
        .containsExactly("Secret", "Secret");
  }

  @Test
  void aWrongElementOfAnArrayIsNamed() {
    assertThatThrownBy(() -> ApplyResource.parseObjects(REQUEST, keys(1, "[{}]")))
        .hasMessageContaining("[0]: apiVersion is missing");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a: {b: 1, b: 2} | {\"b\":2}",
        "'a: {b: 1}\na: {c: 2}' | {\"c\":2}",
        "a: 0o644 | 420",
        "a: \"0o644\" | \"0o644\"",
        "a: [=, =~] | [\"=\",\"=~\"]",
        "a: !local text | \"text\"",
        "a:\t1 | 1",
        "a: \"x\ty\"\t\t# why | \"x\\ty\"",
        "a: [1,\t2] | [1,2]"
      })
  void theOutputOfOtherToolsIsReadAsKubernetesReadsIt(String yaml, String json) {
    assertThat(ApplyResource.parseObjects(REQUEST, keys(1, OBJECT + yaml)).getFirst().get("a"))
        .hasToString(json);
  }

  /** The parser reads in pieces, and a piece may end within a character. */
  @ParameterizedTest
  @ValueSource(strings = {"", "x"})
  void aLongTextMayHoldEmojis(String shift) {
    String text = shift + Character.toString(0x1F680).repeat(2000);

    assertThat(
            ApplyResource.parseObjects(REQUEST, keys(1, OBJECT + "a: " + text))
                .getFirst()
                .get("a")
                .asText())
        .isEqualTo(text);
  }

  @Test
  void aGeneratedNameIsTheSameInEachTry() {
    String job = "apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: seed-}\n---\n";
    var objects = ApplyResource.parseObjects(REQUEST, keys(1, job + job));

    assertThat(objects)
        .isEqualTo(ApplyResource.parseObjects(REQUEST, keys(1, job + job)))
        .extracting(object -> object.at("/metadata/name").asText())
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("seed-[a-z0-9]{5}"));
  }

  /** Each key stays within the limits of one manifest. */
  @Test
  void theValuesThatAliasesExpandToCountTogether() {
    String expanding =
        OBJECT + "a: &a [" + "1,".repeat(400) + "1]\nb: [" + "*a,".repeat(40) + "*a]";

    assertThat(ApplyResource.parseObjects(REQUEST, keys(1, expanding))).hasSize(1);
    assertThatThrownBy(() -> ApplyResource.parseObjects(REQUEST, keys(1000, expanding)))
        .hasMessageContainingAll("ConfigMap addons", "more than 400000 values");
  }

  /** The manifest may come from a Secret, and the failure becomes a condition. */
  @Test
  void aSyntaxErrorNamesItsPlaceAndQuotesNoInput() {
    assertThatThrownBy(() -> ApplyResource.parseObjects(REQUEST, keys(1, OBJECT + "a: *hunter2")))
        .hasMessageContainingAll("ConfigMap addons, key k0", "line 4", "not valid YAML")
        .hasMessageNotContaining("hunter2");
  }

  private static Map<String, String> keys(int count, String text) {
    return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "k" + i, _ -> text));
  }
}
