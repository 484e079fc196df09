package io.clusterapi.benchmarks.http;

import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** Creates paused Clusters one after another, and lists them. */
public final class ListLoad implements AutoCloseable {
  private static final String PATH = "/apis/cluster.x-k8s.io/%s/namespaces/%s/clusters";
  private static final String NAMESPACE = "benchmark-list";
  private static final String CLUSTERS = PATH.formatted("v1beta2", NAMESPACE);

  private final HttpApi api;

  public ListLoad(BenchStack stack) {
    this.api = new HttpApi(stack);
  }

  /** The version and format in which a list is requested. */
  public enum Form {
    STORED("in the stored version", "", "application/json"),
    TABLE("as a Table", "", "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"),
    CONVERTED("as v1beta1", "", "application/json"),
    NOTHING("by a label nobody has", "?labelSelector=none", "application/json");

    private final String words;
    private final String query;
    private final String accept;

    Form(String words, String query, String accept) {
      this.words = words;
      this.query = query;
      this.accept = accept;
    }

    /** The label in the report. */
    public String words() {
      return words;
    }
  }

  /** Creates Clusters and returns how many milliseconds each took. */
  public List<Double> create(int count) throws IOException, InterruptedException {
    List<Double> times = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long start = System.nanoTime();
      api.send(
          "POST",
          CLUSTERS,
          """
          {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"b-%04d","namespace":"benchmark-list"},
           "spec":{"paused":true,"infrastructureRef":{"apiGroup":"infrastructure.cluster.x-k8s.io","kind":"AWSCluster","name":"none"}}}
          """
              .formatted(i));
      times.add((System.nanoTime() - start) / 1e6);
    }
    return times;
  }

  /** Lists all and returns how many milliseconds it took until the last byte was there. */
  public double list(Form form) throws IOException, InterruptedException {
    return list(NAMESPACE, form);
  }

  /** The same for the Clusters of any namespace. */
  public double list(String namespace, Form form) throws IOException, InterruptedException {
    String path =
        PATH.formatted(form == Form.CONVERTED ? "v1beta1" : "v1beta2", namespace) + form.query;
    HttpRequest request =
        api.request(path).setHeader("Accept", form.accept).timeout(HttpApi.PATIENCE).build();
    long start = System.nanoTime();
    HttpResponse<Void> answer = api.client().send(request, BodyHandlers.discarding());
    double took = (System.nanoTime() - start) / 1e6;
    if (answer.statusCode() != 200) {
      throw new Failure(path + " answered " + answer.statusCode(), "");
    }
    return took;
  }

  /** Deletes the Clusters. */
  @Override
  public void close() throws IOException, InterruptedException {
    api.send("DELETE", CLUSTERS, "");
  }
}
