package io.clusterapi.simulator.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.balancer.ClassicLoadBalancers;
import io.clusterapi.simulator.aws.call.Parameters;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Checks one request by AWS's own description of its service: required members, lengths, ranges,
 * patterns and enums. The SDK checks none of them. The models are those of {@code
 * com.amazonaws:aws-java-sdk-models} on the class path. Actions and members that are newer than the
 * models pass, and so do the requests of S3, which has no model there.
 */
final class ServiceModel {
  private static final Map<String, String> FILES =
      Map.of(
          "autoscaling",
          "autoscaling-2011-01-01",
          "ec2",
          "ec2-2016-11-15",
          "eks",
          "eks-2017-11-01",
          "elasticloadbalancing",
          "elasticloadbalancing-2015-12-01",
          ClassicLoadBalancers.SERVICE,
          "elasticloadbalancing-2012-06-01",
          "iam",
          "iam-2010-05-08",
          "secretsmanager",
          "secretsmanager-2017-10-17",
          "servicequotas",
          "service-quotas-2019-06-24",
          "ssm",
          "ssm-2014-11-06",
          "sts",
          "sts-2011-06-15");

  /** Users may choose values of these enums that AWS has added since the models. */
  private static final Set<String> GROWING =
      Set.of("InstanceType", "AMITypes", "CapacityReservationPreference");

  private static final Map<String, JsonNode> MODELS = new ConcurrentHashMap<>();
  private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

  private final JsonNode shapes;
  private final boolean ec2;
  private final List<String> found = new ArrayList<>();

  private ServiceModel(JsonNode model) {
    this.shapes = model.path("shapes");
    this.ec2 = model.at("/metadata/protocol").asText().equals("ec2");
  }

  /**
   * The ways in which a request breaks its service's model. They quote no value.
   *
   * @param json null for a query call
   */
  static List<String> violations(
      String service, String action, Parameters parameters, JsonNode json) {
    if (!FILES.containsKey(service)) {
      return List.of();
    }
    JsonNode model = MODELS.computeIfAbsent(FILES.get(service), ServiceModel::load);
    ServiceModel check = new ServiceModel(model);
    JsonNode input = model.path("operations").path(action).path("input");
    check.structure(check.shapeOf(input), json == null ? tree(parameters) : json, "");
    return List.copyOf(check.found);
  }

  private static JsonNode load(String name) {
    String file = "/models/" + name + "-model.json";
    try (InputStream in = ServiceModel.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException("Add com.amazonaws:aws-java-sdk-models to the class path");
      }
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  /** A list becomes an object whose names are its indices. */
  private static JsonNode tree(Parameters parameters) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    parameters
        .values()
        .forEach((name, value) -> {
          List<String> steps = List.of(name.replace(".member.", ".").split("\\."));
          ObjectNode parent = root;
          for (String step : steps.subList(0, steps.size() - 1)) {
            parent = parent.withObjectProperty(step);
          }
          parent.put(steps.getLast(), value);
        });
    return root;
  }

  private JsonNode shapeOf(JsonNode member) {
    return shapes.path(member.path("shape").asText());
  }

  private void structure(JsonNode shape, JsonNode value, String path) {
    for (Map.Entry<String, JsonNode> member : shape.path("members").properties()) {
      if (member.getValue().has("location")) {
        continue; // it is in the URL, which has chosen the action
      }
      String name = nameOnWire(member.getKey(), member.getValue());
      if (value.hasNonNull(name)) {
        member(member.getValue(), value.get(name), path + name);
      } else if (lists(shape.path("required"), member.getKey())) {
        found.add(path + name + " is required");
      }
    }
  }

  private String nameOnWire(String key, JsonNode member) {
    String name = member.path("locationName").asText(key);
    return ec2
        ? member
            .path("queryName")
            .asText(name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
        : name;
  }

  private void member(JsonNode member, JsonNode value, String path) {
    JsonNode shape = shapeOf(member);
    switch (shape.path("type").asText()) {
      case "structure" -> structure(shape, value, path + ".");
      case "list" -> {
        within(shape, value.size(), path + " must have a length");
        value.forEach(item -> member(shape.path("member"), item, path + "[]"));
      }
      case "map" -> {
        within(shape, value.size(), path + " must have a length");
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
          text(shape.path("key"), entry.getKey(), "a key of " + path);
          member(shape.path("value"), entry.getValue(), "a value of " + path);
        }
      }
      case "string" -> text(member, value.asText(), path);
      case "blob" ->
          within(
              shape,
              Base64.getMimeDecoder().decode(value.asText()).length,
              path + " must have a length");
      default -> within(shape, value.asDouble(), path + " must have a value");
    }
  }

  private void text(JsonNode member, String text, String path) {
    JsonNode shape = shapeOf(member);
    within(shape, text.codePointCount(0, text.length()), path + " must have a length");
    String pattern = shape.path("pattern").asText();
    if (!pattern.isEmpty()
        && !PATTERNS.computeIfAbsent(pattern, Pattern::compile).matcher(text).matches()) {
      found.add(path + " must match " + pattern);
    }
    if (shape.has("enum")
        && !GROWING.contains(member.path("shape").asText())
        && !lists(shape.path("enum"), text)) {
      found.add(path + " must be one of " + shape.path("enum"));
    }
  }

  private void within(JsonNode shape, double value, String rule) {
    if (value < shape.path("min").asDouble(value)) {
      found.add(rule + " of at least " + shape.path("min"));
    }
    if (value > shape.path("max").asDouble(value)) {
      found.add(rule + " of at most " + shape.path("max"));
    }
  }

  private static boolean lists(JsonNode texts, String text) {
    return texts.valueStream().anyMatch(one -> one.asText().equals(text));
  }
}
