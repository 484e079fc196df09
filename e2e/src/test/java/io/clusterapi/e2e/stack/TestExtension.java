package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.Tls;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A runtime extension on loopback. It has one handler for each hook that it is given. */
public final class TestExtension implements AutoCloseable {
  private static final String PREFIX = "/base/hooks.runtime.cluster.x-k8s.io/v1alpha1/";

  private final CertificateAuthority authority =
      CertificateAuthority.create("extension", Instant.now());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpsServer server;
  private final Map<String, Behaviour> hooks = new ConcurrentHashMap<>();
  private final Map<String, String> options = new ConcurrentHashMap<>();
  private final List<JsonNode> requests = new CopyOnWriteArrayList<>();

  /** Changes the answer, which is a plain success at first. */
  @FunctionalInterface
  public interface Behaviour {
    void answer(JsonNode request, ObjectNode answer) throws InterruptedException;
  }

  public TestExtension() throws IOException {
    CertificateAuthority.Issued issued =
        authority.issue(
            "CN=extension",
            CertificateAuthority.Use.SERVER,
            List.of("127.0.0.1"),
            Duration.ofDays(1),
            Instant.now());
    server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            Tls.context(authority.certificatePem(), issued.certificate(), issued.key())));
    server.setExecutor(threads);
    server.createContext(PREFIX + "discovery", exchange -> serve(exchange, this::discover));
    server.start();
  }

  /** Adds the handler {@code on-HOOK}, in lower case, or replaces its behaviour. */
  public TestExtension on(String hook, Behaviour behaviour) {
    if (hooks.put(hook, behaviour) == null) {
      String lower = hook.toLowerCase(Locale.ROOT);
      server.createContext(
          PREFIX + lower + "/on-" + lower, exchange -> serve(exchange, hooks.get(hook)));
    }
    return this;
  }

  /** Gives a handler more fields in the discovery, as YAML. */
  public TestExtension with(String hook, String fields) {
    options.put(hook, fields);
    return this;
  }

  public String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort() + "/base";
  }

  public String caBundle() {
    return Base64.getEncoder()
        .encodeToString(authority.certificatePem().getBytes(StandardCharsets.UTF_8));
  }

  /** All requests, in order. */
  public List<JsonNode> requests() {
    return List.copyOf(requests);
  }

  private void discover(JsonNode request, ObjectNode answer) {
    for (String hook : hooks.keySet()) {
      ObjectNode handler =
          ClassCluster.yaml(options.getOrDefault(hook, "{}"))
              .put("name", "on-" + hook.toLowerCase(Locale.ROOT));
      handler
          .putObject("requestHook")
          .put("apiVersion", request.path("apiVersion").asText())
          .put("hook", hook);
      answer.withArrayProperty("handlers").add(handler);
    }
  }

  private void serve(HttpExchange exchange, Behaviour behaviour) throws IOException {
    try (exchange) {
      JsonNode request = Mapper.json().readTree(exchange.getRequestBody().readAllBytes());
      requests.add(request);
      ObjectNode answer = Mapper.json().createObjectNode().put("status", "Success");
      behaviour.answer(request, answer);
      byte[] body = Mapper.toBytes(answer);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
