package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A collector gets one trace for a scale-up. It needs a build with {@code CAPI_TRACING=true}. */
@Tag("long")
class TracingTest {

  private static final String SERVICES = "capi.e2e.services";

  private record Span(ByteString parent, String name, String text) {}

  private final Map<ByteString, Span> spans = new ConcurrentHashMap<>();

  @Test
  void aTraceLeadsFromTheRequestToTheCloudAndHoldsNoSecret() throws Exception {
    assumeTrue("true".equals(System.getenv("CAPI_TRACING")), "this build has no tracing");
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          collect(ByteString.readFrom(exchange.getRequestBody()));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    String endpoint = "http://127.0.0.1:" + collector.getAddress().getPort();
    Path state = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "tracing-");
    try (Stack stack = startStack(state, endpoint)) {
      TestCluster cluster =
          new TestCluster(stack, "default", "traced").apply(1, 0).awaitReady(1, 0);

      cluster.scaleWorkers(1);
      cluster.awaitReady(1, 1);

      await()
          .atMost(Settings.patience())
          .untilAsserted(
              () -> assertThat(findPathOfScaling()).as("one of %s", listPaths()).isNotEmpty());
      System.out.printf("%d spans; %s%n", spans.size(), String.join(" > ", findPathOfScaling()));
      assertThat(findPathOfScaling())
          .containsSubsequence(
              "commit MachineDeployment", "reconcile", "operation part:ensure", "call RunInstances")
          .anyMatch(name -> name.startsWith("receive capi."));
      // A step follows the newest record of its cluster, which need not be the command.
      String commands = "capi.provisioning.aws.commands.v1";
      await()
          .atMost(Settings.patience())
          .untilAsserted(() ->
              assertThat(listPaths())
                  .anySatisfy(path ->
                      assertThat(path)
                          .startsWith("PATCH machinedeployments")
                          .endsWith("send " + commands, "receive " + commands)));
      String key = cluster.secret("traced-ca", "tls.key").orElseThrow().lines().toList().get(1);
      assertThat(spans.values())
          .extracting(Span::text)
          .noneMatch(
              text -> text.contains(key) || text.contains("BEGIN") || text.contains("Bearer"));
    } finally {
      collector.stop(0);
    }
  }

  private static Stack startStack(Path state, String endpoint) {
    String usual = System.getProperty(SERVICES, "");
    System.setProperty(SERVICES, usual + ",capi.tracing.endpoint=" + endpoint);
    try {
      return Stack.start(state, List.of("aws"), Map.of());
    } finally {
      System.setProperty(SERVICES, usual);
    }
  }

  /** The spans from the request for more workers down to the start of an instance. */
  private List<String> findPathOfScaling() {
    return listPaths().stream()
        .filter(path -> path.getFirst().equals("PATCH machinedeployments"))
        .filter(path -> path.getLast().equals("call RunInstances"))
        .findFirst()
        .orElse(List.of());
  }

  /** For one span of each name in each request, the names from its root down to it. */
  private Collection<List<String>> listPaths() {
    Map<String, List<String>> paths = new TreeMap<>();
    for (Span last : spans.values()) {
      List<String> path = new ArrayList<>();
      for (Span span = last; span != null; span = spans.get(span.parent())) {
        path.addFirst(span.name());
      }
      paths.putIfAbsent(path.getFirst() + " " + last.name(), path);
    }
    return paths.values();
  }

  /** The numbers are those of the fields in OTLP's messages. */
  private void collect(ByteString request) throws InvalidProtocolBufferException {
    for (ByteString resource : read(request, 1)) {
      for (ByteString scope : read(resource, 2)) {
        for (ByteString span : read(scope, 2)) {
          spans.put(
              read(span, 2).getFirst(),
              new Span(
                  read(span, 4).stream().findFirst().orElse(ByteString.EMPTY),
                  read(span, 5).getFirst().toStringUtf8(),
                  span.toString(StandardCharsets.ISO_8859_1)));
        }
      }
    }
  }

  private static List<ByteString> read(ByteString message, int field)
      throws InvalidProtocolBufferException {
    return UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList();
  }
}
