package io.clusterapi.azure.material;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedSchema;
import io.clusterapi.model.infrastructure.azure.embedded.ResourceReference;
import io.clusterapi.simulator.cloud.Strictness;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends every field of the embedded kinds to the specification, with each choice and both bounds.
 */
class EmbeddedFieldsTest {
  private static final int MOST_CHOICES = 9;
  private static final String SUBSCRIPTION = "/subscriptions/00000000-0000-0000-0000-000000000001";
  private static final Map<String, String> TEXTS =
      Map.of(
          "date",
          "2030-12-24",
          "instant",
          "2030-12-24T18:00:00Z",
          "time-of-day",
          "02:30",
          "offset",
          "+01:00",
          "ipv4",
          "10.0.0.10",
          "ipv4-cidr",
          "10.0.0.0/16");

  @ParameterizedTest
  @EnumSource
  void everyAdmittedFieldIsWritable(EmbeddedKind kind) {
    Specification specification = Specification.get();
    for (int round = 0; round < MOST_CHOICES; round++) {
      ObjectNode entry =
          Mapper.json()
              .createObjectNode()
              .put("apiVersion", kind.apiVersion())
              .put("kind", kind.kind());
      entry.set(
          "spec",
          Mapper.json()
              .valueToTree(fill(EmbeddedSchema.of(kind).document().at("/properties/spec"), round)));
      ObjectNode body = EmbeddedResource.of(entry, path -> path).document(ResourceReference::armId);

      assertThat(body).isNotEmpty();
      if (!AksParams.armType(kind)
          .apiVersionFor(body)
          .equals(AksParams.armType(kind).apiVersion())) {
        // The specification at hand predates this value.
        body.withObjectProperty("properties").remove("osSKU");
      }
      assertThat(
              specification
                  .judge(
                      new Strictness.Request(
                          "PUT",
                          id(kind),
                          "api-version=" + AksParams.armType(kind).apiVersion(),
                          body.toString()))
                  .problems())
          .isEmpty();
    }
  }

  private static String id(EmbeddedKind kind) {
    return kind.id(kind.parent().map(EmbeddedFieldsTest::id).orElse(SUBSCRIPTION), "demo");
  }

  private static Object fill(JsonNode schema, int round) {
    if (schema.has("enum")) {
      assertThat(schema.get("enum")).hasSizeLessThanOrEqualTo(MOST_CHOICES);
      return schema.get("enum").get(round % schema.get("enum").size());
    }
    return switch (schema.path("type").asText()) {
      case "object" -> fillObject(schema, round);
      case "array" -> List.of(fill(schema.get("items"), round));
      case "boolean" -> true;
      case "string" -> TEXTS.getOrDefault(schema.path("x-form").asText(), "text");
      default ->
          round % 2 == 0
              ? schema.path("minimum").asInt(Integer.MIN_VALUE)
              : schema.path("maximum").asInt(Integer.MAX_VALUE);
    };
  }

  /** A refused field has no type. */
  private static Map<String, Object> fillObject(JsonNode schema, int round) {
    if (schema.has("additionalProperties")) {
      return Map.of("key", fill(schema.get("additionalProperties"), round));
    }
    if (schema.path("properties").has("armId")) {
      return Map.of("armId", id(EmbeddedKind.SUBNET));
    }
    return schema
        .path("properties")
        .propertyStream()
        .filter(field -> field.getValue().has("type"))
        .collect(Collectors.toMap(Map.Entry::getKey, field -> fill(field.getValue(), round)));
  }
}
