package io.clusterapi.topology.variable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A schema that a user wrote multiplies the items of a value by its defaults and its rules. */
class VariableGrowthTest {
  private static final JsonNode THOUSAND_ITEMS = yaml("[" + "{},".repeat(1_000) + "]");

  @Test
  void defaultsCountBeforeTheyAreCopied() {
    VariableType type =
        listOf("properties: {a: {type: array, default: [" + "{},".repeat(200) + "]}}");

    assertThatThrownBy(() -> type.withDefaults(Optional.of(THOUSAND_ITEMS)))
        .isInstanceOf(LimitExceeded.class);
  }

  @Test
  void onlyTheFirstErrorsOfAValueAreKept() {
    List<FieldError> errors =
        listOf("required: [a, b, c]").validate(THOUSAND_ITEMS, Optional.empty(), "v");

    assertThat(errors).hasSize(101);
    assertThat(errors.get(0).path()).isEqualTo("v[0].a");
    assertThat(errors.get(100)).hasToString("and at least 2900 more errors");
  }

  private static VariableType listOf(String keywords) {
    return new VariableType(
        yaml("{type: array, items: {type: object, " + keywords + "}}"), new Budget());
  }

  private static JsonNode yaml(String text) {
    return Manifests.value(text, Limits.DEFAULT);
  }
}
