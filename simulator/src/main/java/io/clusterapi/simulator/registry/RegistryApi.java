package io.clusterapi.simulator.registry;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scope;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Registers schemas and answers them by ID, at Apicurio's paths: Confluent's API, and the calls of
 * Apicurio's own deserializer. It checks no compatibility.
 */
public final class RegistryApi implements CloudApi {
  /** The path of Confluent's API. */
  public static final String CONFLUENT = "/apis/ccompat/v7";

  /** The path of Apicurio's API. */
  public static final String APICURIO = "/apis/registry/v3";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Scope SCOPE = new Scope("registry", "", "");
  private static final String SCHEMA = "schema";
  private static final Pattern REGISTER = Pattern.compile(CONFLUENT + "/subjects/([^/]+)/versions");
  private static final Pattern BY_ID = Pattern.compile(CONFLUENT + "/schemas/ids/(\\d+)");
  private static final Pattern CONTENT =
      Pattern.compile(APICURIO + "/ids/contentIds/(\\d+)(/references)?/?");

  private final World world;
  private final Faults faults;

  public RegistryApi(World world, Faults faults) {
    this.world = world;
    this.faults = faults;
  }

  @Override
  public boolean serves(CloudRequest request) {
    return request.path().startsWith(CONFLUENT + "/") || request.path().startsWith(APICURIO + "/");
  }

  /** A fault names a registration as {@code registry:POST <subject>}. */
  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    Matcher register = REGISTER.matcher(request.path());
    if (!request.method().equals("POST") || !register.matches()) {
      return CompletableFuture.completedFuture(read(request));
    }
    Faults.Verdict verdict = faults.decide("registry:POST " + register.group(1));
    return CompletableFuture.completedFuture(
        verdict
            .refusal()
            .map(fault -> Objects.requireNonNullElse(fault.status(), 503))
            .map(status -> error(status, status, "An injected fault refused this call."))
            .orElseGet(() -> register(request).arriving(verdict)));
  }

  private CloudResponse register(CloudRequest request) {
    if (!request
        .header("Content-Type")
        .matches("application/(vnd\\.schemaregistry(\\.v1)?\\+)?json.*")) {
      return error(415, 415, "Unsupported Media Type");
    }
    String schema = parse(request.body()).path(SCHEMA).asText();
    if (!parse(schema).has("type")) {
      return error(422, 42201, "Invalid schema");
    }
    String id =
        world.write(transaction -> {
          Collection<Resource> all = transaction.list(SCOPE, SCHEMA);
          return all.stream()
              .filter(one -> one.text(SCHEMA).equals(schema))
              .findFirst()
              .orElseGet(() ->
                  transaction.create(
                      SCOPE,
                      SCHEMA,
                      Integer.toString(all.size() + 1),
                      object(SCHEMA, schema),
                      object()))
              .id();
        });
    return json(200, object("id", Integer.parseInt(id)).toString());
  }

  private CloudResponse read(CloudRequest request) {
    Matcher confluent = BY_ID.matcher(request.path());
    Matcher apicurio = CONTENT.matcher(request.path());
    boolean wrapped = confluent.matches();
    if (!request.method().equals("GET") || !(wrapped || apicurio.matches())) {
      return error(404, 404, "This call is not simulated");
    }
    String id = (wrapped ? confluent : apicurio).group(1);
    Optional<Resource> found = world.read(view -> view.find(SCOPE, SCHEMA, id));
    if (found.isEmpty()) {
      return error(404, 40403, "Schema " + id + " not found");
    }
    if (wrapped) {
      return json(200, found.get().shown().toString());
    }
    return json(200, apicurio.group(2) == null ? found.get().text(SCHEMA) : "[]");
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException _) {
      return JSON.missingNode();
    }
  }

  private static CloudResponse error(int status, int code, String message) {
    return json(status, object("error_code", code, "message", message).toString());
  }

  private static CloudResponse json(int status, String body) {
    return new CloudResponse(status, "application/json", body, Map.of());
  }
}
