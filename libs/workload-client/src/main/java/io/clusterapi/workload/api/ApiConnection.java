package io.clusterapi.workload.api;

import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetSocket;
import java.net.MalformedURLException;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The Kubernetes client of one workload cluster. It runs calls and classifies their failures. */
public final class ApiConnection implements AutoCloseable {
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

  /** Shared by all connections, because each instance costs memory. */
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  private final String cluster;
  private final Vertx vertx;
  private final WorkloadSettings settings;
  private final WatchOutages outages = new WatchOutages();
  private final EndpointClient endpoint;
  private final KubernetesClient client;

  private ApiConnection(
      String cluster,
      Kubeconfig kubeconfig,
      Vertx vertx,
      Executor executor,
      WorkloadSettings settings)
      throws MalformedURLException {
    this.cluster = cluster;
    this.vertx = vertx;
    this.settings = settings;
    Config config = kubeconfig.config();
    URL server = new URL(config.getMasterUrl());
    this.endpoint = new EndpointClient(vertx, server.getHost());
    this.client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withHttpClientFactory(
                new MultiplexedHttp(
                    endpoint, server.getProtocol().equals("https"), kubeconfig.serverName()))
            .withHttpClientBuilderConsumer(
                http ->
                    http.addOrReplaceInterceptor("outages", outages)
                        .addOrReplaceInterceptor("ascii", new PlainWatchEvents()))
            .withTaskExecutor(executor)
            .withKubernetesSerialization(SERIALIZATION)
            .build();
    // TLS is set up. The PEM text holds a key, and would cost 4 KB for each of a thousand links.
    config.setCaCertData(null);
    config.setClientCertData(null);
    config.setClientKeyData(null);
  }

  /**
   * Sets up the client. It connects at the first call.
   *
   * @param watchesAsRequests watches share the connection of requests; a WebSocket needs its own
   * @throws WorkloadException when the kubeconfig is unreadable or has a forbidden field
   */
  public static ApiConnection create(
      String cluster,
      String kubeconfig,
      Vertx vertx,
      Executor executor,
      WorkloadSettings settings,
      boolean watchesAsRequests) {
    Kubeconfig parsed = Kubeconfig.parse(kubeconfig, settings);
    parsed.config().setOnlyHttpWatches(watchesAsRequests);
    try {
      return new ApiConnection(cluster, parsed, vertx, executor, settings);
    } catch (MalformedURLException | RuntimeException unusable) {
      // The cause's message may quote the key that it could not decode.
      throw new WorkloadException(
          Problem.OTHER,
          "connect to "
              + cluster
              + ": the kubeconfig's server address, certificates or key cannot be used; check"
              + " server, certificate-authority-data, client-certificate-data and client-key-data");
    }
  }

  /** The cluster's {@code namespace/name}, for messages. */
  public String cluster() {
    return cluster;
  }

  public WorkloadSettings settings() {
    return settings;
  }

  public KubernetesClient client() {
    return client;
  }

  public Vertx vertx() {
    return vertx;
  }

  /** Opens a connection of its own, which the headers switch to another protocol. */
  public Future<NetSocket> upgrade(String path, Map<String, String> headers) {
    return endpoint.upgrade(request(path, headers));
  }

  /** Reads from the endpoint, and waits. */
  public void read(BoundedRead read) {
    send(read, request -> endpoint.read(request, read));
  }

  /** Reads from the API server to which a tunnel leads, and waits. */
  public void readThrough(int localPort, BoundedRead read) {
    send(read, request -> endpoint.readThrough(localPort, request, read));
  }

  private void send(BoundedRead read, Consumer<RequestOptions> sender) {
    call(
        read.describe(),
        () -> {
          sender.accept(request(read.path(), Map.of()));
          return null;
        });
  }

  private RequestOptions request(String path, Map<String, String> headers) {
    Config config = client.getConfiguration();
    RequestOptions request =
        new RequestOptions()
            .setAbsoluteURI(config.getMasterUrl().replaceAll("/+$", "") + path)
            .setTimeout(settings.requestTimeout().toMillis());
    headers.forEach(request::putHeader);
    if (config.getOauthToken() != null) {
      request.putHeader("Authorization", "Bearer " + config.getOauthToken());
    }
    return request;
  }

  /** Requests {@code /}. If no answer comes in time, the next request gets a new connection. */
  public CompletionStage<Void> probe() {
    String action = "probe " + cluster;
    long timeout = settings.probeTimeout().toMillis();
    HttpClient http = client.getHttpClient();
    return http.sendAsync(
            http.newHttpRequestBuilder()
                .uri(client.getConfiguration().getMasterUrl())
                .timeout(timeout, TimeUnit.MILLISECONDS)
                .build(),
            String.class)
        .orTimeout(timeout, TimeUnit.MILLISECONDS)
        .handle(
            (response, failure) -> {
              if (failure != null) {
                if (WorkloadException.isTimeout(failure)) {
                  endpoint.reconnect();
                }
                throw WorkloadException.of(action, failure);
              }
              if (!response.isSuccessful()) {
                throw new WorkloadException(
                    WorkloadException.problemOf(response.code()),
                    action + ": the API server answered " + response.code());
              }
              return null;
            });
  }

  /** Completes with true if the server was silent and its connection was closed. */
  public CompletionStage<Boolean> ping() {
    return endpoint.ping(PING_TIMEOUT);
  }

  /** Runs the action when a watch resumes after it was cut or refused. */
  public void whenWatchResumes(Runnable action) {
    outages.whenResumed(action);
  }

  /** Runs a call of fabric8 and classifies its failure. */
  @SuppressWarnings("FutureReturnValueIgnored")
  public <T> T call(String action, Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException failure) {
      if (WorkloadException.isTimeout(failure)) {
        // A slow webhook must not end the other calls, so a ping decides whether to reconnect.
        ping();
      }
      throw WorkloadException.of(action + " in " + cluster, failure);
    }
  }

  /** Like {@link #call}, but returns false when the object does not exist. */
  public boolean callIfPresent(String action, Supplier<?> call) {
    try {
      call(action, call);
      return true;
    } catch (WorkloadException e) {
      if (e.problem() == Problem.NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
