package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The types of Go that take fewer values than their JSON type has. A typed client that cannot
 * decode one value cannot read the whole list, so the API stores no such value.
 */
public enum GoType {
  /** {@code metav1.Time}. Java also reads times without seconds, and in lower case. */
  TIME {
    @Override
    public Optional<String> problem(JsonNode value) {
      if (isTime(value.asText())) {
        return Optional.empty();
      }
      return Optional.of(
          "must be an RFC 3339 time, such as " + nearest(value).asText("2026-01-31T12:00:00Z"));
    }

    @Override
    JsonNode nearest(JsonNode value) {
      return readTime(value.asText())
          .<JsonNode>map(time -> TextNode.valueOf(writeTime(time)))
          .orElse(MissingNode.getInstance());
    }
  },

  /** {@code metav1.Duration}. */
  DURATION {
    @Override
    public Optional<String> problem(JsonNode value) {
      return GoDuration.problem(value.asText());
    }
  },

  /** {@code []byte}, whose base64 needs its padding. {@link Validation} checks the alphabet. */
  BYTES {
    @Override
    public Optional<String> problem(JsonNode value) {
      return value.asText().length() % 4 == 0
          ? Optional.empty()
          : Optional.of("must be base64, padded with = to a multiple of 4 characters");
    }

    @Override
    JsonNode nearest(JsonNode value) {
      return TextNode.valueOf(value.asText() + "=".repeat(-value.asText().length() & 3));
    }
  },

  /** {@code intstr.IntOrString}. */
  INT_OR_STRING {
    @Override
    public Optional<String> problem(JsonNode value) {
      return value.isTextual() || value.canConvertToInt()
          ? Optional.empty()
          : Optional.of("must fit into 32 bits");
    }

    @Override
    JsonNode nearest(JsonNode value) {
      return IntNode.valueOf(value.asDouble() < 0 ? Integer.MIN_VALUE : Integer.MAX_VALUE);
    }
  },

  /** {@code resource.Quantity}. Go refuses a long exponent, or computes its digits for hours. */
  QUANTITY {
    @Override
    public Optional<String> problem(JsonNode value) {
      return AMOUNT.matcher(value.asText()).matches()
          ? Optional.empty()
          : Optional.of("must be a quantity, such as 0.5, 500m or 2Gi");
    }

    @Override
    JsonNode nearest(JsonNode value) {
      JsonNode stripped = TextNode.valueOf(value.asText().strip());
      return problem(stripped).isEmpty() ? stripped : MissingNode.getInstance();
    }
  },

  /** Upstream's {@code JSONSchemaProps}, the schema of a ClusterClass's variable. */
  VARIABLE_SCHEMA {
    @Override
    public Optional<String> problem(JsonNode value) {
      return SchemaKeywords.removeMistyped(value.deepCopy()).stream().findFirst();
    }

    @Override
    JsonNode nearest(JsonNode value) {
      JsonNode copy = value.deepCopy();
      SchemaKeywords.removeMistyped(copy);
      return copy;
    }
  };

  private static final Pattern RFC_3339 =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)");
  private static final Pattern AMOUNT =
      Pattern.compile("[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d{1,4})?");
  private static final String FIRST_TIME = "0001-01-01T00:00:00Z";
  private static final String LAST_TIME = "9999-12-31T23:59:59Z";

  /** What a value of the right JSON type must be; empty if Go decodes it. */
  public abstract Optional<String> problem(JsonNode value);

  /** A value for Go in place of one that has a problem; a missing node if there is none. */
  JsonNode nearest(JsonNode value) {
    return MissingNode.getInstance();
  }

  /** The type of a field of a kind; null if its JSON type says all. */
  static GoType of(JsonNode schema) {
    if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
      return schema.has("pattern") ? QUANTITY : INT_OR_STRING;
    }
    return switch (schema.path("format").asText()) {
      case "date-time" -> TIME;
      case "duration" -> DURATION;
      case "byte" -> BYTES;
      case "variable-schema" -> VARIABLE_SCHEMA;
      default -> null;
    };
  }

  private static boolean isTime(String text) {
    return RFC_3339.matcher(text).matches() && readTime(text).isPresent();
  }

  static Optional<OffsetDateTime> readTime(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static String writeTime(OffsetDateTime time) {
    String withOffset = DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
    if (isTime(withOffset)) {
      return withOffset;
    }
    Instant instant = time.toInstant();
    if (isTime(instant.toString())) {
      return instant.toString();
    }
    return instant.isBefore(Instant.EPOCH) ? FIRST_TIME : LAST_TIME;
  }
}
