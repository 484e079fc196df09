package io.clusterapi.model.usage;

import io.clusterapi.model.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An identity's {@code allowedNamespaces}. If it is empty, all namespaces may use the identity. A
 * list and a selector add up. An empty selector beside a list selects none, as in upstream's
 * providers.
 *
 * @param list names; null or empty for none
 * @param selector over the labels of namespaces; null or empty for none
 */
public record NamespaceConsent(List<String> list, LabelSelector selector) {
  /** Set by every API server on every namespace. */
  private static final String NAME = "kubernetes.io/metadata.name";

  /**
   * @param labels of the namespace; empty while they are unknown
   */
  public boolean permits(String namespace, Supplier<Optional<Map<String, String>>> labels) {
    boolean names = list != null && !list.isEmpty();
    boolean selects = !LabelSelectors.isEmpty(selector);
    if (!names && !selects) {
      return true;
    }
    return (names && list.contains(namespace)) || (selects && selects(namespace, labels));
  }

  /** Unknown labels select nothing. Taken for none, they would pass NotIn and DoesNotExist. */
  private boolean selects(String namespace, Supplier<Optional<Map<String, String>>> labels) {
    return readsOnlyTheName()
        ? LabelSelectors.matches(selector, Map.of(NAME, namespace))
        : labels.get().filter(known -> LabelSelectors.matches(selector, known)).isPresent();
  }

  private boolean readsOnlyTheName() {
    Map<String, String> labels = selector.getMatchLabels();
    return (labels == null || labels.keySet().stream().allMatch(NAME::equals))
        && selector.getMatchExpressions().stream().allMatch(one -> NAME.equals(one.getKey()));
  }
}
