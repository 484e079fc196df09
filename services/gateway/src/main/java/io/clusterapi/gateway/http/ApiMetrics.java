package io.clusterapi.gateway.http;

import io.clusterapi.gateway.access.Right;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.check.CheckRequest;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Counts and times the API's requests. All series exist from the start, and no text of a client
 * becomes a label.
 */
@Singleton
class ApiMetrics {
  /** Probes and the page's files would dilute the share of errors. */
  private static final List<String> PATHS = List.of("/api/*", "/apis/*", "/openapi/*", "/version");

  private static final String WATCH = "watch";
  private static final String OTHER = "other";
  private static final List<String> VERBS =
      List.of(
          "get", "list", WATCH, "create", "update", "patch", "delete", "deletecollection", OTHER);

  private static final String ABORTED = "aborted";
  private static final List<String> CODES =
      List.of("2xx", "3xx", "401", "403", "429", "4xx", "5xx", ABORTED);

  private static final Duration[] BUCKETS =
      IntStream.of(5, 25, 100, 250, 1_000, 2_500, 10_000, 30_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private record Series(String verb, String code) {}

  private final Map<Series, Counter> requests = new HashMap<>();
  private final Map<String, Timer> durations = new HashMap<>();

  ApiMetrics(MeterRegistry metrics) {
    for (String verb : VERBS) {
      durations.put(
          verb,
          Timer.builder("capi.api.request.duration")
              .description("Duration of API requests; for a watch, the time until the watch starts")
              .tag("verb", verb)
              .serviceLevelObjectives(BUCKETS)
              .register(metrics));
      for (String code : CODES) {
        requests.put(
            new Series(verb, code),
            Counter.builder("capi.api.requests")
                .description("Requests to the API")
                .tags("verb", verb, "code", code)
                .register(metrics));
      }
    }
  }

  void mount(@Observes Router router) {
    // A negative order comes before the routes that answer.
    PATHS.forEach(path -> router.route(path).order(-1).handler(this::measure));
  }

  private void measure(RoutingContext context) {
    long began = System.nanoTime();
    String verb = verbOf(context.request());
    HttpServerResponse response = context.response();
    AtomicBoolean counted = new AtomicBoolean();
    Consumer<String> count =
        code -> {
          if (!counted.getAndSet(true)) {
            requests.get(new Series(verb, code)).increment();
            durations.get(verb).record(Duration.ofNanos(System.nanoTime() - began));
          }
        };
    if (verb.equals(WATCH)) {
      context.addHeadersEndHandler(_ -> count.accept(codeOf(response.getStatusCode())));
    }
    context.addEndHandler(
        _ -> count.accept(response.ended() ? codeOf(response.getStatusCode()) : ABORTED));
    context.next();
  }

  /** Plans, checks and moves are slow by nature, so they do not count as writes. */
  private static String verbOf(HttpServerRequest request) {
    try {
      String watch = request.getParam(WATCH);
      Map<String, String> query = watch == null ? Map.of() : Map.of(WATCH, watch);
      return ApiPath.parse(request.path())
          .filter(path -> !path.apiVersion().equals(CheckRequest.API_VERSION))
          .map(path -> Right.of(request.method().name(), path, query).verb())
          .filter(VERBS::contains)
          .orElse(OTHER);
    } catch (ApiFailure | IllegalArgumentException _) {
      return OTHER;
    }
  }

  private static String codeOf(int status) {
    String exact = Integer.toString(status);
    return CODES.contains(exact) ? exact : Math.min(Math.max(status / 100, 2), 5) + "xx";
  }
}
