package io.clusterapi.benchmarks.http;

import io.clusterapi.benchmarks.stack.BenchStack;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/**
 * A ServiceAccount reads one small object, while other users' bindings in its namespace come and
 * go.
 */
public final class BindingLoad implements AutoCloseable {
  private final String core = "/api/v1/namespaces/bench-bindings-" + ProcessHandle.current().pid();
  private final String bindings =
      core.replace("/api/", "/apis/rbac.authorization.k8s.io/") + "/rolebindings";
  private final HttpApi api;
  private final HttpRequest read;

  public BindingLoad(BenchStack stack) throws IOException, InterruptedException {
    api = new HttpApi(stack);
    String named = "{\"metadata\":{\"name\":\"reader\"}}";
    api.send("POST", core + "/configmaps", named);
    api.send("POST", core + "/serviceaccounts", named);
    bind("reader", "own");
    String token =
        HttpApi.field(
            api.send("POST", core + "/serviceaccounts/reader/token", "{}").body(), "token");
    // The token outranks the administrator's certificate.
    read =
        api.request(core + "/configmaps/reader")
            .timeout(HttpApi.PATIENCE)
            .header("Authorization", "Bearer " + token)
            .build();
  }

  public void addBindings(int count) throws IOException, InterruptedException {
    for (int i = 0; i < count; i++) {
      bind("other-" + i, "other");
    }
  }

  public void removeBindings() throws IOException, InterruptedException {
    api.send("DELETE", bindings + "?labelSelector=of%3Dother", "");
  }

  /** The milliseconds of each read. */
  public List<Double> read(int times) throws IOException, InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      long start = System.nanoTime();
      int code = api.client().send(read, BodyHandlers.discarding()).statusCode();
      millis.add((System.nanoTime() - start) / 1e6);
      if (code != 200) {
        throw new Failure("The account's read answered " + code + ".", "");
      }
    }
    return millis;
  }

  private void bind(String account, String label) throws IOException, InterruptedException {
    api.send(
        "POST",
        bindings,
        """
        {"metadata":{"name":"%s","labels":{"of":"%s"}},"roleRef":{"kind":"ClusterRole","name":"view"},
         "subjects":[{"kind":"ServiceAccount","name":"%s"}]}
        """
            .formatted(account, label, account));
  }

  @Override
  public void close() throws IOException {
    try {
      api.send("DELETE", core, "");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
