package io.clusterapi.provider.contract;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.http.InternalCall;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.usage.ObjectUser;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The simulated clouds, and the part of controlplane-svc that returns Secrets, for a provider's
 * service under test. Subclass it with the service's settings for its cloud, and name the subclass
 * in {@code @QuarkusTestResource}.
 */
public abstract class SimulatedSurroundings implements QuarkusTestResourceLifecycleManager {
  /** Bootstrap data with which any simulated machine boots. */
  public static final String BOOTSTRAP =
      "#cloud-config\nruncmd:\n- kubeadm init --config /run/kubeadm/kubeadm.yaml\n";

  private static volatile Simulator simulator;
  private HttpServer secrets;

  /** The simulator of the running test. */
  public static Simulator simulator() {
    return simulator;
  }

  /** The service's settings for the simulated cloud. */
  protected abstract Map<String, String> settings(Simulator simulator);

  /**
   * The values of the Secret with this name; every Secret exists.
   *
   * @return plain values by key
   */
  protected Map<String, String> secret(String namespace, String name) {
    return Map.of("value", BOOTSTRAP);
  }

  /** Reverts the side effects of {@link #settings}. */
  protected void settingsNoLongerUsed() {
    // most have none
  }

  @Override
  public final Map<String, String> start() {
    try {
      simulator =
          Simulator.start(
              SimulatorSettings.in(Files.createTempDirectory("capi-provider-test")),
              (_, _, _, _, _, _) -> new IdleKubeadm());
      secrets = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    secrets.createContext(
        "/api/v1/namespaces/",
        exchange -> send(exchange, answer(exchange.getRequestURI().getPath())));
    secrets.createContext(
        InternalCall.PATH + ObjectUser.CALL,
        exchange -> send(exchange, "{\"users\":[]}".getBytes(StandardCharsets.UTF_8)));
    secrets.start();
    Map<String, String> all = new HashMap<>(settings(simulator));
    all.put("capi.services.controlplane.url", "http://127.0.0.1:" + secrets.getAddress().getPort());
    return all;
  }

  private static void send(HttpExchange exchange, byte[] answer) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  private byte[] answer(String path) {
    String[] parts = path.split("/");
    String namespace = parts[4];
    String name = parts[6];
    ObjectNode object = Mapper.json().createObjectNode();
    object.put("apiVersion", "v1").put("kind", "Secret");
    object.putObject("metadata").put("namespace", namespace).put("name", name);
    ObjectNode data = object.putObject("data");
    secret(namespace, name)
        .forEach((key, value) ->
            data.put(
                key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
    return object.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public final void stop() {
    secrets.stop(0);
    simulator.close();
    settingsNoLongerUsed();
  }
}
