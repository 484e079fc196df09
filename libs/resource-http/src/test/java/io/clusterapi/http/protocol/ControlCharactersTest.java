package io.clusterapi.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.Tables.IncludeObject;
import io.clusterapi.model.Column;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cells that kubectl prints have no control characters. The objects in the rows are exact. */
class ControlCharactersTest {
  private static final String CODES = "a\u001b[31m\u009b\r\nb";
  private static final String SHOWN = "a\\u001b[31m\\u009b\\r\\nb";

  @Test
  void everyTextColumnOfEveryKindIsEscaped() {
    int columns = 0;
    for (Kind kind : Kinds.all()) {
      for (Column column : kind.columns()) {
        if (column.type().equals("string") && column.jsonPath().matches("(\\.\\w+)+")) {
          columns++;
          String path = column.jsonPath().replace('.', '/');
          int last = path.lastIndexOf('/');
          ObjectNode object = JsonNodeFactory.instance.objectNode();
          (last == 0 ? object : object.withObject(path.substring(0, last)))
              .put(path.substring(last + 1), CODES);

          ObjectNode row = Tables.row(kind, object, object, IncludeObject.OBJECT, Instant.EPOCH);

          assertThat(row.path("cells")).extracting(JsonNode::asText).contains(SHOWN);
          assertThat(row.path("object").at(path).asText()).isEqualTo(CODES);
        }
      }
    }
    assertThat(columns).isGreaterThan(50);
  }

  @Test
  void errorsAreEscapedAndKeepTheirLines() {
    ApiFailure failure = ApiFailure.badRequest(CODES, new ApiFailure.Cause("R", CODES, CODES));

    ObjectNode status = ResponseWriter.escapeMessages(failure.status());

    assertThat(List.of("/message", "/details/causes/0/message", "/details/causes/0/field"))
        .map(path -> status.at(path).asText())
        .containsOnly(SHOWN.replace("\\n", "\n"));
  }

  @Test
  void eventsAreEscaped() {
    ObjectNode event = JsonNodeFactory.instance.objectNode();
    event.put("reason", CODES).put("message", CODES);

    ObjectNode table = Events.table("", List.of(event), "1", IncludeObject.NONE, Instant.EPOCH);

    assertThat(table.at("/rows/0/cells"))
        .extracting(JsonNode::asText)
        .contains(SHOWN)
        .doesNotContain(CODES);
  }
}
