package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.Faults;
import io.clusterapi.simulator.cloud.LateReads;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scheduler;
import io.clusterapi.simulator.cloud.View;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resource Manager and the token endpoint on the wire, with the faults that are in force. */
public final class ArmApi implements CloudApi {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern OPERATION =
      Pattern.compile("/subscriptions/([^/]+)/providers/[^/]+/locations/[^/]+/operations/([^/]+)");
  private static final Pattern SKUS =
      Pattern.compile("/subscriptions/([^/]+)/providers/Microsoft\\.Compute/skus");
  private static final Pattern CONTENTS =
      Pattern.compile("(/subscriptions/[^/]+/resourceGroups/[^/]+)/resources");
  private static final Pattern LOCATION = Pattern.compile("location eq '([^']*)'");

  /** Azure signs the addresses of operations and has the certificate in them. */
  private static final String SIGNATURE = "&t=638485032018035520&c=" + "MIIH".repeat(1024);

  private final World world;
  private final Faults faults;
  private final Scheduler scheduler;
  private final ArmStore store;
  private final Registrations registrations;
  private final TokenEndpoint tokens;
  private final BootDiagnostics diagnostics;
  private final ComputeLimits limits;
  private final ResourceProvider aks;
  private final NextLinks pages = new NextLinks();

  ArmApi(
      World world,
      Faults faults,
      Scheduler scheduler,
      ArmStore store,
      Registrations registrations,
      BootDiagnostics diagnostics,
      ComputeLimits limits,
      ResourceProvider aks) {
    this.aks = aks;
    this.limits = limits;
    this.world = world;
    this.faults = faults;
    this.scheduler = scheduler;
    this.store = store;
    this.diagnostics = diagnostics;
    this.registrations = registrations;
    this.tokens = new TokenEndpoint(world.clock(), faults);
  }

  @Override
  public boolean serves(CloudRequest request) {
    return request.path().startsWith("/subscriptions/") || isToken(request) || isBlob(request);
  }

  private static boolean isBlob(CloudRequest request) {
    return BootDiagnostics.BLOB.matcher(request.path()).matches();
  }

  private static boolean isToken(CloudRequest request) {
    return request.path().equals(TokenEndpoint.MANAGED)
        || TokenEndpoint.PATH.matcher(request.path()).matches();
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    return answerInTime(request)
        .thenApply(response ->
            response
                .withHeader("x-ms-request-id", UUID.randomUUID().toString())
                .withHeader("x-ms-correlation-request-id", UUID.randomUUID().toString()));
  }

  private CompletionStage<CloudResponse> answerInTime(CloudRequest request) {
    if (NextLinks.asksForRest(request)) {
      return CompletableFuture.completedFuture(secondPage(request));
    }
    Faults.Verdict verdict = faults.decide(action(request));
    if (verdict.delay().isZero()) {
      return CompletableFuture.completedFuture(answer(request, verdict));
    }
    CompletableFuture<CloudResponse> later = new CompletableFuture<>();
    scheduler.after(verdict.delay(), () -> later.complete(answer(request, verdict)));
    return later;
  }

  private CloudResponse secondPage(CloudRequest request) {
    try {
      tokens.check(request.header("Authorization"));
      return json(200, pages.rest(request).toString(), Map.of());
    } catch (ArmError e) {
      return refusal(e);
    }
  }

  /** {@code network:PUT virtualNetworks/subnets}, {@code login:POST token}. */
  private static String action(CloudRequest request) {
    if (isToken(request)) {
      return "login:" + request.method() + " token";
    }
    if (CONTENTS.matcher(request.path()).matches()) {
      return "resources:GET resources";
    }
    if (request.method().equals("GET") && Registrations.PATH.matcher(request.path()).matches()) {
      return "resources:GET providers";
    }
    if (isBlob(request)) {
      return "storage:GET blob";
    }
    if (request.path().endsWith(ResourceTags.PATH)) {
      return "resources:" + request.method() + " tags";
    }
    if (request.path().endsWith(BootDiagnostics.ACTION)) {
      return "compute:POST virtualMachines" + BootDiagnostics.ACTION;
    }
    if (OPERATION.matcher(request.path()).matches()) {
      return "operations:GET operation";
    }
    try {
      String type = ArmId.parse(request.path()).type();
      int slash = type.indexOf('/');
      String namespace = type.substring(0, slash).replace("Microsoft.", "");
      return namespace.toLowerCase(java.util.Locale.ROOT)
          + ":"
          + request.method()
          + " "
          + type.substring(slash + 1);
    } catch (ArmError _) {
      return "unknown:" + request.method();
    }
  }

  private CloudResponse answer(CloudRequest request, Faults.Verdict verdict) {
    if (verdict.refusal().isPresent()) {
      return refuse(verdict.refusal().get());
    }
    CloudResponse response;
    try {
      if (isToken(request)) {
        response = json(200, tokens.issue(request), Map.of());
      } else if (isBlob(request)) {
        response = diagnostics.blob(request);
      } else {
        tokens.check(request.header("Authorization"));
        response = resource(request, verdict);
      }
    } catch (ArmError e) {
      response = isToken(request) ? oauth(e) : refusal(e);
    }
    return response.arriving(verdict);
  }

  private CloudResponse resource(CloudRequest request, Faults.Verdict verdict) {
    Map<String, String> query = TokenEndpoint.form(request.query());
    if (query.getOrDefault("api-version", "").isEmpty()) {
      throw ArmError.invalid(
          "MissingApiVersionParameter",
          "The api-version query parameter (?api-version=) is required.");
    }
    String subscription = request.path().split("/")[2];
    if (!AzureInventory.SUBSCRIPTIONS.contains(subscription)) {
      throw new ArmError(
          404,
          "SubscriptionNotFound",
          "The subscription '%s' could not be found.".formatted(subscription));
    }
    Matcher operation = OPERATION.matcher(request.path());
    if (operation.matches()) {
      return operation(operation);
    }
    RoleActions.check(faults.strictness(), request, body(request.body()));
    Matcher service = Registrations.PATH.matcher(request.path());
    if (service.matches()) {
      return json(200, registrations.answer(request.method(), service).toString(), Map.of());
    }
    registrations.check(subscription, request.path());
    if (SKUS.matcher(request.path()).matches()) {
      Matcher location = LOCATION.matcher(query.getOrDefault("$filter", ""));
      ObjectNode skus = object();
      skus.set(
          "value", Sizes.list(subscription, location.find() ? location.group(1) : "westeurope"));
      return json(200, firstPage(request, skus).toString(), Map.of());
    }
    if (SubscriptionLimits.PATH.matcher(request.path()).matches()) {
      ArmId id = ArmId.parse(request.path());
      ObjectNode all = world.read(view -> new SubscriptionLimits(faults, view, id).list());
      return json(200, firstPage(request, all).toString(), Map.of());
    }
    Optional<JsonNode> published =
        request.path().matches("(?i).*(galleries|/publishers)/.*")
            ? world.read(view -> new PublishedVersions(view).read(request.path()))
            : Optional.empty();
    if (published.isPresent()) {
      JsonNode found =
          published.get() instanceof ObjectNode one ? firstPage(request, one) : published.get();
      return found.isMissingNode()
          ? error(404, "NotFound", "The image was not found.")
          : json(200, found.toString(), Map.of());
    }
    Optional<Boolean> image = Images.isPublished(request.path());
    if (image.isPresent()) {
      return image.get()
          ? json(200, firstPage(request, Images.describe(request.path())).toString(), Map.of())
          : error(404, "NotFound", "The image was not found.");
    }
    ArmAnswer answer = act(request, verdict);
    return response(request, answer);
  }

  private ArmAnswer act(CloudRequest request, Faults.Verdict verdict) {
    ObjectNode body = body(request.body());
    if (!request.method().equals("GET")) {
      faults.strictness().lateReads().ifPresent(reads -> reads.mark(world));
    }
    if (request.method().equals("PATCH") && request.path().endsWith(ResourceTags.PATH)) {
      ArmId id = ArmId.parse(request.path().replace(ResourceTags.PATH, ""));
      return world.write(view -> ResourceTags.merge(call(request, id, body, view)));
    }
    if (aks.serves(request.path())) {
      ArmId id = ArmId.parse(request.path());
      Function<View, ArmAnswer> act =
          view -> aks.answer(request.method(), call(request, id, body, view));
      return request.method().equals("GET")
          ? read(request, verdict, id, act)
          : world.write(act::apply);
    }
    if (request.method().equals("POST")) {
      int last = request.path().lastIndexOf('/');
      ArmId id = ArmId.parse(request.path().substring(0, last));
      boolean reads = request.path().endsWith(BootDiagnostics.ACTION);
      limits.take(reads ? "GET" : "POST", id);
      if (reads) {
        Resource machine = world.read(view -> ArmStore.existing(call(request, id, body, view)));
        return new ArmAnswer(200, diagnostics.addresses(machine, request.header("Host")), "");
      }
      return world.write(
          view -> store.post(call(request, id, body, view), request.path().substring(last + 1)));
    }
    Matcher contents = CONTENTS.matcher(request.path());
    if (contents.matches()) {
      ArmId group = ArmId.parse(contents.group(1));
      return list(request, verdict, view -> ArmStore.contents(call(request, group, body, view)));
    }
    ArmId id = ArmId.parse(request.path());
    limits.take(request.method(), id);
    return switch (request.method()) {
      case "GET" -> {
        boolean expanded =
            "instanceView".equals(TokenEndpoint.form(request.query()).get("$expand"));
        if (expanded && !id.isList() && id.is(AzureType.MACHINE.arm())) {
          yield read(
              request, verdict, id, view -> store.getWithPower(call(request, id, body, view)));
        }
        if (id.isList() && id.is(AzureType.SCALE_SET_MACHINE.arm())) {
          yield list(
              request, verdict, view -> ScaleSets.list(call(request, id, body, view), expanded));
        }
        yield read(request, verdict, id, view -> store.get(call(request, id, body, view)));
      }
      case "PUT" -> world.write(view -> store.put(call(request, id, body, view)));
      case "DELETE" -> world.write(view -> store.delete(call(request, id, body, view)));
      default ->
          throw new ArmError(405, "MethodNotAllowed", request.method() + " is not simulated");
    };
  }

  private ArmAnswer read(
      CloudRequest request, Faults.Verdict verdict, ArmId id, Function<View, ArmAnswer> read) {
    return id.isList()
        ? list(request, verdict, read)
        : world.readAsOf(verdict.moment(world.clock().instant()), read);
  }

  /** Lists come from a cache, which lags behind the resources. */
  private ArmAnswer list(
      CloudRequest request, Faults.Verdict verdict, Function<View, ArmAnswer> read) {
    Instant moment = verdict.moment(world.clock().instant());
    Optional<LateReads> lag = faults.strictness().lateReads();
    ArmAnswer whole =
        moment == null && lag.isPresent()
            ? lag.get().read(world, action(request), read)
            : world.readAsOf(moment, read);
    return ArmAnswer.ok(firstPage(request, whole.body()));
  }

  private ObjectNode firstPage(CloudRequest request, ObjectNode list) {
    return faults.strictness().cutsPages() ? pages.cut(action(request), request, list) : list;
  }

  private static ArmCall call(CloudRequest request, ArmId id, ObjectNode body, View view) {
    return new ArmCall(
        id, body, request.header("If-Match"), request.header("If-None-Match").equals("*"), view);
  }

  private static ObjectNode body(String text) {
    if (text.isBlank()) {
      return object();
    }
    try {
      JsonNode parsed = JSON.readTree(text);
      if (parsed instanceof ObjectNode node) {
        return node;
      }
    } catch (JsonProcessingException _) {
      // answered below
    }
    throw ArmError.invalid("InvalidRequestContent", "The request content is not a JSON object.");
  }

  private CloudResponse operation(Matcher path) {
    Optional<Resource> found =
        world.read(view -> view.find(ArmCall.scope(path.group(1)), Operations.TYPE, path.group(2)));
    return found
        .map(operation ->
            json(
                200,
                operation.shown().toString(),
                operation.hidden().has("aks") ? Map.of() : Map.of("Retry-After", "1")))
        .orElseGet(() -> error(404, "OperationNotFound", "There is no such operation."));
  }

  private CloudResponse response(CloudRequest request, ArmAnswer answer) {
    Map<String, String> headers = new HashMap<>();
    if (!answer.operation().isEmpty()) {
      String host = request.header("Host");
      String subscription = request.path().split("/")[2];
      String address =
          ("http://%s/subscriptions/%s/providers/Microsoft.Resources/locations/global"
                  + "/operations/%s?api-version=2024-01-01%s")
              .formatted(host, subscription, answer.operation(), SIGNATURE);
      if (!ArmId.parse(request.path()).is(ArmId.GROUPS)) {
        headers.put("Azure-AsyncOperation", address);
      }
      if (answer.status() == 202) {
        headers.put("Location", address);
      }
      if (!aks.serves(request.path())) {
        headers.put("Retry-After", "1");
      }
    }
    if (answer.body() != null && answer.body().has("etag")) {
      headers.put("ETag", answer.body().path("etag").asText());
    }
    return json(answer.status(), answer.body() == null ? "" : answer.body().toString(), headers);
  }

  private static CloudResponse refuse(Fault fault) {
    return switch (fault.kind()) {
      case THROTTLE ->
          json(
              429,
              errorBody(
                  "SubscriptionRequestsThrottled",
                  "The request is being throttled; try again after 1 second."),
              Map.of("Retry-After", "1"));
      case ERROR -> {
        int status = Optional.ofNullable(fault.status()).orElse(503);
        String usual = status == 503 ? "ServiceUnavailable" : "InternalServerError";
        yield error(
            status,
            Optional.ofNullable(fault.code()).orElse(usual),
            "An injected fault refused this call.");
      }
      default -> CloudResponse.cut();
    };
  }

  private static CloudResponse error(int status, String code, String message) {
    return json(status, errorBody(code, message), Map.of());
  }

  private static CloudResponse refusal(ArmError e) {
    return json(e.status(), e.body().toString(), e.headers());
  }

  private static String errorBody(String code, String message) {
    ObjectNode body = object();
    body.set("error", object("code", code, "message", message));
    return body.toString();
  }

  private static CloudResponse oauth(ArmError e) {
    String ids = " Trace ID: %s Correlation ID: %s".formatted(UUID.randomUUID(), UUID.randomUUID());
    return json(
        e.status(),
        object("error", e.code(), "error_description", e.getMessage() + ids).toString(),
        Map.of());
  }

  private static CloudResponse json(int status, String body, Map<String, String> headers) {
    return new CloudResponse(status, "application/json", body, headers);
  }
}
