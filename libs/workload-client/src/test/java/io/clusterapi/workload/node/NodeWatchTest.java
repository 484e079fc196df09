package io.clusterapi.workload.node;

import static io.clusterapi.workload.PatientSettings.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.embedded.test.Patience;
import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.impl.VertxWrapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeWatchTest {
  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService workers = Executors.newFixedThreadPool(2);
  private final List<String> nodes = new CopyOnWriteArrayList<>();
  private final List<String> pods = new CopyOnWriteArrayList<>();
  private final Map<String, HttpServerResponse> watches = new ConcurrentHashMap<>();
  private final List<String> nodeRequests = new CopyOnWriteArrayList<>();
  private final List<Handler<Long>> watchDeadlines = new CopyOnWriteArrayList<>();

  /** By plural, and by "watch " with the plural. Each replaces one answer. */
  private final Map<String, Consumer<HttpServerResponse>> faults = new ConcurrentHashMap<>();

  private KnownNodes known = new KnownNodes();
  private WorkloadConnection connection;
  private NodeWatch watch;

  @AfterEach
  void stop() {
    if (watch != null) {
      watch.close();
      connection.close();
    }
    workers.shutdown();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void nodesAndTheHealthOfTheirComponentsAreFollowed() {
    nodes.add(controlPlane("cp1", "True"));
    pods.add(staticPod("kube-apiserver", "cp1"));
    follow();
    assertThat(known.byName.get("cp1").components())
        .containsEntry(Component.API_SERVER, ComponentHealth.RUNNING)
        .containsEntry(Component.ETCD, ComponentHealth.MISSING);

    send("pods", "ADDED", staticPod("etcd", "cp1"));
    await(() -> etcd().equals(ComponentHealth.RUNNING));
    send("pods", "DELETED", staticPod("etcd", "cp1"));
    await(() -> etcd().equals(ComponentHealth.MISSING));
    send("nodes", "DELETED", controlPlane("cp1", "True"));
    await(known.byName::isEmpty);
  }

  @Test
  void aNodeThatStoppedReportingMakesItsComponentsStale() {
    nodes.add(controlPlane("cp1", "True"));
    pods.add(staticPod("etcd", "cp1"));
    follow();

    send("nodes", "MODIFIED", controlPlane("cp1", "Unknown"));

    await(() -> etcd().equals(ComponentHealth.STALE));
    assertThat(known.byName.get("cp1").unreachable()).isTrue();
  }

  @Test
  void manyNodesAreListedInPagesAndToldOfInOnePiece() {
    nodes.addAll(IntStream.range(0, 450).mapToObj(i -> controlPlane("cp" + i, "True")).toList());
    pods.addAll(IntStream.range(0, 450).mapToObj(i -> staticPod("etcd", "cp" + i)).toList());

    follow();

    assertThat(known.byName.values())
        .hasSize(450)
        .allMatch(node -> node.components().get(Component.ETCD).equals(ComponentHealth.RUNNING));
    assertThat(nodeRequests).filteredOn(query -> query.contains("limit=200")).hasSize(3);
    assertThat(known.listings).hasValue(1);
    assertThat(known.changes).hasValue(0);
  }

  @Test
  void heartbeatsAreNotNews() {
    nodes.add(controlPlane("cp1", "True"));
    follow();

    send("nodes", "MODIFIED", controlPlane("cp1", "True").replace("10:00:00Z", "10:05:00Z"));
    send("nodes", "ADDED", controlPlane("cp2", "True"));

    await(() -> known.byName.containsKey("cp2"));
    assertThat(known.changes).hasValue(1);
  }

  @Test
  void aWatchThatEndsInTimeResumesAtItsBookmark() {
    follow();
    send("nodes", "BOOKMARK", "{\"metadata\":{\"resourceVersion\":\"77\"}}");
    watches.remove("nodes").end();

    await(() -> watches.containsKey("nodes"));

    assertThat(nodeRequests).hasSize(3).last().asString().endsWith("resourceVersion=77");
    assertThat(known.failures).isEmpty();
  }

  @Test
  void aListingThatFailsIsReportedAndTriedAgain() {
    faults.put(
        "pods", answer -> answer.setStatusCode(403).end("{\"message\":\"pods is forbidden\"}"));

    follow();

    assertThat(known.failures)
        .singleElement()
        .returns(Problem.FORBIDDEN, WorkloadException::problem)
        .returns("watch control-plane pods in ns/c1: pods is forbidden", Throwable::getMessage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodes|200|{}",
        "nodes|200|''",
        "nodes|200|{\"kind\":\"NodeList\",\"items\":[",
        "nodes|503|<html>",
        "watch nodes|410|''",
        "watch pods|204|''"
      })
  void anOddAnswerIsNeverTakenForAClusterWithoutNodes(String request, int code, String body) {
    nodes.add(controlPlane("cp1", "True"));
    faults.put(request, answer -> answer.setStatusCode(code).end(body));
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    known =
        new KnownNodes() {
          @Override
          public void listed(List<NodeObservation> all) {
            sizes.add(all.size());
            super.listed(all);
          }
        };

    follow();

    assertThat(known.failures).hasSize(1);
    assertThat(sizes).containsOnly(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no JSON",
        "{\"type\":}",
        "{\"type\":\"RENAMED\",\"object\":{}}",
        "{\"type\":\"ADDED\",\"object\":null}",
        "{\"type\":\"ADDED\",\"object\":{\"metadata\":{\"name\":\"n\",\"labels\":[1]}}}",
        "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"code\":410}}",
        "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"code\":504}}"
      })
  void afterAnOddEventTheNodesAreListedAgain(String event) {
    comesBackAfter(() -> watches.get("nodes").write(event + "\n"));
  }

  @Test
  void aSilentWatchIsGivenUpAtItsDeadline() {
    comesBackAfter(() -> List.copyOf(watchDeadlines).forEach(deadline -> deadline.handle(0L)));
  }

  @Test
  void aServerThatEndsEachWatchAtOnceIsNotAskedWithoutAPause() {
    comesBackAfter(() -> {
      // The watch that is open may have lasted long enough.
      faults.put(
          "watch nodes",
          answer -> {
            if (known.failures.isEmpty()) {
              faults.put("watch nodes", HttpServerResponse::end);
            }
            answer.end();
          });
      watches.get("nodes").end();
    });
  }

  @Test
  void aListenerThatFailsHearsOfTheNodeAgain() {
    AtomicBoolean full = new AtomicBoolean(true);
    known =
        new KnownNodes() {
          @Override
          public void changed(NodeObservation node) {
            if (full.getAndSet(false)) {
              throw new OutOfMemoryError();
            }
            super.changed(node);
          }

          @Override
          public void failed(WorkloadException failure) {
            super.failed(failure);
            throw new IllegalStateException("this fails too");
          }
        };
    comesBackAfter(() -> send("nodes", "ADDED", controlPlane("new", "True")));
  }

  @Test
  void closingEndsBothWatches() {
    follow();
    List<HttpServerResponse> open = List.copyOf(watches.values());

    watch.close();

    await(() -> open.stream().allMatch(HttpServerResponse::closed));
    assertThat(known.failures).isEmpty();
  }

  @Test
  void aNodeWithoutAStatusHasEmptyInformationAndIsNotUnreachable() {
    NodeObservation node =
        NodeObservation.of(
            new NodeBuilder().withNewMetadata().withName("bare").endMetadata().build());

    assertThat(node.info().machineId()).isEmpty();
    assertThat(node.unreachable()).isFalse();
  }

  /** The cluster changes unseen. The watch must find that, and then hear events again. */
  private void comesBackAfter(Runnable fault) {
    nodes.add(controlPlane("old", "True"));
    follow();
    HttpServerResponse first = watches.get("nodes");
    nodes.set(0, controlPlane("new", "True"));

    fault.run();

    await(() -> known.listings.get() > 1 && faults.isEmpty() && watches.get("nodes") != first);
    assertThat(known.byName).containsOnlyKeys("new");
    assertThat(known.failures).isNotEmpty();
    send("nodes", "ADDED", controlPlane("later", "True"));
    await(() -> known.byName.containsKey("later"));
  }

  private void follow() {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    Vertx withVisibleDeadlines =
        new VertxWrapper((VertxInternal) vertx) {
          @Override
          public long setTimer(long delay, Handler<Long> handler) {
            if (delay > Duration.ofMinutes(5).toMillis()) {
              watchDeadlines.add(handler);
            }
            return super.setTimer(delay, handler);
          }
        };
    connection =
        new WorkloadClients(withVisibleDeadlines, workers, PATIENT)
            .connect("ns/c1", WorkloadApi.kubeconfig("http://127.0.0.1:" + port));
    boolean faulty = !faults.isEmpty();
    watch = connection.watchNodes(known);
    await(() -> (!faulty || !known.failures.isEmpty()) && watches.size() == 2);
  }

  private void answer(HttpServerRequest request) {
    String plural = request.path().substring(request.path().lastIndexOf('/') + 1);
    boolean watching = "true".equals(request.getParam("watch"));
    if (plural.equals("nodes")) {
      nodeRequests.add(request.query());
    }
    Consumer<HttpServerResponse> fault = faults.remove(watching ? "watch " + plural : plural);
    if (fault != null) {
      fault.accept(request.response());
    } else if (watching) {
      request.response().setChunked(true).writeHead();
      watches.put(plural, request.response());
    } else {
      List<String> all = new ArrayList<>(plural.equals("nodes") ? nodes : pods);
      int from = Integer.parseInt(request.getParam("continue", "0"));
      int to = Math.min(all.size(), from + Integer.parseInt(request.getParam("limit")));
      request
          .response()
          .end(
              "{\"metadata\":{\"resourceVersion\":\"1\",\"continue\":\"%s\"},\"items\":[%s]}"
                  .formatted(to < all.size() ? to : "", String.join(",", all.subList(from, to))));
    }
  }

  private void send(String plural, String type, String object) {
    watches.get(plural).write("{\"type\":\"%s\",\"object\":%s}\n".formatted(type, object));
  }

  private ComponentHealth etcd() {
    return known.byName.get("cp1").components().get(Component.ETCD);
  }

  private static void await(Callable<Boolean> fact) {
    Patience.await().pollInterval(Duration.ofMillis(10)).until(fact);
  }

  private static String controlPlane(String name, String ready) {
    return """
    {"metadata":{"name":"%s","labels":{"%s":""}},"status":{"conditions":[
     {"type":"Ready","status":"%s","lastHeartbeatTime":"2026-03-01T10:00:00Z"}]}}
    """
        .formatted(name, NodeObservation.CONTROL_PLANE_LABEL, ready);
  }

  private static String staticPod(String component, String node) {
    return """
    {"metadata":{"name":"%s-%s"},"spec":{"nodeName":"%s"},
     "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}
    """
        .formatted(component, node, node);
  }
}
