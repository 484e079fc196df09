package io.clusterapi.bridge.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.bridge.planning.Lookup;
import io.clusterapi.host.HostWatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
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

  private final String resource;
  private final Listener listener;
  private final HostWatch watch;

  /** Null after the first list. */
  private volatile Lookup obstacle;

  KindWatch(
      KubernetesClient client, String group, String version, String plural, Listener listener) {
    this.resource = plural + "." + group;
    this.listener = listener;
    this.obstacle = Lookup.pending("waiting for the host cluster to list " + resource);
    this.watch =
        new HostWatch(
            client
                .genericKubernetesResources(
                    new ResourceDefinitionContext.Builder()
                        .withGroup(group)
                        .withVersion(version)
                        .withPlural(plural)
                        .withKind(plural)
                        .withNamespaced(false)
                        .build())
                .withLimit(PAGE_SIZE),
            client.getKubernetesSerialization(),
            new Events());
  }

  void start() {
    watch.start();
  }

  void stop() {
    watch.stop();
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
                ("bridge-svc has no permission to list %s; grant the permission in a ClusterRole with the"
                        + " label cluster.x-k8s.io/aggregate-to-manager=true")
                    .formatted(resource))
            : Lookup.pending(
                "cannot list %s in the host cluster (%s); bridge-svc will retry"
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

  private final class Events implements HostWatch.Listener {
    @Override
    public void onChanged(ObjectNode object) {
      object.withObjectProperty("metadata").remove("managedFields");
      deliver(object, object);
    }

    @Override
    public void onDeleted(ObjectNode object) {
      deliver(object, null);
    }

    private void deliver(ObjectNode named, ObjectNode state) {
      listener.onObject(
          named.at("/metadata/namespace").textValue(), named.at("/metadata/name").asText(), state);
    }

    @Override
    public void onListed() {
      obstacle = null;
      listener.onState();
    }

    @Override
    public void onFailure(Throwable failure) {
      report(failure);
    }
  }
}
