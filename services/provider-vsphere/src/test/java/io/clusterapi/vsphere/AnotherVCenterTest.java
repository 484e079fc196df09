package io.clusterapi.vsphere;

import static io.clusterapi.provider.contract.AccountCases.findMismatch;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.SimulatedCloud;
import io.clusterapi.simulator.Simulator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The address of vCenter leads to another one while the provider runs, as after a DNS change. */
@Tag("ci")
class AnotherVCenterTest {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private volatile URI target;

  @Test
  void aDeletionWaitsUntilTheAddressLeadsBack() throws IOException {
    HttpServer front = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    ExecutorService threads = Executors.newCachedThreadPool();
    front.setExecutor(threads);
    front.createContext("/", this::forward);
    front.start();
    try (VSphereFixture fixture =
            new VSphereFixture() {
              @Override
              URI address(Simulator simulator) {
                return URI.create("http://127.0.0.1:" + front.getAddress().getPort());
              }
            };
        SimulatedCloud own = new SimulatedCloud(fixture);
        SimulatedCloud other = new SimulatedCloud(fixture)) {
      target = own.simulator().uri();
      ProviderRun run = ProviderRun.of(fixture, own, fixture.declared());
      run.create();

      target = other.simulator().uri();
      run.deprovision("w-0");
      run.provision("w-1", false, "");
      run.during(Duration.ofMinutes(12));
      assertThat(findMismatch(run)).isPresent();
      assertThat(run.machines()).contains("w-0");
      assertThat(other.simulator().faults().calls().keySet()).noneMatch(fixture::changes);

      target = own.simulator().uri();
      run.during(Duration.ofMinutes(2));
      assertThat(findMismatch(run)).isEmpty();
      assertThat(run.machines()).containsOnly("cp-0", "w-1");
      run.delete();
    } finally {
      front.stop(0);
      threads.shutdownNow();
    }
  }

  /** All simulated vCenters have one UUID, so this appends the port. */
  private void forward(HttpExchange exchange) throws IOException {
    URI to = target;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(to.resolve(exchange.getRequestURI().getPath()))
            .POST(HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
    for (String name : List.of("Content-Type", "SOAPAction", "Cookie")) {
      Optional.ofNullable(exchange.getRequestHeaders().getFirst(name))
          .ifPresent(value -> request.header(name, value));
    }
    HttpResponse<String> answer =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    answer
        .headers()
        .firstValue("Set-Cookie")
        .ifPresent(value -> exchange.getResponseHeaders().add("Set-Cookie", value));
    byte[] body =
        answer
            .body()
            .replaceFirst("(<about.*?)</instanceUuid>", "$1-" + to.getPort() + "</instanceUuid>")
            .getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.statusCode(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
