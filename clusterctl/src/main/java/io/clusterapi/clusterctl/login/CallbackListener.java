package io.clusterapi.clusterctl.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Receives the browser when it returns from the issuer, on the loopback address. */
final class CallbackListener implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final HttpServer server;
  private final CompletableFuture<Map<String, String>> returned = new CompletableFuture<>();
  private volatile String state;

  /**
   * @param port 0 for a free port
   */
  CallbackListener(int port) {
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    } catch (IOException _) {
      throw new Failure(
          "The port " + port + " of 127.0.0.1 cannot be opened.",
          "Stop the program that uses the port, or choose another port with --callback-port.");
    }
    server.createContext("/callback", this::answer);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Any page can call this port, so only a request with this state ends the wait. */
  void expect(String state) {
    this.state = state;
  }

  /** The parameters with which the browser returns. */
  Map<String, String> await() {
    Map<String, String> parameters =
        returned.completeOnTimeout(Map.of(), PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    if (parameters.isEmpty()) {
      throw new Failure(
          "The login was not completed in a browser within ten minutes.",
          "Run the command again. If your browser is on another computer, add --no-browser.");
    }
    return parameters;
  }

  /** Leaves out parameters that are not encoded correctly. */
  static Map<String, String> parseQuery(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String field : query.split("&")) {
      String[] parts = field.split("=", 2);
      if (parts.length == 2 && !parts[1].matches(".*%(?!\\p{XDigit}{2}).*")) {
        parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
      }
    }
    return parameters;
  }

  private void answer(HttpExchange exchange) throws IOException {
    Map<String, String> parameters =
        parseQuery(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), ""));
    boolean own = state != null && state.equals(parameters.get("state"));
    byte[] text =
        (own
                ? "You can close this tab. clusterctl shows the result in your terminal."
                : "This sign-in response does not belong to the clusterctl login command that is currently running.")
            .getBytes(UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(own ? 200 : 400, text.length);
      exchange.getResponseBody().write(text);
    } finally {
      if (own) {
        returned.complete(parameters);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
