package io.clusterapi.embedded.test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks answers against an OpenAPI 3.0 document. It is stricter than the document: an answer must
 * have no field without a description, and a request that succeeds no such parameter.
 */
public final class DescribedAnswers {
  private static final String JSON = "application/json";
  private static final Pattern SHAPE = Pattern.compile("^application/json[^,]*;(as=\\w+)");
  private static final Pattern WATCH = Pattern.compile("(?i)[?&]watch(?!=0|=false)");
  private static final Dialect DIALECT =
      Dialect.builder(Dialects.getOpenApi30())
          .unknownKeywordFactory((name, _) -> new NonValidationKeyword(name))
          .formats(formats -> formats.remove("duration")) // Kubernetes means Go's durations.
          .build();
  private static final SchemaRegistryConfig OPTIONS =
      SchemaRegistryConfig.builder().preloadSchema(false).build();
  private static final SchemaRegistry VALIDATORS =
      SchemaRegistry.withDefaultDialect(
          DIALECT, registry -> registry.schemaRegistryConfig(OPTIONS));

  private final JsonNode components;
  private final Map<Pattern, JsonNode> paths = new LinkedHashMap<>();
  private final Map<JsonNode, Schema> validators = new ConcurrentHashMap<>();

  /**
   * A request and its answer. Missing headers are null.
   *
   * @param address path and query
   * @param type the Content-Type of the answer
   */
  public record Exchange(
      String method, String address, String accept, int code, String type, String body) {}

  public DescribedAnswers(JsonNode document) {
    components = document.path("components").deepCopy();
    components.path("schemas").forEach(DescribedAnswers::forbidOtherFields);
    document
        .path("paths")
        .properties()
        .forEach(path ->
            paths.put(
                Pattern.compile(path.getKey().replaceAll("\\{\\w+}", "[^/]+") + "/?"),
                path.getValue()));
  }

  private static void forbidOtherFields(JsonNode schema) {
    if (schema instanceof ObjectNode object) {
      object.path("properties").forEach(DescribedAnswers::forbidOtherFields);
      forbidOtherFields(object.path("items"));
      forbidOtherFields(object.path("additionalProperties"));
      if (object.has("properties") && !object.has("x-kubernetes-preserve-unknown-fields")) {
        object.putIfAbsent("additionalProperties", object.booleanNode(false));
      }
    }
  }

  public Optional<JsonNode> findOperation(String method, String path) {
    return paths.entrySet().stream()
        .filter(route -> route.getKey().matcher(path).matches())
        .map(route -> route.getValue().path(method.toLowerCase(Locale.ROOT)))
        .filter(JsonNode::isObject)
        .findFirst();
  }

  /** Throws an AssertionError unless the document tells the truth about this exchange. */
  public void check(Exchange exchange) {
    String[] address = exchange.address().split("[?&]");
    boolean refused = exchange.code() >= 400;
    JsonNode operation = findOperation(exchange.method(), address[0]).orElse(null);
    if (operation == null) {
      require(refused, exchange, "lacks the route");
      return;
    }
    List<String> parameters = operation.path("parameters").findValuesAsText("name");
    for (int i = 1; i < address.length && !refused; i++) {
      String name = address[i].split("=", -1)[0];
      // client-go adds its own time limit to each request.
      require(
          parameters.contains(name) || name.equals("timeout"),
          exchange,
          "lacks the parameter " + name);
    }
    JsonNode responses = operation.path("responses");
    String code = Integer.toString(exchange.code());
    JsonNode response = responses.path(refused && !responses.has(code) ? "default" : code);
    require(response.isObject(), exchange, "lacks the code");
    if (!exchange.body().isEmpty()) {
      checkBody(exchange, response.path("content"));
    }
  }

  private void checkBody(Exchange exchange, JsonNode content) {
    String type = describedType(exchange, content);
    require(content.has(type), exchange, "lacks the media type " + type);
    if (type.startsWith(JSON) || type.equals("application/yaml")) {
      Schema validator = validators.computeIfAbsent(content.get(type).get("schema"), this::compile);
      for (String value :
          type.endsWith("watch") ? exchange.body().lines().toList() : List.of(exchange.body())) {
        List<?> faults =
            validator.validate(value, type.startsWith(JSON) ? InputFormat.JSON : InputFormat.YAML);
        require(faults.isEmpty(), exchange, "describes another answer: " + faults);
      }
    }
  }

  /** As in Kubernetes, the Content-Type does not tell a watch or a Table from plain JSON. */
  private static String describedType(Exchange exchange, JsonNode content) {
    String type = String.valueOf(exchange.type()).split(";", -1)[0];
    if (exchange.code() == 200 && WATCH.matcher(exchange.address()).find()) {
      return type + ";stream=watch";
    }
    Matcher shape = SHAPE.matcher(String.valueOf(exchange.accept()));
    return shape.find()
        ? content.properties().stream()
            .map(Map.Entry::getKey)
            .filter(one -> one.contains(shape.group(1)))
            .findFirst()
            .orElse(type)
        : type;
  }

  private Schema compile(JsonNode schema) {
    ObjectNode root = schema.deepCopy();
    root.set("components", components);
    return VALIDATORS.getSchema(root);
  }

  private static void require(boolean holds, Exchange exchange, String fault) {
    if (!holds) {
      throw new AssertionError(
          "%s %s answered %d, but the OpenAPI document %s"
              .formatted(exchange.method(), exchange.address(), exchange.code(), fault));
    }
  }
}
