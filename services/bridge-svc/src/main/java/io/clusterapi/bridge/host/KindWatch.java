package io.clusterapi.bridge.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.bridge.planning.Lookup;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/** Watches one kind in all namespaces. It tries again after every failure, until it stops. */
final class KindWatch {
  private static final Logger LOG = Logger.getLogger(KindWatch.class);

  /** With a limit, the host does not answer a list from a cache that may be behind. */
  private static final long PAGE_SIZE = 100;

  interface Listener {
    /**
     * @param object null when it is gone
     */
    void onObject(String namespace, String name, ObjectNode object);

    /** The answer of {@link #obstacle} has changed. */
    void onState();
  }

  private final KubernetesClient client;
  private final String resource;
  private final Listener listener;
  private final SharedIndexInformer<GenericKubernetesResource> informer;

  /** Null after the first list. */
  private volatile Lookup obstacle;

  KindWatch(
      KubernetesClient client, String group, String version, String plural, Listener listener) {
    this.client = client;
    this.resource = plural + "." + group;
    this.listener = listener;
    this.obstacle = Lookup.pending("waiting for the host cluster to list " + resource);
    this.informer =
        client
            .genericKubernetesResources(
                new ResourceDefinitionContext.Builder()
                    .withGroup(group)
                    .withVersion(version)
                    .withPlural(plural)
                    .withKind(plural)
                    .withNamespaced(false)
                    .build())
            .withLimit(PAGE_SIZE)
            .runnableInformer(0)
            .itemStore(new NotifyingStore())
            .exceptionHandler(
                (started, failure) -> {
                  report(failure);
                  return true;
                });
  }

  void start() {
    informer
        .start()
        .thenRun(
            () -> {
              obstacle = null;
              listener.onState();
            });
  }

  void stop() {
    informer.stop();
  }

  /** Why the listener does not know all objects yet; empty once it does. */
  Optional<Lookup> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  private void report(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    int code = cause instanceof KubernetesClientException refusal ? refusal.getCode() : 0;
    Lookup next =
        code == 403
            ? Lookup.unusable(
                "bridge-svc may not list %s; grant that in a ClusterRole with the label cluster.x-k8s.io/aggregate-to-manager=true"
                    .formatted(resource))
            : Lookup.pending(
                "the host cluster does not list %s (%s); bridge-svc tries again"
                    .formatted(resource, describe(cause)));
    if (obstacle == null) {
      LOG.info(next.message());
    } else if (!next.equals(obstacle)) {
      LOG.warn(next.message());
      obstacle = next;
      listener.onState();
    }
  }

  /** With 503 the gateway says which setting leaves a hidden CRD's version to the host. */
  private static String describe(Throwable cause) {
    if (!(cause instanceof KubernetesClientException refusal) || refusal.getCode() <= 0) {
      return "no answer";
    }
    return refusal.getCode() == 503 && refusal.getStatus() != null
        ? "status 503: " + refusal.getStatus().getMessage()
        : "status " + refusal.getCode();
  }

  /**
   * Keeps only the name and version of each object, and passes the object to the listener. Unlike
   * an event handler, it has seen the whole first list when the informer reports its start.
   */
  private final class NotifyingStore extends ReducedStateItemStore<GenericKubernetesResource> {
    NotifyingStore() {
      super(NAME_KEY_STATE, GenericKubernetesResource.class, client.getKubernetesSerialization());
    }

    @Override
    public GenericKubernetesResource put(String key, GenericKubernetesResource object) {
      ObjectNode tree = client.getKubernetesSerialization().convertValue(object, ObjectNode.class);
      tree.withObjectProperty("metadata").remove("managedFields");
      listener.onObject(object.getMetadata().getNamespace(), object.getMetadata().getName(), tree);
      return super.put(key, object);
    }

    @Override
    public GenericKubernetesResource remove(String key) {
      GenericKubernetesResource gone = super.remove(key);
      if (gone != null) {
        listener.onObject(gone.getMetadata().getNamespace(), gone.getMetadata().getName(), null);
      }
      return gone;
    }
  }
}
