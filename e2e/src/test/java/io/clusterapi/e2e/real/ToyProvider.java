package io.clusterapi.e2e.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A foreign provider, as its authors would write it: it knows only the host's API and upstream's
 * contracts. This class is its runtime for one namespace. Every change runs all its controllers.
 */
final class ToyProvider implements AutoCloseable {
  static final String CORE = "cluster.x-k8s.io/v1beta2";

  interface Controller {
    void reconcile(JsonNode object) throws Exception;
  }

  /** The last failure of each object, for the message of a failed test. */
  final Map<String, String> failures = new ConcurrentHashMap<>();

  private final KubernetesClient client;
  private final String namespace;
  private final Map<String, SharedIndexInformer<GenericKubernetesResource>> informers =
      new HashMap<>();
  private final List<Runnable> controllers = new ArrayList<>();
  private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
  private final AtomicBoolean queued = new AtomicBoolean();

  ToyProvider(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
    watch(CORE, "Cluster");
    watch(CORE, "Machine");
  }

  void control(String apiVersion, String kind, Controller controller) {
    watch(apiVersion, kind);
    controllers.add(() -> list(kind).forEach(object -> reconcile(object, controller)));
  }

  void start() {
    informers.values().forEach(SharedIndexInformer::run);
  }

  private void watch(String apiVersion, String kind) {
    SharedIndexInformer<GenericKubernetesResource> informer =
        resources(apiVersion, kind).runnableInformer(0);
    informer.addEventHandler(
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(GenericKubernetesResource object) {
            wake();
          }

          @Override
          public void onUpdate(GenericKubernetesResource old, GenericKubernetesResource object) {
            wake();
          }

          @Override
          public void onDelete(GenericKubernetesResource object, boolean unknown) {
            wake();
          }
        });
    informers.put(kind, informer);
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private void wake() {
    if (!worker.isShutdown() && !queued.getAndSet(true)) {
      worker.schedule(
          () -> {
            queued.set(false);
            controllers.forEach(Runnable::run);
          },
          100,
          TimeUnit.MILLISECONDS);
    }
  }

  private void reconcile(JsonNode object, Controller controller) {
    String key = object.path("kind").asText() + " " + name(object);
    try {
      controller.reconcile(object);
      failures.remove(key);
    } catch (Exception e) {
      failures.put(key, e.toString());
      wake();
    }
  }

  List<JsonNode> list(String kind) {
    return informers.get(kind).getStore().list().stream()
        .<JsonNode>map(Mapper.json()::valueToTree)
        .toList();
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  static boolean isDeleting(JsonNode object) {
    return object.path("metadata").has("deletionTimestamp");
  }

  /** A provider does nothing before the core has set the owner. */
  Optional<JsonNode> findOwner(JsonNode object, String kind) {
    List<String> owners = object.at("/metadata/ownerReferences").findValuesAsText("uid");
    return list(kind).stream()
        .filter(owner -> owners.contains(owner.at("/metadata/uid").asText()))
        .findFirst();
  }

  /** Finds the Cluster by the label that the core sets. */
  JsonNode findCluster(JsonNode object) {
    String name = object.at("/metadata/labels").path("cluster.x-k8s.io/cluster-name").asText();
    return list("Cluster").stream().filter(c -> name(c).equals(name)).findFirst().orElseThrow();
  }

  /** The value of a Secret's key, in base64. */
  String readSecret(String name, String key) {
    return client.secrets().inNamespace(namespace).withName(name).require().getData().get(key);
  }

  void applySecret(Secret secret) {
    client.secrets().inNamespace(namespace).resource(secret).serverSideApply();
  }

  /** Creates an object from JSON with single quotes, unless it exists. */
  void createIfAbsent(String json) throws Exception {
    GenericKubernetesResource object =
        Mapper.json().readValue(json.replace('\'', '"'), GenericKubernetesResource.class);
    var resource = resources(object.getApiVersion(), object.getKind()).resource(object);
    if (resource.get() == null) {
      resource.create();
    }
  }

  void delete(JsonNode object) {
    resources(object.path("apiVersion").asText(), object.path("kind").asText())
        .withName(name(object))
        .delete();
  }

  /** Merges JSON with single quotes into an object, unless that has changed. */
  void patch(JsonNode object, String json) throws Exception {
    ObjectNode patch = (ObjectNode) Mapper.json().readTree(json.replace('\'', '"'));
    patch.withObject("/metadata").set("resourceVersion", object.at("/metadata/resourceVersion"));
    resources(object.path("apiVersion").asText(), object.path("kind").asText())
        .withName(name(object))
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }

  private NonNamespaceOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>>
      resources(String apiVersion, String kind) {
    String[] parts = apiVersion.split("/", -1);
    return client
        .genericKubernetesResources(
            new ResourceDefinitionContext.Builder()
                .withGroup(parts[0])
                .withVersion(parts[1])
                .withKind(kind)
                .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
                .withNamespaced(true)
                .build())
        .inNamespace(namespace);
  }

  @Override
  public void close() {
    worker.shutdownNow();
    client.close();
  }
}
