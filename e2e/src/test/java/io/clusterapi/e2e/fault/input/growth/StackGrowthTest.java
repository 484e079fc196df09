package io.clusterapi.e2e.fault.input.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.ManifestTopic;
import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.RawApi.Answer;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.local.Component;
import io.clusterapi.model.Kind;
import io.clusterapi.model.manifest.Limits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Sends filled fields to the real processes, whose heaps are the smallest that we ship, while
 * another tenant scales its cluster. At full size, one field of each type goes by each verb and by
 * the topic. The writes are stored, so planners and Kafka get them too.
 */
@Tag("ci")
@OnTheStack
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StackGrowthTest {
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final String JSON = "application/json";

  /** They belong to four services, and their samples are valid. */
  private static final Set<String> KINDS =
      Set.of(
          "Cluster",
          "ClusterClass",
          "MachineDeployment",
          "KubeadmControlPlane",
          "KubeadmConfigTemplate",
          "AWSMachineTemplate",
          "ConfigMap",
          "Secret");

  /** Fields with code of their own in the write path. */
  private static final Set<String> SPECIAL =
      Set.of(
          "KubeadmConfigTemplate metadata.labels",
          "Cluster metadata.ownerReferences",
          "Cluster metadata.managedFields",
          "ClusterClass spec.patches",
          "Secret stringData");

  private final Stack stack;
  private final Map<Component, Long> processes = new TreeMap<>();
  private TestCluster neighbor;
  private int workers = 1;
  private int names;

  StackGrowthTest(Stack stack) {
    this.stack = stack;
  }

  @BeforeAll
  void createNeighbor() throws InterruptedException {
    neighbor = new TestCluster(stack, "neighbor-of-growth", "neighbor").apply(1, workers);
    neighbor.awaitReady(1, workers);
    for (Component component : Component.simulatedStackServices()) {
      processes.put(component, stack.local().pid(component));
    }
  }

  @AfterEach
  void noProcessHasExited() {
    processes.forEach((component, pid) -> {
      assertThat(stack.local().isAlive(component)).as(component.id()).isTrue();
      assertThat(stack.local().pid(component)).as(component.id()).isEqualTo(pid);
    });
  }

  @AfterAll
  void delete() throws Exception {
    stack.http().send("DELETE", "/api/v1/namespaces/" + Samples.NAMESPACE, JSON, "");
    neighbor.delete();
    neighbor.awaitGone();
  }

  @Test
  void eachTypeOfFieldIsAnsweredByEachVerbAndOnTheTopic() throws Exception {
    Outcomes outcomes = new Outcomes(Settings.limit(ANSWER));
    List<SchemaField> fields = chooseFields();
    int shares = Integer.getInteger("capi.growth.shares", Settings.byLane(20, 20, 1));
    long turn = Settings.turningSeed();
    neighbor.scaleWorkers(++workers);
    for (SchemaField field : fields) {
      List<FilledField> fillings = new ArrayList<>(FilledField.of(field));
      if (SPECIAL.contains(field.toString())) {
        // The parser rejects these before it matters which field they are in.
        FilledField.of(field).forEach(filled -> fillings.add(filled.upToBytes()));
      }
      for (FilledField filled : fillings) {
        for (Verb verb : Verb.of(field)) {
          if (turn++ % shares == 0) {
            send(filled, verb, outcomes);
          }
        }
        if (turn++ % shares == 0) {
          submit(filled, outcomes);
        }
      }
      outcomes.print("after %s (%s)".formatted(field, field.type()));
    }
    neighbor.awaitReady(1, workers);
    outcomes.check("1 in %d cases of %d fields".formatted(shares, fields.size()));
  }

  @Test
  void theReportedInputsAreRejected() throws Exception {
    Kind cluster = kind("Cluster");
    create(cluster, "doubled", failure -> Assertions.fail(failure));
    String doubling =
        IntStream.range(0, 30)
            .mapToObj("{\"op\":\"copy\",\"from\":\"/spec\",\"path\":\"/spec/a%d\"}"::formatted)
            .collect(Collectors.joining(",", "[", "]"));
    String ones = "a: [" + "1,".repeat(1_000_000) + "1]";
    String labels =
        IntStream.range(0, 100_000)
            .mapToObj("\"-%d\":\"-\""::formatted)
            .collect(Collectors.joining(",", "{\"metadata\":{\"name\":\"a\",\"labels\":{", "}}}"));

    assertThat(
            List.of(
                send("PATCH", path(cluster) + "/doubled", "application/json-patch+json", doubling),
                send("POST", path(cluster), "application/yaml", ones),
                send("POST", path(kind("KubeadmConfigTemplate")), JSON, labels)))
        .allSatisfy(answer -> assertThat(answer.code()).as(answer.text()).isEqualTo(413));
    assertThat(new ManifestTopic(stack).submit("ones", "apply", ones, 1).getFirst().getCode())
        .isEqualTo(413);
  }

  @Test
  void unknownPathsAndLargeCredentialsAreAnsweredWithAStatus() throws Exception {
    for (String path : List.of("/q/targets", "/q/targets/a", "/q/health/0", "/restores/a/b/c")) {
      assertThat(stack.http().get(path).json().path("reason").asText())
          .as(path)
          .isEqualTo("NotFound");
    }
    Answer answer = stack.http().getWithToken("/api", "x".repeat(1_100_000));
    assertThat(answer.code()).isEqualTo(431);
    assertThat(answer.json().path("message").asText()).contains("credentials are 1100007 bytes");
  }

  @Test
  void manyLargeRequestsAtOnceWaitOrAreAskedToReturn() throws Exception {
    List<Verb.Request> requests = floodRequests();
    int clients = Settings.byLane(40, 40, 200);
    List<Callable<Answer>> calls = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      Verb.Request one = requests.get(i % requests.size());
      calls.add(() -> send(one.method(), one.path(), one.type(), one.body()));
    }
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    Map<Integer, Integer> codes = new TreeMap<>();
    try {
      List<Future<Answer>> answers = new ArrayList<>();
      calls.forEach(call -> answers.add(threads.submit(call)));
      neighbor.scaleWorkers(++workers);
      neighbor.awaitReady(1, workers);
      for (Future<Answer> future : answers) {
        Answer answer = future.get();
        codes.merge(answer.code(), 1, Integer::sum);
        assertThat(answer.retryAfter().isPresent()).isEqualTo(answer.code() == 429);
      }
    } finally {
      threads.shutdownNow();
    }
    System.out.printf("growth, %d requests at once: answers %s%n", clients, codes);
    assertThat(codes.keySet()).isSubsetOf(200, 201, 400, 413, 422, 429);
  }

  /** Large bodies for two services and the gateway, and small requests for a large object. */
  private List<Verb.Request> floodRequests() throws Exception {
    FilledField keys = new FilledField(find("ConfigMap data"), true, true);
    Kind map = keys.field().kind();
    assertThat(send("POST", path(map), JSON, keys.json("large")).code()).isEqualTo(201);
    FilledField groups =
        new FilledField(find("Cluster spec.topology.workers.machineDeployments"), true, true);
    String nested =
        "{\"a\":[" + "{\"a\":{\"a\":{}}},".repeat(Limits.OBJECT.maxNodes() / 3 - 10) + "1]}";
    return List.of(
        new Verb.Request("POST", path(map) + "?dryRun=All", JSON, keys.json("new")),
        new Verb.Request("POST", path(kind("Cluster")) + "?dryRun=All", JSON, groups.json("new")),
        new Verb.Request("GET", path(map) + "/large", JSON, ""),
        new Verb.Request(
            "PATCH",
            path(map) + "/large?dryRun=All",
            "application/merge-patch+json",
            "{\"data\":{\"a0\":\"b\"}}"),
        new Verb.Request(
            "POST", "/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/growth/plans", JSON, nested),
        new Verb.Request(
            "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", JSON, nested));
  }

  /** Each type goes to the kind that has the fewest chosen fields. */
  private static List<SchemaField> chooseFields() {
    Map<String, List<SchemaField>> byType =
        SchemaField.all().stream()
            .filter(field -> KINDS.contains(field.kind().kind()))
            .collect(Collectors.groupingBy(SchemaField::type, TreeMap::new, Collectors.toList()));
    Map<String, SchemaField> chosen = new LinkedHashMap<>();
    SPECIAL.stream().sorted().forEach(name -> chosen.put(name, find(name)));
    for (List<SchemaField> fields : byType.values()) {
      SchemaField best = fields.getFirst();
      for (SchemaField field : fields) {
        best = cost(field, chosen) < cost(best, chosen) ? field : best;
      }
      chosen.put(best.toString(), best);
    }
    return List.copyOf(chosen.values());
  }

  private static long cost(SchemaField field, Map<String, SchemaField> chosen) {
    boolean sent = !field.isInStatus() && (field.path().size() > 1 || !field.isString());
    return chosen.values().stream().filter(other -> other.kind().equals(field.kind())).count()
        + (sent && !field.path().getFirst().equals("metadata") ? 0 : 100);
  }

  private void send(FilledField filled, Verb verb, Outcomes outcomes) throws Exception {
    Kind kind = filled.field().kind();
    String name = "filled-" + names++;
    if (!verb.creates()) {
      create(kind, name, outcomes::report);
    }
    long began;
    Answer answer;
    int attempts = 0;
    do {
      // Planners change a new object, so the version of a replacement may be stale.
      String version =
          verb == Verb.REPLACE
              ? stack
                  .http()
                  .get(path(kind) + "/" + name)
                  .json()
                  .at("/metadata/resourceVersion")
                  .asText()
              : "";
      Verb.Request request = verb.request(filled, name, version);
      began = System.nanoTime();
      answer = send(request.method(), request.path(), request.type(), request.body());
    } while (answer.code() == 409 && ++attempts < 5);
    outcomes.add(verb + " " + filled, answer.code(), answer.text(), since(began));
    remove(kind, name, outcomes);
  }

  private void submit(FilledField filled, Outcomes outcomes) throws Exception {
    String name = "filled-" + names++;
    String manifest = "---\n" + filled.json(name);
    long began = System.nanoTime();
    ManifestResult result = new ManifestTopic(stack).submit(name, "apply", manifest, 1).getFirst();
    outcomes.add("TOPIC " + filled, result.getCode(), result.getMessage(), since(began));
    remove(filled.field().kind(), name, outcomes);
  }

  private void create(Kind kind, String name, Consumer<String> onFailure) throws Exception {
    Answer answer = send("POST", path(kind), JSON, Samples.of(kind, name).toString());
    if (answer.code() != 201) {
      onFailure.accept("a sample was rejected: " + answer.text());
    }
  }

  private void remove(Kind kind, String name, Outcomes outcomes) throws Exception {
    Answer answer = send("DELETE", path(kind) + "/" + name, JSON, "");
    if (answer.code() != 200 && answer.code() != 404) {
      outcomes.report("a deletion failed: " + answer.text());
    }
  }

  private Answer send(String method, String path, String type, String body)
      throws IOException, InterruptedException {
    return stack.http().send(method, path, type, body);
  }

  private static SchemaField find(String name) {
    return SchemaField.all().stream()
        .filter(field -> field.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no field " + name));
  }

  private static Kind kind(String name) {
    return find(name + " metadata.labels").kind();
  }

  private static String path(Kind kind) {
    return Verb.collection(kind, kind.storageVersion());
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
