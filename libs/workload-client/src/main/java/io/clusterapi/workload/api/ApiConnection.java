package io.clusterapi.workload.api;

import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetSocket;
import java.net.MalformedURLException;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The client of one workload cluster. It runs calls and classifies their failures. Probes and
 * watches use plain HTTP, so a link at rest does not hold fabric8's client.
 */
public final class ApiConnection implements AutoCloseable {
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);
  private static final long PAGE = 200;
  private static final long MAX_PROBE_BYTES = 8 << 20;
  private static final long MAX_FETCHED_BYTES = 1 << 20;

  private final String cluster;
  private final Vertx vertx;
  private final Executor executor;
  private final WorkloadSettings settings;
  private final Kubeconfig.Login login;
  private final EndpointClient endpoint;
  private KubernetesClient client;

  private ApiConnection(
      String cluster,
      Kubeconfig kubeconfig,
      Vertx vertx,
      Executor executor,
      WorkloadSettings settings)
      throws MalformedURLException {
    this.cluster = cluster;
    this.vertx = vertx;
    this.executor = executor;
    this.settings = settings;
    this.login = kubeconfig.login();
    URL server = new URL(login.server());
    this.endpoint =
        new EndpointClient(
            vertx,
            server.getHost(),
            kubeconfig.proxy(),
            MultiplexedHttp.options(
                server.getProtocol().equals("https"),
                kubeconfig.tls(),
                kubeconfig
                    .serverName()
                    .or(() -> Optional.of(server.getHost()).filter(EndpointClient::isName)),
                settings.requestTimeout()));
  }

  /**
   * Sets up the client. It connects at the first call.
   *
   * @throws WorkloadException when the kubeconfig is unreadable or has a forbidden field
   */
  public static ApiConnection create(
      String cluster,
      String kubeconfig,
      Vertx vertx,
      Executor executor,
      WorkloadSettings settings) {
    try {
      return new ApiConnection(
          cluster,
          Kubeconfig.parse(kubeconfig, settings.allowedProxies()),
          vertx,
          executor,
          settings);
    } catch (WorkloadException refused) {
      throw refused;
    } catch (MalformedURLException | RuntimeException _) {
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

  /** URL of the API server. */
  public String server() {
    return login.server();
  }

  /** fabric8's client, which is made at the first call. */
  public synchronized KubernetesClient client() {
    if (client == null) {
      client = LibraryClient.create(login.config(settings), endpoint, executor);
    }
    return client;
  }

  Executor executor() {
    return executor;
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
    send(read, request -> read.await(vertx, endpoint.open(request)));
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

  /** Opens a GET, which the caller sends. */
  Future<HttpClientRequest> open(String path) {
    return endpoint.open(request(path, Map.of("Accept", "application/json")));
  }

  private RequestOptions request(String path, Map<String, String> headers) {
    RequestOptions request =
        new RequestOptions()
            .setAbsoluteURI(login.server() + path.substring(1))
            .setTimeout(settings.requestTimeout().toMillis())
            .putHeader("User-Agent", "cluster-api-on-kafka");
    headers.forEach(request::putHeader);
    login.authorization().ifPresent(value -> request.putHeader("Authorization", value));
    return request;
  }

  /** For deadlines and retries that must not count this process's own delays against the server. */
  public Timers timers() {
    return new YieldingTimers(Timers.of(vertx), System::nanoTime, () -> {});
  }

  /** Requests {@code /}. If no answer comes in time, the next request gets a new connection. */
  public CompletionStage<Void> probe() {
    return probe("/", _ -> {});
  }

  /** The same with another path, whose body the sink gets piece by piece. */
  public CompletionStage<Void> probe(String path, Consumer<Buffer> sink) {
    String action = "probe " + cluster;
    return new BoundedRead(path, MAX_PROBE_BYTES, settings.probeTimeout(), sink)
        .send(action, timers(), endpoint.open(request(path, Map.of())))
        .handle((_, failure) -> {
          if (failure == null) {
            return null;
          }
          if (WorkloadException.isTimeout(failure)) {
            endpoint.reconnect();
          }
          throw WorkloadException.of(action, failure);
        });
  }

  /** Reads a small object without blocking. A failure leaves the connection open. */
  public CompletionStage<Buffer> fetch(String path) {
    Buffer body = Buffer.buffer();
    BoundedRead read =
        new BoundedRead(path, MAX_FETCHED_BYTES, settings.requestTimeout(), body::appendBuffer);
    return read.send(read.describe(), timers(), open(path)).thenApply(_ -> body);
  }

  /** Completes with true if the server was silent and its connection was closed. */
  public CompletionStage<Boolean> ping() {
    return endpoint.ping(timers(), PING_TIMEOUT);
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

  /** Lists a collection in pages, and holds only one of them at a time. */
  public <T extends HasMetadata> void listInPages(
      String action, Listable<? extends KubernetesResourceList<T>> collection, Consumer<T> taker) {
    String next = null;
    do {
      ListOptions options = new ListOptionsBuilder().withLimit(PAGE).withContinue(next).build();
      KubernetesResourceList<T> page = call(action, () -> collection.list(options));
      page.getItems().forEach(taker);
      next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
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
  public synchronized void close() {
    endpoint.close();
    if (client != null) {
      client.close();
    }
  }
}
