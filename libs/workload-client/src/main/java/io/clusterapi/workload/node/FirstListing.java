package io.clusterapi.workload.node;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Completes when the handler has received every object of an informer's first listing. fabric8's
 * "started" only means that the objects are listed; other threads deliver them later. A caller that
 * took the first few for the whole list would treat the others as deleted.
 */
final class FirstListing {
  private final CompletableFuture<Void> complete = new CompletableFuture<>();
  private final Set<String> handledEarly = new HashSet<>();
  private Set<String> awaited;

  /** Records that the handler has received an object or its deletion. */
  void markHandled(HasMetadata object) {
    String name = object.getMetadata().getName();
    boolean last;
    synchronized (this) {
      if (awaited == null) {
        handledEarly.add(name);
        return;
      }
      last = awaited.remove(name) && awaited.isEmpty();
    }
    if (last) {
      complete.complete(null);
    }
  }

  /**
   * Starts waiting for the objects that the informer has listed.
   *
   * @return completes when the handler has received them all
   */
  CompletionStage<Void> awaitHandled(List<? extends HasMetadata> store) {
    boolean all;
    synchronized (this) {
      awaited = new HashSet<>();
      store.forEach(object -> awaited.add(object.getMetadata().getName()));
      awaited.removeAll(handledEarly);
      handledEarly.clear();
      all = awaited.isEmpty();
    }
    if (all) {
      complete.complete(null);
    }
    return complete;
  }
}
