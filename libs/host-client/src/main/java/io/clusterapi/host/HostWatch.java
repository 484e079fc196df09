package io.clusterapi.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Utils;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Watches a collection of the host until it is stopped.
 *
 * <p>fabric8's informer tries again after most failures, but not after all. It ends when a request
 * cannot even be built, it repeats a refused resource version for ever, and it skips an event whose
 * receiver has failed. So a timer replaces an informer that does not watch or has lost an event.
 */
public final class HostWatch {
  private static final int CHECK_SECONDS = 30;

  /** One check may fall between two requests of a sound informer. */
  private static final int IDLE_CHECKS = 2;

  /** Is called on the client's threads, and must not block. */
  public interface Listener {
    void onChanged(ObjectNode object);

    /**
     * @param object has only its namespace, name and version
     */
    void onDeleted(ObjectNode object);

    /** The listener has seen the whole first list. */
    void onListed();

    /** A try has failed, and another follows. */
    void onFailure(Throwable failure);
  }

  private final Informable<GenericKubernetesResource> collection;
  private final KubernetesSerialization serialization;
  private final Listener listener;
  private final AtomicBoolean listed = new AtomicBoolean();
  private volatile Attempt current;
  private Future<?> timer;
  private volatile boolean stopped;

  public HostWatch(
      Informable<GenericKubernetesResource> collection,
      KubernetesSerialization serialization,
      Listener listener) {
    this.collection = collection;
    this.serialization = serialization;
    this.listener = listener;
  }

  /** Starts to watch. Call it once. */
  public void start() {
    check();
  }

  public synchronized void stop() {
    stopped = true;
    if (current != null) {
      timer.cancel(false);
      current.informer.stop();
    }
  }

  /** The listener is called without this lock, since it may hold a lock of its own for a stop. */
  void check() {
    Attempt next;
    synchronized (this) {
      if (stopped) {
        return;
      }
      if (timer != null) {
        timer.cancel(false);
      }
      timer = Utils.schedule(Runnable::run, this::check, CHECK_SECONDS, TimeUnit.SECONDS);
      Attempt last = current;
      if (last != null && !last.hasFailed()) {
        return;
      }
      next = new Attempt();
      if (last != null) {
        // The new list then finds the objects that were deleted meanwhile.
        last.values().forEach(next::inherit);
        last.informer.stop();
      }
      current = next;
    }
    next.start();
  }

  /**
   * An informer and its store, which keeps only the name and version of each object. Unlike an
   * event handler, a store has seen the whole first list when the informer reports its start.
   */
  private final class Attempt extends ReducedStateItemStore<GenericKubernetesResource> {
    private final SharedIndexInformer<GenericKubernetesResource> informer;
    private final AtomicInteger idleChecks = new AtomicInteger();
    private volatile boolean lostEvent;

    Attempt() {
      super(NAME_KEY_STATE, GenericKubernetesResource.class, serialization);
      informer = collection.runnableInformer(0);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    void start() {
      try {
        informer
            .itemStore(this)
            .exceptionHandler((_, failure) -> reportAndGoOn(failure))
            .start()
            .thenRun(() -> {
              if (listed.compareAndSet(false, true)) {
                listener.onListed();
              }
            });
      } catch (RuntimeException failure) {
        reportAndGoOn(failure);
      }
    }

    boolean hasFailed() {
      if (informer.isWatching()) {
        idleChecks.set(0);
        return lostEvent;
      }
      return idleChecks.incrementAndGet() >= IDLE_CHECKS;
    }

    void inherit(GenericKubernetesResource object) {
      super.put(getKey(object), object);
    }

    @Override
    public GenericKubernetesResource put(String key, GenericKubernetesResource object) {
      deliver(object, listener::onChanged);
      return super.put(key, object);
    }

    @Override
    public GenericKubernetesResource remove(String key) {
      GenericKubernetesResource known = get(key);
      return known != null && deliver(known, listener::onDeleted) ? super.remove(key) : null;
    }

    /** Returns whether the listener has taken the object. */
    private boolean deliver(GenericKubernetesResource object, Consumer<ObjectNode> receiver) {
      if (!isCurrent()) {
        return false;
      }
      // A long list is progress too.
      idleChecks.set(0);
      try {
        receiver.accept(serialization.convertValue(object, ObjectNode.class));
        return true;
      } catch (RuntimeException | Error failure) {
        if (!listed.get()) {
          // The first list must be whole. After it, one object must not hold up all others.
          throw failure;
        }
        lostEvent = true;
        reportAndGoOn(failure);
        return false;
      }
    }

    private boolean reportAndGoOn(Throwable failure) {
      if (isCurrent()) {
        listener.onFailure(failure);
      }
      return true;
    }

    private boolean isCurrent() {
      return current == this && !stopped;
    }
  }
}
