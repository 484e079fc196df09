package io.clusterapi.gateway.host.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.reference.NamedSources;
import io.clusterapi.gateway.reference.Source;
import io.clusterapi.model.Groups;
import java.util.Optional;

/** Decides the next step for a Secret or ConfigMap, from its state on both sides. */
final class CopyPlan {
  /** The annotation of a copy. Its value is {@code uid/resourceVersion} of the original. */
  static final String COPY_OF = "capi.clusterapi.io/copy-of";

  enum Step {
    NOTHING,
    /** Copy the host's object to controlplane-svc. */
    IMPORT,
    /**
     * Delete the stored object first: the host has another object, and some fields are immutable.
     */
    REPLACE,
    /** Delete the stored copy: no object names it any more, or its original is gone. */
    FORGET,
    /** Copy a kubeconfig, or a Secret for foreign providers, to the host. */
    PUBLISH,
    /** Remove the Cluster's condition about a refused kubeconfig. */
    CLEAR_REFUSAL
  }

  /**
   * The metadata of a Secret or ConfigMap on one side.
   *
   * @param copyOf the original on the other side; empty if this object is the original
   * @param cluster the cluster that the object belongs to; empty for none
   * @param generated whether a service created the object
   */
  record State(String uid, String version, String copyOf, String cluster, boolean generated) {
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

    boolean isOriginal() {
      return copyOf.isEmpty();
    }
  }

  /** The state of a namespace in the host. */
  enum NamespaceState {
    ACTIVE,
    /**
     * Its clusters need their credentials to the end, although Kubernetes deletes those at once.
     */
    TERMINATING,
    MISSING
  }

  /**
   * All facts that the step for a source depends on.
   *
   * @param host the object in the host cluster
   * @param stored the object in controlplane-svc
   * @param named whether an object names the source
   * @param shared whether a foreign provider reads the source in the host
   * @param refusalShown whether a Cluster's condition says that the host refuses this kubeconfig
   */
  record Facts(
      Source source,
      Optional<State> host,
      Optional<State> stored,
      boolean named,
      boolean shared,
      NamespaceState namespace,
      boolean refusalShown) {
    boolean terminating() {
      return namespace == NamespaceState.TERMINATING;
    }

    boolean isKubeconfig() {
      return stored
          .filter(state -> source.equals(Source.kubeconfig(source.namespace(), state.cluster())))
          .isPresent();
    }

    boolean hostHasOriginal() {
      return host.filter(State::isOriginal).isPresent();
    }
  }

  private CopyPlan() {}

  static Step step(Facts facts) {
    Step step =
        facts.stored().filter(State::isOriginal).isPresent()
            ? stepForStoredOriginal(facts)
            : stepForImport(facts);
    return step == Step.NOTHING && facts.refusalShown() ? Step.CLEAR_REFUSAL : step;
  }

  private static Step stepForImport(Facts facts) {
    if (!facts.hostHasOriginal() || !facts.named()) {
      return facts.stored().isEmpty() || (facts.terminating() && facts.named())
          ? Step.NOTHING
          : Step.FORGET;
    }
    State original = facts.host().orElseThrow();
    String copyOf = facts.stored().map(State::copyOf).orElse("");
    if (copyOf.equals(original.id())) {
      return Step.NOTHING;
    }
    return copyOf.isEmpty() || copyOf.startsWith(original.uid() + "/") ? Step.IMPORT : Step.REPLACE;
  }

  /** A service generated the stored object, or a user stored it before there was a host. */
  private static Step stepForStoredOriginal(Facts facts) {
    State stored = facts.stored().orElseThrow();
    Source source = facts.source();
    if (facts.terminating()) {
      return Step.NOTHING;
    }
    if (facts.hostHasOriginal()) {
      boolean hostWins =
          facts.named() && !stored.generated() && !NamedSources.mayBeOfCluster(source);
      return hostWins ? Step.REPLACE : Step.NOTHING;
    }
    boolean wanted = stored.generated() && (facts.shared() || facts.isKubeconfig());
    boolean published = facts.host().map(State::copyOf).orElse("").equals(stored.id());
    return wanted && !published ? Step.PUBLISH : Step.NOTHING;
  }
}
