package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.usage.NamespaceConsent;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;

/**
 * Whether an identity's {@code allowedNamespaces} lets a cluster's namespace use it. Without {@code
 * allowedNamespaces} no namespace may.
 */
public final class NamespacePermission {
  /** The kind whose published labels a selector reads. */
  public static final String KIND = "Namespace";

  private NamespacePermission() {}

  /**
   * @param list names; null or empty for none
   * @param selector over the labels of namespaces; null or empty for none
   */
  public static boolean permits(
      List<String> list, LabelSelector selector, ClusterSnapshot snapshot) {
    return new NamespaceConsent(list, selector)
        .permits(
            snapshot.namespace(),
            () ->
                snapshot
                    .sharedViewIn("", ResourceChanged.class, KIND, snapshot.namespace())
                    .map(namespace -> namespace.getMeta().getLabels()));
  }
}
