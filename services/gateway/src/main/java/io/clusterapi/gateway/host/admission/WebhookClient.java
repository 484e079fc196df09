package io.clusterapi.gateway.host.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.http.Answer;
import io.clusterapi.gateway.http.ApiCall;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Posts AdmissionReviews to webhooks. */
final class WebhookClient {
  /** Kubernetes' limit for a request body. A patch of an object has no reason to be larger. */
  private static final int MAX_ANSWER_BYTES = 3 << 20;

  private static final int MAX_CLIENTS = 32;
  private static final int DEFAULT_TIMEOUT_SECONDS = 10;

  private final Vertx vertx;

  /** A client for each {@code caBundle}, the least recently used first. */
  private final Map<String, HttpClient> clients = new LinkedHashMap<>(16, 0.75f, true);

  WebhookClient(Vertx vertx) {
    this.vertx = vertx;
  }

  /**
   * Returns the webhook's {@code response}; fails with the reason if there is no valid response.
   */
  Future<JsonNode> call(JsonNode webhook, ObjectNode request) {
    Optional<String> apiVersion =
        webhook
            .path("admissionReviewVersions")
            .valueStream()
            .map(JsonNode::asText)
            .filter(Set.of("v1", "v1beta1")::contains)
            .findFirst()
            .map(version -> "admission.k8s.io/" + version);
    if (apiVersion.isEmpty()) {
      return Future.failedFuture("admissionReviewVersions: wanted v1 or v1beta1");
    }
    ObjectNode review =
        Mapper.json()
            .createObjectNode()
            .put("apiVersion", apiVersion.get())
            .put("kind", "AdmissionReview");
    review.set("request", request);
    int seconds = webhook.path("timeoutSeconds").asInt(DEFAULT_TIMEOUT_SECONDS);
    return Future.succeededFuture(webhook.path("clientConfig"))
        .compose(config -> post(config, seconds, review))
        .compose(answer -> checkResponse(review, answer));
  }

  /**
   * The URL of a webhook. The cluster's DNS resolves the name of a Service, as for the API server.
   */
  static String address(JsonNode clientConfig) {
    JsonNode service = clientConfig.path("service");
    return clientConfig.hasNonNull("url")
        ? clientConfig.path("url").asText()
        : "https://%s.%s.svc:%d%s"
            .formatted(
                service.path("name").asText(),
                service.path("namespace").asText(),
                service.path("port").asInt(443),
                service.path("path").asText("/"));
  }

  private Future<Answer> post(JsonNode clientConfig, int seconds, ObjectNode review) {
    URI url = URI.create(address(clientConfig));
    if (!"https".equals(url.getScheme())) {
      return Future.failedFuture("clientConfig.url: wanted https, found " + url.getScheme());
    }
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(
                url + (url.getRawPath().isEmpty() ? "/" : "") + "?timeout=" + seconds + "s")
            .putHeader("Content-Type", ApiCall.JSON)
            .putHeader("Accept", ApiCall.JSON)
            .putHeader("User-Agent", "capi-gateway-admission");
    HttpClient client = clientFor(clientConfig.path("caBundle").asText(""));
    Promise<Answer> answer = Promise.promise();
    long timer =
        vertx.setTimer(
            seconds * 1_000L, over -> answer.tryFail("no answer within %d s".formatted(seconds)));
    answer.future().onComplete(done -> vertx.cancelTimer(timer));
    client
        .request(options.setConnectTimeout(seconds * 1_000L))
        .compose(
            request -> {
              answer.future().onFailure(failure -> request.reset());
              return request
                  .send(Buffer.buffer(Mapper.toBytes(review)))
                  .onSuccess(response -> collect(response, answer));
            })
        .onFailure(answer::tryFail);
    return answer.future();
  }

  private static void collect(HttpClientResponse response, Promise<Answer> answer) {
    Buffer body = Buffer.buffer();
    response.handler(
        chunk -> {
          if (body.length() + chunk.length() > MAX_ANSWER_BYTES) {
            answer.tryFail("the answer has more than %d bytes".formatted(MAX_ANSWER_BYTES));
          } else {
            body.appendBuffer(chunk);
          }
        });
    response.exceptionHandler(answer::tryFail);
    response.endHandler(
        end -> answer.tryComplete(Answer.parse(response.statusCode(), body.getBytes(), List.of())));
  }

  private static Future<JsonNode> checkResponse(ObjectNode review, Answer answer) {
    JsonNode response = answer.body().path("response");
    if (!answer.ok()) {
      return Future.failedFuture("the webhook answered " + answer.code());
    }
    if (!response.isObject()) {
      return Future.failedFuture("the answer is no AdmissionReview with a response");
    }
    boolean strict = review.path("apiVersion").asText().endsWith("/v1");
    if (strict
        && !(answer.body().path("apiVersion").equals(review.path("apiVersion"))
            && response.path("uid").equals(review.at("/request/uid")))) {
      return Future.failedFuture("the answer does not have the apiVersion and uid of the request");
    }
    return Future.succeededFuture(response);
  }

  /** Without a {@code caBundle}, the client trusts the JDK's authorities. */
  private synchronized HttpClient clientFor(String caBundle) {
    HttpClient client = clients.get(caBundle);
    if (client == null) {
      HttpClientOptions options = new HttpClientOptions().setSsl(true).setKeepAliveTimeout(30);
      if (!caBundle.isEmpty()) {
        options.setTrustOptions(
            new PemTrustOptions()
                .addCertValue(Buffer.buffer(Base64.getDecoder().decode(caBundle))));
      }
      client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(64));
      clients.put(caBundle, client);
      if (clients.size() > MAX_CLIENTS) {
        clients.remove(clients.keySet().iterator().next()).close();
      }
    }
    return client;
  }
}
