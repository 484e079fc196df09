package io.clusterapi.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
    return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "k" + i, i -> text));
  }
}
