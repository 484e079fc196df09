package io.clusterapi.benchmarks.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Paused copies of a real Cluster with its whole status. They cost no machines. */
public final class FleetLoad {
  private static final String NAMESPACE = "benchmark-fleet";
  private static final String CLUSTERS =
      "/apis/cluster.x-k8s.io/v1beta2/namespaces/" + NAMESPACE + "/clusters";
  private static final int WRITERS = 8;

  private final HttpApi api;
  private final ObjectNode original;
  private int size;

  public FleetLoad(BenchStack stack, ObjectNode original) {
    this.api = new HttpApi(stack);
    this.original = original;
  }

  /** {@code NAMESPACE/NAME} of a copy. */
  public static String idOf(int number) {
    return "%s/c-%04d".formatted(NAMESPACE, number);
  }

  public static boolean isCopy(String id) {
    return id.startsWith(NAMESPACE + "/");
  }

  /** Adds copies until the fleet has the given size. */
  public void growTo(int count) throws InterruptedException, ExecutionException {
    List<Callable<String>> creations =
        IntStream.range(size, count)
            .<Callable<String>>mapToObj(i -> () -> create(idOf(i)))
            .toList();
    ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    try {
      for (Future<String> creation : writers.invokeAll(creations)) {
        creation.get();
      }
    } finally {
      writers.shutdownNow();
    }
    size = Math.max(size, count);
  }

  private String create(String id) throws IOException, InterruptedException {
    ObjectNode copy = original.deepCopy().without("status");
    copy.withObjectProperty("metadata").retain("labels").put("name", nameOf(id));
    // Without an endpoint, cluster-svc opens no connection for the copy.
    copy.withObjectProperty("spec").put("paused", true).remove("controlPlaneEndpoint");
    api.send("POST", CLUSTERS, copy.toString());
    return patchStatus(id, original.withObjectProperty("status"));
  }

  /** Changes the number of wanted workers in a copy's status. */
  public void setWantedWorkers(String id, int workers) throws IOException, InterruptedException {
    ObjectNode status = Mapper.json().createObjectNode();
    status.putObject("workers").put("desiredReplicas", workers);
    patchStatus(id, status);
  }

  private String patchStatus(String id, ObjectNode status)
      throws IOException, InterruptedException {
    String path = CLUSTERS + "/" + nameOf(id) + "/status";
    return api.send("PATCH", path, "{\"status\":" + status + "}").body();
  }

  /** The size of the list that the page reads, before compression. */
  public int measureList() throws IOException, InterruptedException {
    return api.send("GET", CLUSTERS, "").body().length();
  }

  public String createLink() throws IOException, InterruptedException {
    return HttpApi.field(api.send("POST", "/auth/links", "").body(), "url");
  }

  private static String nameOf(String id) {
    return id.substring(id.indexOf('/') + 1);
  }
}
