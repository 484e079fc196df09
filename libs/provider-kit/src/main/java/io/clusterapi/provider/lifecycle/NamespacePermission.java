package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;

/**
 * Whether an identity's {@code allowedNamespaces} lets a namespace use it. Without {@code
 * allowedNamespaces} no namespace may, and with an empty one all may. A list and a selector add up.
 * An empty selector beside a list selects none, as in upstream's providers.
 */
public final class NamespacePermission {
  /** The kind whose published labels a selector reads. */
  public static final String KIND = "Namespace";

  /** Set by every API server on every namespace. */
  private static final String NAME = "kubernetes.io/metadata.name";

  private NamespacePermission() {}

  /**
   * @param list names; null or empty for none
   * @param selector over the labels of namespaces; null or empty for none
   */
  public static boolean permits(
      List<String> list, LabelSelector selector, ClusterSnapshot snapshot) {
    boolean names = list != null && !list.isEmpty();
    boolean labels = selector != null && !LabelSelectors.isEmpty(selector);
    if (!names && !labels) {
      return true;
    }
    return (names && list.contains(snapshot.namespace()))
        || (labels && selects(selector, snapshot));
  }

  /** Unknown labels select nothing. Taken for none, they would pass NotIn and DoesNotExist. */
  private static boolean selects(LabelSelector selector, ClusterSnapshot snapshot) {
    if (readsOnlyTheName(selector)) {
      return LabelSelectors.matches(selector, Map.of(NAME, snapshot.namespace()));
    }
    return snapshot
        .sharedViewIn("", ResourceChanged.class, KIND, snapshot.namespace())
        .filter(namespace -> LabelSelectors.matches(selector, namespace.getMeta().getLabels()))
        .isPresent();
  }

  private static boolean readsOnlyTheName(LabelSelector selector) {
    Map<String, String> labels = selector.getMatchLabels();
    return (labels == null || labels.keySet().stream().allMatch(NAME::equals))
        && selector.getMatchExpressions().stream().allMatch(one -> NAME.equals(one.getKey()));
  }
}
