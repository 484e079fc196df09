package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import java.util.Optional;

/** Decides what is to be done with a Secret or ConfigMap, from what both sides have of it. */
final class CopyPlan {
  /** On a copy: {@code uid/resourceVersion} of the original on the other side. */
  static final String COPY_OF = "capi.clusterapi.io/copy-of";

  /** What is to be done. */
  enum Step {
    NOTHING,
    /** The host's becomes known to the services. */
    TAKE,
    /** The host's has changed. */
    TAKE_AGAIN,
    /** The host's was deleted and made again, so that even what cannot change is another. */
    REPLACE,
    /** Nobody names the host's any more, or it is gone. */
    FORGET,
    /** The kubeconfig of a cluster is written to the host. */
    PUBLISH,
    /** It was renewed. */
    PUBLISH_AGAIN
  }

  /**
   * What one side has.
   *
   * @param copyOf the original on the other side, empty when this is the original
   * @param cluster it belongs to, empty for none
   * @param made whether a service made it for one of its objects
   */
  record State(String uid, String version, String copyOf, String cluster, boolean made) {
    static State of(JsonNode object) {
      JsonNode metadata = object.path("metadata");
      return new State(
          metadata.path("uid").asText(),
          metadata.path("resourceVersion").asText(),
          metadata.path("annotations").path(COPY_OF).asText(),
          metadata.path("labels").path(Groups.CLUSTER_NAME_LABEL).asText(),
          !metadata.path("ownerReferences").isEmpty());
    }

    String id() {
      return uid + "/" + version;
    }

    boolean original() {
      return copyOf.isEmpty();
    }
  }

  private CopyPlan() {}

  /**
   * The next step.
   *
   * @param host what the host cluster has
   * @param stored what controlplane-svc has
   * @param named whether an object names it
   * @param leaving whether its namespace is being deleted. What is in there needs its credentials
   *     until the last machine is gone, while Kubernetes deletes everything at once.
   */
  static Step step(
      Source source, Optional<State> host, Optional<State> stored, boolean named, boolean leaving) {
    if (stored.isPresent() && stored.get().original()) {
      return ofOurs(source, host, stored.get(), named && !leaving, leaving);
    }
    boolean there = host.isPresent() && host.get().original();
    if (there && named) {
      if (stored.isEmpty()) {
        return Step.TAKE;
      }
      if (stored.get().copyOf().equals(host.get().id())) {
        return Step.NOTHING;
      }
      return stored.get().copyOf().startsWith(host.get().uid() + "/")
          ? Step.TAKE_AGAIN
          : Step.REPLACE;
    }
    return stored.isEmpty() || (leaving && named) ? Step.NOTHING : Step.FORGET;
  }

  /** Of one that was made here, or by a user before there was a host cluster. */
  private static Step ofOurs(
      Source source, Optional<State> host, State stored, boolean named, boolean leaving) {
    if (host.isPresent() && host.get().original()) {
      boolean replaced = named && !stored.made() && !NamedSources.mayBeOfCluster(source);
      return replaced ? Step.REPLACE : Step.NOTHING;
    }
    boolean kubeconfig =
        stored.made()
            && source.equals(Source.secret(source.namespace(), stored.cluster() + "-kubeconfig"));
    if (!kubeconfig || leaving) {
      return Step.NOTHING;
    }
    if (host.isEmpty()) {
      return Step.PUBLISH;
    }
    return host.get().copyOf().equals(stored.id()) ? Step.NOTHING : Step.PUBLISH_AGAIN;
  }
}
