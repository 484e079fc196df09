package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * Writes an OpenAPI v2 document as the protobuf message {@code openapi.v2.Document}, the only form
 * that client-go reads. Field numbers are those of gnostic's OpenAPIv2.proto.
 */
final class OpenApiProtobuf {
  private OpenApiProtobuf() {}

  static byte[] document(JsonNode document) {
    JsonNode info = document.path("info");
    return new Message()
        .text(1, document.path("swagger"))
        .message(2, new Message().text(1, info.path("title")).text(2, info.path("version")))
        .message(8, new Message().named(2, document.path("paths"), OpenApiProtobuf::path))
        .message(9, new Message().named(1, document.path("definitions"), OpenApiProtobuf::schema))
        .bytes()
        .toByteArray();
  }

  private static Message schema(JsonNode schema) {
    Message message =
        new Message()
            .text(1, schema.path("$ref"))
            .text(2, schema.path("format"))
            .text(3, schema.path("title"))
            .text(4, schema.path("description"))
            .value(5, schema.path("default"))
            .number(7, schema.path("maximum"))
            .flag(8, schema.path("exclusiveMaximum"))
            .number(9, schema.path("minimum"))
            .flag(10, schema.path("exclusiveMinimum"))
            .count(11, schema.path("maxLength"))
            .count(12, schema.path("minLength"))
            .text(13, schema.path("pattern"))
            .count(14, schema.path("maxItems"))
            .count(15, schema.path("minItems"))
            .flag(16, schema.path("uniqueItems"))
            .count(17, schema.path("maxProperties"))
            .count(18, schema.path("minProperties"));
    schema.path("required").forEach(name -> message.text(19, name));
    schema.path("enum").forEach(value -> message.value(20, value));
    JsonNode additional = schema.path("additionalProperties");
    if (additional.isObject()) {
      message.message(21, new Message().message(1, schema(additional)));
    } else if (additional.isBoolean()) {
      message.message(21, new Message().flag(2, additional));
    }
    if (schema.has("type")) {
      message.message(22, new Message().text(1, schema.path("type")));
    }
    if (schema.has("items")) {
      message.message(23, new Message().message(1, schema(schema.path("items"))));
    }
    schema.path("allOf").forEach(part -> message.message(24, schema(part)));
    if (schema.has("properties")) {
      message.message(
          25, new Message().named(1, schema.path("properties"), OpenApiProtobuf::schema));
    }
    return message.extensions(31, schema);
  }

  private static Message path(JsonNode path) {
    Message message = new Message();
    Map<String, Integer> methods = Map.of("get", 2, "put", 3, "post", 4, "delete", 5, "patch", 8);
    methods.forEach((method, number) -> {
      if (path.has(method)) {
        message.message(number, operation(path.path(method)));
      }
    });
    path.path("parameters").forEach(parameter -> message.message(9, parameter(parameter)));
    return message;
  }

  private static Message operation(JsonNode operation) {
    Message message = new Message();
    operation.path("tags").forEach(tag -> message.text(1, tag));
    message.text(5, operation.path("operationId"));
    operation.path("produces").forEach(type -> message.text(6, type));
    operation.path("consumes").forEach(type -> message.text(7, type));
    operation.path("parameters").forEach(parameter -> message.message(8, parameter(parameter)));
    message.message(
        9, new Message().named(1, operation.path("responses"), OpenApiProtobuf::response));
    return message.extensions(13, operation);
  }

  private static Message response(JsonNode response) {
    Message message = new Message().text(1, response.path("description"));
    if (response.has("schema")) {
      message.message(2, new Message().message(1, schema(response.path("schema"))));
    }
    return new Message().message(1, message);
  }

  private static Message parameter(JsonNode parameter) {
    JsonNode in = parameter.path("in");
    Message choice = new Message();
    if (in.asText().equals("body")) {
      choice.message(
          1,
          new Message()
              .text(2, parameter.path("name"))
              .text(3, in)
              .flag(4, parameter.path("required"))
              .message(5, schema(parameter.path("schema"))));
    } else {
      boolean query = in.asText().equals("query");
      Message simple =
          new Message()
              .flag(1, parameter.path("required"))
              .text(2, in)
              .text(4, parameter.path("name"))
              .text(query ? 6 : 5, parameter.path("type"));
      choice.message(2, new Message().message(query ? 3 : 4, simple));
    }
    return new Message().message(1, choice);
  }

  private interface Part {
    Message of(JsonNode node);
  }

  /** A message under construction; what is absent or of another type is left out. */
  private static final class Message {
    private final ByteString.Output bytes = ByteString.newOutput();
    private final CodedOutputStream out = CodedOutputStream.newInstance(bytes);

    private interface Write {
      void run() throws IOException;
    }

    private Message write(boolean present, Write write) {
      if (present) {
        try {
          write.run();
        } catch (IOException e) {
          throw new UncheckedIOException("writing to memory failed", e);
        }
      }
      return this;
    }

    Message text(int number, JsonNode text) {
      return write(text.isTextual(), () -> out.writeString(number, text.asText()));
    }

    Message number(int number, JsonNode value) {
      return write(value.isNumber(), () -> out.writeDouble(number, value.asDouble()));
    }

    Message count(int number, JsonNode value) {
      return write(value.isNumber(), () -> out.writeInt64(number, value.asLong()));
    }

    Message flag(int number, JsonNode value) {
      return write(value.isBoolean(), () -> out.writeBool(number, value.asBoolean()));
    }

    Message message(int number, Message inner) {
      return write(true, () -> out.writeBytes(number, inner.bytes()));
    }

    /** An {@code Any}: 2 YAML, of which JSON is a part. */
    Message value(int number, JsonNode value) {
      return write(
          !value.isMissingNode(),
          () -> {
            Message any = new Message();
            any.out.writeString(2, value.toString());
            message(number, any);
          });
    }

    /** An entry for each field of a map: 1 name, 2 value. */
    Message named(int number, JsonNode map, Part part) {
      for (Map.Entry<String, JsonNode> entry : map.properties()) {
        write(
            true,
            () -> {
              Message named = new Message();
              named.out.writeString(1, entry.getKey());
              message(number, named.message(2, part.of(entry.getValue())));
            });
      }
      return this;
    }

    /** All {@code x-} fields of a node. */
    Message extensions(int number, JsonNode node) {
      for (Map.Entry<String, JsonNode> entry : node.properties()) {
        write(
            entry.getKey().startsWith("x-"),
            () -> {
              Message named = new Message();
              named.out.writeString(1, entry.getKey());
              message(number, named.value(2, entry.getValue()));
            });
      }
      return this;
    }

    ByteString bytes() {
      write(true, out::flush);
      return bytes.toByteString();
    }
  }
}
