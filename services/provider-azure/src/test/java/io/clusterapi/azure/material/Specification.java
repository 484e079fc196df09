package io.clusterapi.azure.material;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.Schema;
import io.clusterapi.azure.material.ClientLibrary.Operation;
import io.clusterapi.simulator.cloud.Strictness;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Judges requests by Azure's REST specification, as Microsoft's client libraries state it. */
final class Specification {
  /** No client library has our version for resource groups, so an older version judges them. */
  private static final Pattern GROUP =
      Pattern.compile("(?i)/subscriptions/[^/]+/resourceGroups(/[^/]+(/resources)?)?");

  /**
   * The specification lacks this list, which a check reads while the cluster's group is missing.
   */
  private static final Pattern UNSPECIFIED =
      Pattern.compile("GET /subscriptions/[^/]+/providers/Microsoft.Authorization/permissions");

  private static Specification loaded;

  private final Map<Pattern, Operation> operations = new LinkedHashMap<>();
  private final Map<List<?>, List<JsonNode>> parameters = new HashMap<>();
  private final Map<List<?>, Schema> schemas = new HashMap<>();

  /**
   * @param operation method and path, with the parameters' names
   */
  record Verdict(String operation, List<String> problems) {}

  private Specification() {
    AzureMaterial.list("clients").stream()
        .flatMap(folder -> new ClientLibrary(folder).operations().stream())
        .forEach(operation -> operations.put(pattern(operation.path()), operation));
  }

  /** Skips the test without {@link AzureMaterial}. */
  static synchronized Specification get() {
    if (loaded == null) {
      loaded = new Specification();
    }
    return loaded;
  }

  private static Pattern pattern(String path) {
    return Pattern.compile(
        path.replace(".", "\\.")
            .replace("{parentResourcePath}/", "(.*/|)")
            .replace("{scope}", "(.+)")
            .replaceAll("\\{[^}]+}", "([^/]+)"),
        Pattern.CASE_INSENSITIVE);
  }

  /** A request passes if one of the operations at its path takes it. */
  synchronized Verdict judge(Strictness.Request request) {
    if (UNSPECIFIED.matcher(request.toString()).matches()) {
      return new Verdict("UNSPECIFIED permissions", List.of());
    }
    Verdict verdict = new Verdict(request.toString(), List.of("there is no such operation"));
    for (Map.Entry<Pattern, Operation> entry : operations.entrySet()) {
      Operation operation = entry.getValue();
      Matcher path = entry.getKey().matcher(request.path());
      if (operation.hasMethod(request.method()) && path.matches()) {
        verdict =
            new Verdict(request.method() + " " + operation.path(), check(operation, path, request));
        if (verdict.problems().isEmpty()) {
          break;
        }
      }
    }
    return verdict;
  }

  private List<String> check(Operation operation, Matcher path, Strictness.Request request) {
    Map<String, String> steps = new HashMap<>();
    List<String> names = ClientLibrary.findAll("\\{([^}]+)}", operation.path());
    for (int i = 0; i < names.size(); i++) {
      steps.put(names.get(i), path.group(i + 1));
    }
    List<String> problems = new ArrayList<>(checkValues(operation, "urlParameters", steps));
    problems.addAll(checkValues(operation, "queryParameters", query(request)));
    List<JsonNode> bodies = parameters(operation, "requestBody");
    if (!request.body().isEmpty() && bodies.isEmpty()) {
      problems.add("the operation takes no body");
    } else if (!request.body().isEmpty() || request.method().equals("PUT")) {
      problems.addAll(
          validate(operation, bodies.getFirst(), "body", Exchange.parse(request.body())));
    }
    return problems;
  }

  private static Map<String, String> query(Strictness.Request request) {
    Map<String, String> values = new HashMap<>();
    for (String pair : ClientLibrary.findAll("([^&]+)", request.query())) {
      String[] halves = URLDecoder.decode(pair, StandardCharsets.UTF_8).split("=", 2);
      values.put(halves[0], halves[1]);
    }
    if (GROUP.matcher(request.path()).matches()) {
      values.replace("api-version", "2024-03-01", "2021-04-01");
    }
    return values;
  }

  private List<String> checkValues(Operation operation, String place, Map<String, String> values) {
    List<String> problems = new ArrayList<>();
    for (JsonNode parameter : parameters(operation, place)) {
      String name = parameter.path("serializedName").asText();
      String text = values.remove(name);
      if (text != null) {
        boolean bare = parameter.at("/type/name").asText().matches("Number|Boolean");
        problems.addAll(
            validate(operation, parameter, name, bare ? Exchange.parse(text) : new TextNode(text)));
      } else if (parameter.has("required") || parameter.has("isConstant")) {
        problems.add(name + " is missing");
      }
    }
    values.keySet().forEach(name -> problems.add(name + " is no parameter"));
    return problems;
  }

  private List<JsonNode> parameters(Operation operation, String place) {
    return parameters.computeIfAbsent(List.of(operation, place), _ -> operation.parameters(place));
  }

  private List<String> validate(
      Operation operation, JsonNode parameter, String name, JsonNode value) {
    ClientLibrary library = operation.library();
    return schemas
        .computeIfAbsent(List.of(library, parameter), _ -> RequestSchema.of(library, parameter))
        .validate(value)
        .stream()
        .map(problem ->
            problem.getKeyword().equals("false")
                ? name + problem.getInstanceLocation() + " is read-only"
                : name + problem)
        .toList();
  }
}
