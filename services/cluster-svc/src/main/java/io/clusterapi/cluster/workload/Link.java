package io.clusterapi.cluster.workload;

import io.clusterapi.cluster.planning.LinkObservation;
import io.clusterapi.cluster.planning.NodesObservation;
import io.clusterapi.cluster.planning.WorkloadWatchRequest;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeWatch;
import io.fabric8.kubernetes.api.model.Secret;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jboss.logging.Logger;

/**
 * The link to one workload cluster: connects, watches Nodes, notices when it breaks, connects
 * again. All state changes run under the object's lock; nothing in here waits.
 */
final class Link {
  private static final Logger LOG = Logger.getLogger(Link.class);

  /**
   * A control plane that is being made answers within seconds; asking costs one refused connection.
   */
  private static final Duration FIRST_RETRY = Duration.ofMillis(150);

  private static final Duration LONGEST_RETRY_BEFORE = Duration.ofSeconds(2);
  private static final Duration LONGEST_RETRY_AFTER = Duration.ofSeconds(30);

  /**
   * How long a kubeconfig serves for asking an API server that has not answered yet. To read it and
   * to set up TLS again for each of some dozen refused connections of a cluster in the making costs
   * more than the asking.
   */
  private static final Duration KUBECONFIG_KEPT = Duration.ofSeconds(10);

  private static final long NOT_DEFERRED = -1;

  private final ClusterKey clusterKey;
  private final String clusterUid;
  private final String secretName;
  private final ServiceClient secrets;
  private final WorkloadClients clients;
  private final ExecutorService workers;
  private final Vertx vertx;
  private final Clock clock;
  private final Observations observations;
  private final ProbePace pace;

  private WorkloadConnection connection;
  private NodeWatch watch;
  private Probes probes;
  private Pings pings;
  private LinkObservation told;
  private Duration retry = FIRST_RETRY;
  private boolean everConnected;
  private boolean kubeadmConfig;
  private Instant lastSuccess;
  private long kubeconfigReadAt;
  private long deferred = NOT_DEFERRED;
  private boolean nodesKnown;
  private boolean closed;

  /**
   * @param clusterUid key of the facts told: a Cluster made anew has a link of its own
   * @param interest a cluster that answered when it was last asked counts as answering when this
   *     link begins: that the service was away is not the cluster's failure
   */
  Link(
      ClusterKey clusterKey,
      String clusterUid,
      WorkloadWatchRequest watchRequest,
      ServiceClient secrets,
      WorkloadClients clients,
      ExecutorService workers,
      Vertx vertx,
      Clock clock,
      Observations observations,
      ProbePace pace) {
    this.clusterKey = clusterKey;
    this.clusterUid = clusterUid;
    this.secretName = watchRequest.kubeconfigSecret();
    this.secrets = secrets;
    this.clients = clients;
    this.workers = workers;
    this.vertx = vertx;
    this.clock = clock;
    this.observations = observations;
    this.pace = pace;
    this.kubeadmConfig = watchRequest.known().kubeadmConfig();
    if (watchRequest.known().answered()) {
      this.everConnected = true;
      this.lastSuccess = clock.instant();
    }
  }

  /** Opens it at its place within the interval, or when somebody waits for it. */
  synchronized void openWithin(Duration interval) {
    long delay = Math.max(1, (long) (interval.toMillis() * ProbePace.phase(clusterKey.toString())));
    deferred = vertx.setTimer(delay, timer -> hasten());
  }

  /** Whether it waits for its place within the interval. */
  synchronized boolean isDeferred() {
    return deferred != NOT_DEFERRED && !closed;
  }

  /** Opens it now if it was put off. */
  void hasten() {
    synchronized (this) {
      if (deferred == NOT_DEFERRED || closed) {
        return;
      }
      vertx.cancelTimer(deferred);
      deferred = NOT_DEFERRED;
    }
    open();
  }

  void open() {
    guarded(
        () ->
            secrets
                .secret(clusterKey.namespace(), secretName)
                .emitOn(workers)
                .subscribe()
                .with(
                    secret -> guarded(() -> connect(secret)),
                    failure -> failed(failure.getMessage())));
  }

  /**
   * A step nobody expected to fail must not end the link: nobody would open it again before the
   * service is restarted. What is wrong may stay wrong, so the next try is not hurried.
   */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException unexpected) {
      LOG.errorf(unexpected, "reopening the link to workload cluster %s", clusterKey);
      synchronized (this) {
        retry = LONGEST_RETRY_BEFORE;
        failed("the link failed unexpectedly: " + unexpected.getClass().getSimpleName());
      }
    }
  }

  synchronized void close() {
    closed = true;
    vertx.cancelTimer(deferred);
    disconnect();
  }

  private synchronized void connect(Optional<Secret> secret) {
    if (closed) {
      return;
    }
    Optional<String> kubeconfig =
        secret
            .map(Secret::getData)
            .map(data -> data.get("value"))
            .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
    if (kubeconfig.isEmpty()) {
      failed("Secret " + clusterKey.namespace() + "/" + secretName + " has no key value");
      return;
    }
    try {
      connection = clients.connect(clusterKey.toString(), kubeconfig.get());
    } catch (WorkloadException e) {
      failed(e.getMessage());
      return;
    }
    kubeconfigReadAt = System.nanoTime();
    ask(connection);
  }

  private void ask(WorkloadConnection mine) {
    mine.probe()
        .whenComplete(
            (done, failure) -> {
              if (failure == null) {
                workers.execute(() -> guarded(() -> connected(mine)));
              } else {
                refused(mine, WorkloadException.of("probe " + clusterKey, failure));
              }
            });
  }

  private synchronized void refused(WorkloadConnection mine, WorkloadException failure) {
    if (connection != mine) {
      return;
    }
    boolean askAgain =
        !everConnected
            && failure.problem() == WorkloadException.Problem.UNREACHABLE
            && System.nanoTime() - kubeconfigReadAt < KUBECONFIG_KEPT.toNanos();
    if (!askAgain) {
      disconnect();
    }
    tellBroken(failure.getMessage());
  }

  private void connected(WorkloadConnection mine) {
    boolean known;
    synchronized (this) {
      if (closed || connection != mine) {
        return;
      }
      LOG.debugf("workload cluster %s answers", clusterKey);
      // What is published stands already: it is looked at when the Nodes are known, in one turn.
      known = everConnected && told == null;
      everConnected = true;
      retry = FIRST_RETRY;
      lastSuccess = clock.instant();
      probes = probes(mine);
      pings = new Pings(mine::ping, pace.ping(), this::startTimer, probes::askNow);
      mine.whenWatchResumes(() -> workers.execute(() -> guarded(() -> listAndWatch(mine))));
      listAndWatch(mine);
      probes.start();
    }
    if (!known) {
      checkKubeadmConfig(mine);
    }
  }

  private synchronized void listAndWatch(WorkloadConnection mine) {
    if (closed || connection != mine) {
      return;
    }
    if (watch != null) {
      watch.close();
    }
    nodesKnown = false;
    NodeWatch started = mine.watchNodes(new Listener(probes));
    watch = started;
    started.synced().thenAccept(nodes -> workers.execute(() -> guarded(() -> nodesKnown(started))));
  }

  private void nodesKnown(NodeWatch listed) {
    synchronized (this) {
      if (closed || watch != listed) {
        return;
      }
      nodesKnown = true;
      tell(new LinkObservation(true, "", lastSuccess, kubeadmConfig));
    }
    nodesChanged();
  }

  private void checkKubeadmConfig(WorkloadConnection mine) {
    boolean present;
    synchronized (this) {
      present = kubeadmConfig;
    }
    if (!present) {
      try {
        present = mine.kubeadmConfig().exists();
      } catch (WorkloadException e) {
        LOG.debugf("kubeadm-config of %s cannot be read: %s", clusterKey, e.getMessage());
      }
    }
    synchronized (this) {
      if (closed || connection != mine) {
        return;
      }
      kubeadmConfig |= present;
      tell(new LinkObservation(true, "", lastSuccess, kubeadmConfig));
    }
  }

  private Probes probes(WorkloadConnection mine) {
    return new Probes(
        mine::probe,
        pace,
        clusterKey.toString(),
        this::startTimer,
        System::nanoTime,
        new Probes.Owner() {
          @Override
          public void answered() {
            synchronized (Link.this) {
              if (connection != mine) {
                return;
              }
              lastSuccess = clock.instant();
              if (!kubeadmConfig) {
                // Asked for in vain at the last change of a Node, nobody would ask again: the Nodes
                // wait for their network, which a ClusterResourceSet brings once this is known.
                workers.execute(() -> checkKubeadmConfig(mine));
              }
            }
          }

          @Override
          public boolean failed(Throwable failure, int inARow) {
            return !givenUp(mine, failure, inARow);
          }
        });
  }

  private Runnable startTimer(Duration delay, Runnable action) {
    long timer = vertx.setTimer(delay.toMillis(), fired -> action.run());
    return () -> vertx.cancelTimer(timer);
  }

  private synchronized boolean givenUp(WorkloadConnection mine, Throwable failure, int inARow) {
    if (closed || connection != mine) {
      return true;
    }
    WorkloadException problem = WorkloadException.of("probe " + clusterKey, failure);
    boolean rotated = problem.problem() == WorkloadException.Problem.UNAUTHORIZED;
    if (rotated || inARow >= pace.failures()) {
      failed(problem.getMessage());
      return true;
    }
    return false;
  }

  private synchronized void failed(String message) {
    if (closed) {
      return;
    }
    disconnect();
    tellBroken(message);
  }

  private synchronized void tellBroken(String message) {
    if (closed) {
      return;
    }
    tell(new LinkObservation(false, message, lastSuccess, kubeadmConfig));
    Duration delay = retry;
    Duration longest = everConnected ? LONGEST_RETRY_AFTER : LONGEST_RETRY_BEFORE;
    retry = retry.multipliedBy(3).dividedBy(2);
    if (retry.compareTo(longest) > 0) {
      retry = longest;
    }
    vertx.setTimer(delay.toMillis(), timer -> reopen());
  }

  private void reopen() {
    WorkloadConnection mine;
    synchronized (this) {
      if (closed) {
        return;
      }
      mine = connection;
    }
    if (mine == null) {
      open();
    } else {
      guarded(() -> ask(mine));
    }
  }

  /** The link's owner hears of a change, not of every probe. */
  private void tell(LinkObservation observation) {
    boolean same =
        told != null
            && told.connected() == observation.connected()
            && told.kubeadmConfigPresent() == observation.kubeadmConfigPresent()
            && (observation.connected() || !everConnected || !told.connected());
    if (same) {
      return;
    }
    told = observation;
    observations.deliver(clusterKey, clusterUid, observation);
  }

  private void disconnect() {
    if (probes != null) {
      probes.stop();
      probes = null;
      pings.stop();
      pings = null;
    }
    if (watch != null) {
      watch.close();
      watch = null;
    }
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  /**
   * Under the lock as a whole: Nodes that were read before others must not be told after them, or a
   * Node that became ready stays unready until something else about it changes.
   */
  private synchronized void nodesChanged() {
    if (closed || watch == null || !nodesKnown) {
      return;
    }
    List<NodeObservation> nodes = watch.nodes();
    pings.setControlPlaneNodes(nodes.stream().filter(NodeObservation::controlPlane).count());
    observations.deliver(clusterKey, clusterUid, new NodesObservation(nodes));
    if (!kubeadmConfig) {
      WorkloadConnection mine = connection;
      workers.execute(() -> checkKubeadmConfig(mine));
    }
  }

  /**
   * Hands over and returns. Who calls it holds the watch, and closing the link waits for the watch
   * while it holds the link: each would wait for the other, and with them every planner that asks
   * for a link.
   */
  private final class Listener implements NodeWatch.Listener {
    private final Probes probes;

    Listener(Probes probes) {
      this.probes = probes;
    }

    @Override
    public void changed(NodeObservation node) {
      workers.execute(Link.this::nodesChanged);
    }

    @Override
    public void gone(String nodeName, String uid) {
      workers.execute(Link.this::nodesChanged);
    }

    @Override
    public void failed(WorkloadException failure) {
      LOG.debugf("watching nodes of %s: %s", clusterKey, failure.getMessage());
      probes.askNow();
    }
  }
}
