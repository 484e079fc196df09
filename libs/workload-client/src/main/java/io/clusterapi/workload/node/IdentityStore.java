package io.clusterapi.workload.node;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Keeps only the identity of each watched object. A whole Node takes 10 to 30 KB, mostly for image
 * lists and managed fields that we do not read. That is 200 MB for 1,000 clusters of 10 Nodes.
 */
final class IdentityStore<T extends HasMetadata> implements ItemStore<T> {
  private final Map<String, T> items = new ConcurrentHashMap<>();

  @Override
  public String getKey(T item) {
    return Cache.metaNamespaceKeyFunc(item);
  }

  @Override
  public T put(String key, T item) {
    return items.put(key, reduce(item));
  }

  @Override
  public T remove(String key) {
    return items.remove(key);
  }

  @Override
  public Stream<String> keySet() {
    return items.keySet().stream();
  }

  @Override
  public Stream<T> values() {
    return items.values().stream();
  }

  @Override
  public int size() {
    return items.size();
  }

  @Override
  public T get(String key) {
    return items.get(key);
  }

  @Override
  public boolean isFullState() {
    return false;
  }

  @SuppressWarnings("unchecked")
  private T reduce(T item) {
    ObjectMeta meta = item.getMetadata();
    ObjectMeta identity =
        new ObjectMetaBuilder()
            .withNamespace(meta.getNamespace())
            .withName(meta.getName())
            .withUid(meta.getUid())
            .withResourceVersion(meta.getResourceVersion())
            .build();
    if (item instanceof Node) {
      return (T) new NodeBuilder().withMetadata(identity).build();
    }
    if (item instanceof Pod pod) {
      String node = pod.getSpec() == null ? null : pod.getSpec().getNodeName();
      return (T)
          new PodBuilder()
              .withMetadata(identity)
              .withNewSpec()
              .withNodeName(node)
              .endSpec()
              .build();
    }
    throw new IllegalArgumentException("Nodes and Pods are watched, found " + item.getKind());
  }
}
