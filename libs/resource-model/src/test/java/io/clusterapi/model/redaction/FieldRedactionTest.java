package io.clusterapi.model.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldRedactionTest {
  @ParameterizedTest
  @ValueSource(strings = {"config", "protectedSettings", "token", "userData"})
  void theHistoryAndTheAnswerToTheWriterHideTheSameFields(String field) {
    JsonNode object = yaml("{spec: {%s: {name: hunter2}}}".formatted(field));

    assertThat(FieldRedaction.redact((ObjectNode) object).toString()).doesNotContain("hunter2");
    assertThat(FieldError.invalid("spec." + field + ".name", "hunter2", "is short").answer())
        .doesNotContain("hunter2");
  }

  @Test
  void aStatusLosesTheSecretsOfItsMessagesAndKeepsTheSchemasOfVariables() {
    String status =
        "{failureMessage: %s, variables: [{openAPIV3Schema: {default: {message: token=a}}}]}";
    JsonNode tree = yaml(status.formatted("token=a"));

    FieldRedaction.redactMessages(tree);

    assertThat(tree).isEqualTo(yaml(status.formatted("'token=[hidden]'")));
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }
}
