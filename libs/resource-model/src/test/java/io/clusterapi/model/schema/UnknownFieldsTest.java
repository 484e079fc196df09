package io.clusterapi.model.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each row, only a newer build knows the field {@code x}. */
class UnknownFieldsTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          beside a change        | {"a":1,"x":7}                         | {"a":2}                          | {"a":2,"x":7}
          a known field can go   | {"a":1,"b":1,"x":7}                   | {"a":1}                          | {"a":1,"x":7}
          with its parent        | {"p":{"a":1,"x":7}}                   | {}                               | {}
          alone in its parent    | {"p":{"x":7}}                         | {}                               | {"p":{"x":7}}
          an empty object can go | {"p":{},"x":7}                        | {}                               | {"x":7}
          in a moved element     | {"l":[{"a":1,"x":7},{"a":2}]}         | {"l":[{"a":2},{"a":3},{"a":1}]}  | {"l":[{"a":2},{"a":3},{"a":1,"x":7}]}
          in a changed element   | {"l":[{"name":"n","a":1,"x":7}]}      | {"l":[{"name":"m"},{"name":"n"}]} | {"l":[{"name":"m"},{"name":"n","x":7}]}
          not in a successor     | {"l":[{"name":"n","x":7}]}            | {"l":[{"name":"m"}]}             | {"l":[{"name":"m"}]}
          by place without a key | {"l":[{"a":1},{"a":2,"x":7}]}         | {"l":[{"a":1},{"a":3}]}          | {"l":[{"a":1},{"a":3,"x":7}]}
          in equal elements      | {"l":[{"a":1,"x":7},{"a":1,"x":8}]}   | {"l":[{"a":1},{"a":1}]}          | {"l":[{"a":1,"x":7},{"a":1,"x":8}]}
          with its element       | {"l":[{"a":1,"x":7},{"a":2}]}         | {"l":[{"a":2}]}                  | {"l":[{"a":2}]}
          """)
  void aWriteKeepsTheField(String row, String stored, String written, String expected)
      throws JsonProcessingException {
    JsonNode known = Mapper.json().readTree(stored);
    known.findParents("x").forEach(parent -> ((ObjectNode) parent).remove("x"));
    JsonNode next = Mapper.json().readTree(written);

    UnknownFields.keep(Mapper.json().readTree(stored), () -> known, next);

    assertThat(next).isEqualTo(Mapper.json().readTree(expected));
  }
}
