package io.clusterapi.gateway.host.client;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.CollectionListener;
import io.clusterapi.gateway.api.CollectionListener.Content;
import io.clusterapi.host.HostWatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;

/**
 * Calls and watches the host's API server through the Kubernetes client, as the gateway's service
 * account. No method blocks.
 */
public final class HostApi {
  private static final Logger LOG = Logger.getLogger(HostApi.class);
  private static final String METADATA_LIST =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
  private static final String METADATA =
      "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
  private static final long PAGE_SIZE = 500;

  /**
   * A collection in version v1 of its group.
   *
   * @param namespace empty for all namespaces
   * @param name empty for all objects
   */
  public record Resource(String group, String plural, String namespace, String name) {
    public static Resource all(String group, String plural) {
      return new Resource(group, plural, "", "");
    }
  }

  private final Map<ObjectNode, CompletableFuture<Answer>> reviews = new ConcurrentHashMap<>();
  private final Vertx vertx;
  private final Context context;
  private final KubernetesClient client;
  private final KubernetesClient metadataClient;
  private final List<HostWatch> watches = new CopyOnWriteArrayList<>();

  public HostApi(Vertx vertx, KubernetesClient client) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.client = client;
    this.metadataClient = deriveMetadataClient(client);
  }

  /** A client on the same connections, whose lists and watches ask for metadata only. */
  private static KubernetesClient deriveMetadataClient(KubernetesClient client) {
    Interceptor metadataOnly =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            boolean watch = String.valueOf(request.uri().getQuery()).contains("watch=true");
            builder.setHeader("Accept", watch ? METADATA : METADATA_LIST);
          }
        };
    // An API server writes an empty list of metadata as "items": null, on which an informer fails.
    ObjectMapper mapper = new ObjectMapper();
    mapper.configOverride(List.class).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
    return new KubernetesClientImpl(
        client
            .getHttpClient()
            .newBuilder()
            .addOrReplaceInterceptor("metadata", metadataOnly)
            .build(),
        client.getConfiguration(),
        () -> Runnable::run,
        new KubernetesSerialization(mapper, false));
  }

  /** The event loop on which all listeners run. */
  public Context context() {
    return context;
  }

  /** Reads an object or a list; fails if the host does not answer. */
  public Future<Answer> get(String path) {
    return send("GET", path, null);
  }

  /** Lists the metadata of a collection; fails if the host does not answer. */
  public Future<Answer> listMetadata(String path) {
    return send("GET", path, METADATA_LIST, null);
  }

  /**
   * Sends a request. The client repeats it twice if the API server is briefly down.
   *
   * @param path path and query
   * @param body null for none
   * @return completes on the caller's context; fails if the host does not answer
   */
  public Future<Answer> send(String method, String path, ObjectNode body) {
    return send(method, path, ApiCall.JSON, body);
  }

  private Future<Answer> send(String method, String path, String accept, ObjectNode body) {
    HttpRequest.Builder request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(client.getMasterUrl().toString().replaceAll("/+$", "") + path)
            .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
            .header("Accept", accept);
    if (body != null) {
      request.method(method, ApiCall.JSON, body.toString());
    }
    return Future.fromCompletionStage(
            client.getHttpClient().sendAsync(request.build(), byte[].class),
            vertx.getOrCreateContext())
        .map(response -> Answer.parse(response.code(), response.body(), List.of()));
  }

  /**
   * Creates a TokenReview or SubjectAccessReview, and returns it with its status. Equal reviews at
   * the same time share one call.
   */
  public Future<ObjectNode> review(String path, ObjectNode review) {
    CompletableFuture<Answer> shared =
        reviews.computeIfAbsent(
            review, _ -> send("POST", path, review).toCompletionStage().toCompletableFuture());
    return Future.fromCompletionStage(
            shared.whenComplete((_, _) -> reviews.remove(review, shared)),
            vertx.getOrCreateContext())
        .compose(answer ->
            answer.ok()
                ? Future.succeededFuture(answer.body())
                : Future.failedFuture(answer.message()));
  }

  /** Starts a watch. It tries again after every failure, until {@link #stop}. */
  public void watch(Resource resource, Content content, CollectionListener listener) {
    var all =
        (content == Content.METADATA ? metadataClient : client)
            .genericKubernetesResources(
                new ResourceDefinitionContext.Builder()
                    .withGroup(resource.group())
                    .withVersion("v1")
                    .withPlural(resource.plural())
                    .withKind(resource.plural())
                    .withNamespaced(!resource.namespace().isEmpty())
                    .build());
    var selected =
        resource.name().isEmpty()
            ? all.withLimit(PAGE_SIZE)
            : all.inNamespace(resource.namespace()).withField("metadata.name", resource.name());
    HostWatch watch =
        new HostWatch(
            selected, client.getKubernetesSerialization(), new Events(resource, listener));
    watches.add(watch);
    watch.start();
  }

  /** Logs a failure unless it repeats the last, and tells the listener of a refusal. */
  private void reportFailure(
      Resource resource,
      Throwable failure,
      CollectionListener listener,
      AtomicReference<String> lastProblem) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    int code = cause instanceof KubernetesClientException refusal ? refusal.getCode() : 0;
    boolean refused = code == 401 || code == 403 || code == 404;
    String problem =
        refused
            ? "the host cluster answers with HTTP status %d when the gateway lists %s%s"
                .formatted(
                    code,
                    resource.plural(),
                    code == 403 ? "; apply the RBAC roles of the kustomize component host-api" : "")
            : "cannot watch the host cluster's %s, trying again: %s"
                .formatted(
                    resource.plural(), PlainWords.known(cause).orElse("its answer is not usable"));
    if (!problem.equals(lastProblem.getAndSet(problem))) {
      LOG.log(code == 404 ? Logger.Level.INFO : Logger.Level.WARN, problem);
    }
    if (refused) {
      context.runOnContext(_ -> listener.onRefused(code, problem));
    }
  }

  public void stop() {
    watches.forEach(HostWatch::stop);
  }

  /** Passes the events of a watch to the listener's event loop. */
  private final class Events implements HostWatch.Listener {
    private final AtomicReference<String> lastProblem = new AtomicReference<>();
    private final Resource resource;
    private final CollectionListener listener;

    Events(Resource resource, CollectionListener listener) {
      this.resource = resource;
      this.listener = listener;
    }

    @Override
    public void onChanged(ObjectNode object) {
      context.runOnContext(_ -> listener.onChanged(object));
    }

    @Override
    public void onDeleted(ObjectNode object) {
      context.runOnContext(_ -> listener.onDeleted(object));
    }

    @Override
    public void onListed() {
      context.runOnContext(_ -> listener.onListed());
    }

    @Override
    public void onFailure(Throwable failure) {
      reportFailure(resource, failure, listener, lastProblem);
    }
  }
}
