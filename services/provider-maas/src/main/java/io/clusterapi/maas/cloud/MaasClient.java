package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.OutboundClient;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.AccountIdentity;
import io.clusterapi.provider.driver.CloudCallLog;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.Repetition;
import io.clusterapi.provider.limit.CallClass;
import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;

/**
 * MAAS' REST API 2.0: form-encoded requests, JSON answers, each request signed. The client limits
 * the rate of calls and classifies failures.
 */
public final class MaasClient implements AutoCloseable {
  static final CallClass READ = new CallClass("read", 20, 100);
  static final CallClass WRITE = new CallClass("write", 10, 50);

  /** One MAAS process serves four requests at a time. */
  private static final int CALLS_IN_FLIGHT = 4;

  private final MaasSettings settings;
  private final Clock clock;
  private final Logins logins;
  private final LimitedCalls calls;
  private final OutboundClient http;

  public MaasClient(
      Vertx vertx,
      HttpClients outbound,
      MaasSettings settings,
      Logins logins,
      RateLimiter limiter,
      Clock clock) {
    this.logins = logins;
    this.settings = settings;
    this.clock = clock;
    this.calls = new LimitedCalls(limiter, CALLS_IN_FLIGHT, MaasFailures::of);
    this.http =
        outbound.create(
            vertx,
            new HttpClientOptions().setConnectTimeout(5_000).setKeepAlive(true),
            new PoolOptions().setHttp1MaxSize(CALLS_IN_FLIGHT));
  }

  Uni<JsonNode> get(Account account, String action, String path, Form query) {
    return call(account, READ, action, HttpMethod.GET, path + query.asQuery(), Form.NONE);
  }

  Uni<JsonNode> post(Account account, String action, String path, Form body) {
    return call(account, WRITE, action, HttpMethod.POST, path, body);
  }

  Uni<JsonNode> put(Account account, String action, String path, Form body) {
    return call(account, WRITE, action, HttpMethod.PUT, path, body);
  }

  Uni<JsonNode> delete(Account account, String action, String path) {
    return call(account, WRITE, action, HttpMethod.DELETE, path, Form.NONE);
  }

  /** A POST allocates, deploys or releases, so the provider looks at its result before another. */
  private static Repetition repetition(HttpMethod method) {
    if (method.equals(HttpMethod.GET)) {
      return Repetition.READS;
    }
    return method.equals(HttpMethod.POST) ? Repetition.MAKES_ANOTHER : Repetition.SETS;
  }

  private Uni<JsonNode> call(
      Account account,
      CallClass callClass,
      String action,
      HttpMethod method,
      String path,
      Form body) {
    return calls.call(
        account,
        callClass,
        repetition(method),
        action,
        () -> Uni.createFrom().deferred(() -> send(action, method, path, body)));
  }

  AccountIdentity identify() {
    URI endpoint = endpoint();
    return AccountIdentity.ofLogin(
        "MAAS" + AccountIdentity.at(endpoint), key().at(endpoint.toString()));
  }

  private URI endpoint() {
    return settings.endpoint().orElseThrow(() -> missing("capi.maas.endpoint"));
  }

  private ApiKey key() {
    return ApiKey.parse(settings.apiKey().get().orElseThrow(() -> missing("capi.maas.api-key")));
  }

  private Uni<JsonNode> send(String action, HttpMethod method, String path, Form body) {
    URI endpoint = endpoint();
    ApiKey key = key();
    return logins.call(
        key.at(endpoint.toString()),
        () ->
            CloudCallLog.recordHttp(
                    action,
                    () -> http.send(request(endpoint, key, method, path), content(body)),
                    "MAAS-trace-id")
                .map(answer -> read(action, answer)),
        MaasFailures::findRefusal);
  }

  private RequestOptions request(URI endpoint, ApiKey key, HttpMethod method, String path) {
    return http.prepare(
            method, URI.create(endpoint.toString().replaceAll("/+$", "") + "/api/2.0/" + path))
        .setTimeout(settings.callTimeout().toMillis())
        .putHeader("Accept", "application/json")
        .putHeader("Content-Type", "application/x-www-form-urlencoded")
        .putHeader("Authorization", key.authorization(clock.instant()));
  }

  private static Buffer content(Form form) {
    return form.empty() ? null : Buffer.buffer(form.encoded());
  }

  private static CloudException missing(String key) {
    return CloudException.of(
        Category.UNAUTHORIZED,
        Diagnosis.of("The provider cannot call MAAS")
            .fix(
                "set %s (%s)"
                    .formatted(
                        key,
                        key.endsWith("endpoint")
                            ? "the URL of MAAS, such as http://maas.example.org:5240/MAAS"
                            : "a MAAS API key in the form consumer:token:secret")));
  }

  private static JsonNode read(String action, WholeAnswer answer) {
    if (answer.code() >= 300) {
      throw MaasFailures.answered(
          action, answer.code(), answer.response()::getHeader, answer.body().toString());
    }
    if (answer.body().length() == 0) {
      return MissingNode.getInstance();
    }
    try {
      return Mapper.json().readTree(answer.body().getBytes());
    } catch (IOException _) {
      // The parser quotes its input, which may contain user data.
      throw MaasFailures.exception(
          Category.UNKNOWN_OUTCOME, "", action + ": the response from MAAS is not JSON");
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
