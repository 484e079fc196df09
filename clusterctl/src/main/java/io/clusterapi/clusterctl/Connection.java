package io.clusterapi.clusterctl;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Holds the fabric8 client of a kubeconfig, and turns its exceptions into messages. */
final class Connection {
  static final ObjectMapper JSON = new ObjectMapper();

  private final Kubeconfig kubeconfig;
  private final Consumer<String> warnings;
  private KubernetesClient client;
  private Credential credential;
  private boolean unreachable;

  Connection(Kubeconfig kubeconfig, Consumer<String> warnings) {
    this.kubeconfig = kubeconfig;
    this.warnings = warnings;
  }

  /**
   * Makes one call.
   *
   * @param action for the message of a failure, such as {@code apply Cluster default/demo}
   */
  <T> T call(String action, Function<KubernetesClient, T> call) {
    KubernetesClient current = client();
    try {
      return call.apply(current);
    } catch (KubernetesClientException e) {
      throw explain(action, e);
    }
  }

  /** Makes one call that is answered with a JSON object as text. */
  ObjectNode callForJson(String action, Function<KubernetesClient, String> call) {
    if (parse(call(action, call)) instanceof ObjectNode object) {
      return object;
    }
    throw noJson(action);
  }

  /** Asks for another form of JSON than the usual one. A refusal comes back as its Status. */
  JsonNode getJson(String path, String accept) {
    return parse(
        get(
                path,
                request ->
                    request
                        .timeout(ClientFactory.REQUEST_SECONDS, TimeUnit.SECONDS)
                        .header("Accept", accept),
                String.class)
            .body());
  }

  /** Sends a GET for which the client has no method, and returns the answer whatever its status. */
  <T> HttpResponse<T> get(String path, Consumer<HttpRequest.Builder> options, Class<T> body) {
    KubernetesClient current = client();
    HttpClient http = current.getHttpClient();
    HttpRequest.Builder request =
        http.newHttpRequestBuilder().uri(current.getMasterUrl() + path.substring(1));
    options.accept(request);
    try {
      return http.sendAsync(request.build(), body).get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw interrupted();
    } catch (ExecutionException e) {
      throw explain("read " + path, new KubernetesClientException("no answer", e));
    }
  }

  /** Sends a DELETE as a dry run, and returns the answer whatever its status. */
  HttpResponse<String> tryDelete(String path) {
    return get(
        path + "?dryRun=All",
        request ->
            request
                .timeout(ClientFactory.REQUEST_SECONDS, TimeUnit.SECONDS)
                .delete("application/json", "{\"dryRun\":[\"All\"]}"),
        String.class);
  }

  /** The missing node when the text is not JSON. */
  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException _) {
      return MissingNode.getInstance();
    }
  }

  /**
   * A renewed credential needs a new client, because open connections keep their certificate. So
   * does a server that has moved to another of its addresses. Running watches keep the old client.
   */
  private synchronized KubernetesClient client() {
    Credential current = kubeconfig.credential(Instant.now());
    if (!current.equals(credential) || (unreachable && ServerAddress.hasSeveral(kubeconfig))) {
      client = ClientFactory.connect(kubeconfig, current, warnings);
      credential = current;
    }
    unreachable = false;
    return client;
  }

  private Failure explain(String action, KubernetesClientException failure) {
    if (failure.getStatus() != null) {
      return ApiFailure.of(failure.getStatus(), action);
    }
    if (cause(failure, InterruptedException.class).isPresent()) {
      return interrupted();
    }
    Optional<SSLException> refusal = cause(failure, SSLException.class);
    // The JDK's words for a peer that hangs up without an alert. It has no type for that.
    if (refusal
        .filter(tls -> String.valueOf(tls.getMessage()).startsWith("Remote host "))
        .isPresent()) {
      return unreachable(
          "the server closed the connection during the TLS handshake, which happens when a load"
              + " balancer has no healthy backend");
    }
    if (refusal.isPresent()) {
      return new Failure(
          ("The management API at %s has an untrusted certificate, or rejects the client"
                  + " certificate: %s.")
              .formatted(
                  kubeconfig.server(), PlainWords.of(refusal.get()).replace("TLS failed: ", "")),
          ("The kubeconfig %s may belong to an earlier installation: use a current one with"
                  + " --kubeconfig.")
              .formatted(kubeconfig.file()));
    }
    if (cause(failure, HttpTimeoutException.class).isPresent()
        || cause(failure, TimeoutException.class).isPresent()) {
      return unreachable("the request timed out");
    }
    if (cause(failure, ConnectException.class).isPresent()) {
      return unreachable("nothing is listening at that address");
    }
    return cause(failure, IOException.class).isPresent()
            && cause(failure, JacksonException.class).isEmpty()
        ? unreachable("the connection was lost")
        : noJson(action);
  }

  private synchronized Failure unreachable(String why) {
    unreachable = true;
    return new Failure(
        "The management API at %s cannot be reached%s: %s."
            .formatted(
                kubeconfig.server(),
                kubeconfig.proxy().map(proxy -> " through the proxy " + proxy).orElse(""),
                why),
        ("Start the local stack with ./capi up, or specify a kubeconfig other than %s with"
                + " --kubeconfig.")
            .formatted(kubeconfig.file()));
  }

  private static Failure noJson(String action) {
    return new Failure(
        "could not " + action + ": the response is not a JSON object.",
        "The server may not be a management API: check the server address in the kubeconfig.");
  }

  private static Failure interrupted() {
    return new Failure("Interrupted while waiting for the management API.", "");
  }

  private static <T> Optional<T> cause(Throwable failure, Class<T> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
