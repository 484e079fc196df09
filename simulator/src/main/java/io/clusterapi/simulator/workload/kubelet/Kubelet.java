package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.api.ServiceAccountTokens;
import io.clusterapi.simulator.workload.controllers.Writer;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.store.StoreEvent;
import io.clusterapi.simulator.workload.store.StoredObject;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs the Pods of a cluster whose images are known as processes of this machine, on all its nodes.
 * It looks again when an object it works with changes.
 */
public final class Kubelet implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(Kubelet.class.getName());
  private static final Set<String> WATCHED =
      Set.of(
          "pods",
          "configmaps",
          "secrets",
          "services",
          "endpointslices",
          "persistentvolumeclaims",
          "serviceaccounts");

  private final PodHost host;
  private final Predicate<String> nodeRuns;
  private final ScheduledExecutorService loop =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "kubelet");
        thread.setDaemon(true);
        return thread;
      });
  private final Map<String, RunningPod> pods = new HashMap<>();
  private final ServiceForwarders services;
  private final AtomicBoolean queued = new AtomicBoolean();
  private final Runnable unsubscribe;

  /**
   * @param folder keeps what Pods have on disk
   * @param addresses gives loopback addresses that nobody has
   * @param nodeRuns whether the machine of a node is on
   */
  public Kubelet(
      Vertx vertx,
      Writer writer,
      Images images,
      Path folder,
      Supplier<String> addresses,
      ApiAddress api,
      Optional<ServiceAccountTokens> tokens,
      Predicate<String> nodeRuns) {
    this.host = new PodHost(vertx, writer, images, folder, addresses, api, tokens, loop);
    this.nodeRuns = nodeRuns;
    this.services = new ServiceForwarders(vertx, writer.store());
    this.unsubscribe = writer.store().listen(writer.store().revision(), this::changed);
    lookLater();
  }

  // Runs under the lock of the store.
  private void changed(StoreEvent event) {
    if (WATCHED.contains(event.object().key().plural())) {
      lookLater();
    }
  }

  /** Looks again at all Pods, for instance after a machine was switched. */
  public void lookLater() {
    if (!loop.isShutdown() && queued.compareAndSet(false, true)) {
      loop.execute(() -> {
        queued.set(false);
        try {
          look();
        } catch (RuntimeException bug) {
          LOG.log(Level.WARNING, "the simulated kubelet failed", bug);
        }
      });
    }
  }

  private void look() {
    Map<String, ObjectNode> wanted = new HashMap<>();
    Set<String> known = new HashSet<>();
    for (StoredObject stored : host.writer().store().list("", "pods", null)) {
      ObjectNode pod = stored.node();
      String uid = pod.at("/metadata/uid").asText();
      known.add(uid);
      String node = pod.at("/spec/nodeName").asText();
      if (!node.isEmpty() && nodeRuns.test(node) && host.images().run(pod)) {
        wanted.put(uid, pod);
      }
    }
    pods.entrySet()
        .removeIf(entry -> {
          boolean ends = !wanted.containsKey(entry.getKey());
          if (ends) {
            entry.getValue().kill().thenRun(this::lookLater);
          }
          return ends;
        });
    services.refresh();
    Names names = new Names(host.writer().store(), host.api());
    wanted.forEach((uid, pod) -> update(uid, pod, names));
    clean("pods", known);
    clean("claims", claims());
  }

  private void update(String uid, ObjectNode pod, Names names) {
    try {
      RunningPod running = pods.computeIfAbsent(uid, _ -> new RunningPod(host, pod));
      running.hosts(names.lines(pod.at("/metadata/namespace").asText()));
      running.update(pod);
    } catch (RuntimeException bug) {
      // The others still have theirs.
      LOG.log(Level.WARNING, "Pod " + pod.at("/metadata/name").asText() + " failed", bug);
    }
  }

  private Set<String> claims() {
    Set<String> claims = new HashSet<>();
    for (StoredObject stored : host.writer().store().list("", "persistentvolumeclaims", null)) {
      claims.add(stored.node().at("/metadata/uid").asText());
    }
    return claims;
  }

  /** Deletes the folders of what exists no more. */
  private void clean(String kind, Set<String> known) {
    try {
      for (Path folder : MountedFiles.list(host.folder().resolve(kind))) {
        if (!known.contains(folder.getFileName().toString())) {
          MountedFiles.deleteTree(folder);
        }
      }
    } catch (IOException stillWritten) {
      // By a process that is ending; its end has us look again.
      LOG.log(Level.FINE, "a folder of an ended Pod stays for now", stillWritten);
    }
  }

  /**
   * The log of a container.
   *
   * @param container its name, empty for the first
   * @param previous whether that of the run before this one
   * @return done with nothing when there is none
   */
  public CompletableFuture<Optional<Path>> log(String podUid, String container, boolean previous) {
    return CompletableFuture.supplyAsync(
        () -> Optional.ofNullable(pods.get(podUid)).flatMap(pod -> pod.log(container, previous)),
        loop);
  }

  /** Ends every process, as when all machines lose their power, and returns when they are gone. */
  @Override
  public void close() {
    if (loop.isShutdown()) {
      return;
    }
    unsubscribe.run();
    try {
      CompletableFuture.supplyAsync(
              () -> {
                services.close();
                var ending = pods.values().stream().map(RunningPod::kill).toList();
                pods.clear();
                return CompletableFuture.allOf(ending.toArray(CompletableFuture<?>[]::new));
              },
              loop)
          .thenCompose(ended -> ended)
          .get(10, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.log(Level.WARNING, "not every process of a simulated cluster ended at once", e);
    } finally {
      loop.shutdownNow();
    }
  }
}
