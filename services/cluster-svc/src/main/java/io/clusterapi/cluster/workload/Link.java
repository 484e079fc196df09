package io.clusterapi.cluster.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.cluster.check.CheckWatches;
import io.clusterapi.cluster.fence.KubeconfigSecrets;
import io.clusterapi.cluster.fence.MarkerProbe;
import io.clusterapi.cluster.planning.state.WorkloadWatchRequest;
import io.clusterapi.cluster.planning.workload.KubeadmObservation;
import io.clusterapi.cluster.planning.workload.LinkObservation;
import io.clusterapi.cluster.planning.workload.NodesObservation;
import io.clusterapi.failure.PlainWords;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.node.NodeWatch;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jboss.logging.Logger;

/**
 * The link to one workload cluster. It connects, watches Nodes, detects a broken connection and
 * reconnects. All state changes hold the object's lock and never block.
 */
final class Link {
  private static final Logger LOG = Logger.getLogger(Link.class);

  /**
   * How long a kubeconfig is reused for an API server that has not answered yet. A new cluster
   * refuses dozens of probes. Reading the Secret and setting up TLS for each would cost more than
   * the probes.
   */
  private static final Duration KUBECONFIG_REUSE = Duration.ofSeconds(10);

  /** How long the stored state counts after a restart while the kubeconfig cannot be fetched. */
  private static final Duration SECRET_OWNER_GRACE = Duration.ofMinutes(5);

  private final ClusterKey clusterKey;
  private final String clusterUid;
  private final String secretName;
  private final ServiceClient secrets;
  private final WorkloadClients clients;
  private final ExecutorService workers;
  private final Timers timers;
  private final Clock clock;
  private final Observations observations;
  private final MarkerProbe.Reader markers;
  private final ProbePace pace;
  private final Ticks ticks;
  private final EtcdPulse pulse;
  private final CheckWatches checks;
  private final KnownKubeadmConfig kubeadmConfig;

  private WorkloadConnection connection;
  private NodeWatch watch;
  private volatile UnconfirmedNodes nodes;
  private Probes probes;
  private Pings pings;
  private LinkObservation reported;
  private final LinkBackoff backoff = new LinkBackoff();
  private boolean everConnected;
  private Instant lastSuccess;
  private long kubeconfigReadAt;
  private int kubeconfigHash;
  private int unansweredProbes;
  private boolean closed;
  private volatile boolean restoring;

  /**
   * @param clusterUid key of the observations, so that a recreated Cluster has its own link
   * @param watchRequest if the cluster answered its last probe, it counts as answering until the
   *     link opens: the service's downtime is not the cluster's failure
   */
  Link(
      ClusterKey clusterKey,
      String clusterUid,
      WorkloadWatchRequest watchRequest,
      ServiceClient secrets,
      WorkloadClients clients,
      ExecutorService workers,
      Timers timers,
      Clock clock,
      Observations observations,
      MarkerProbe.Reader markers,
      ProbePace pace) {
    this.clusterKey = clusterKey;
    this.clusterUid = clusterUid;
    this.secretName = watchRequest.kubeconfigSecret();
    this.secrets = secrets;
    this.clients = clients;
    this.workers = workers;
    this.timers = timers;
    this.clock = clock;
    this.observations = observations;
    this.markers = markers;
    this.pace = pace;
    this.ticks = new Ticks(timers, System::nanoTime);
    boolean inDoubt = watchRequest.known().etcdInDoubt();
    this.pulse = new EtcdPulse(clusterKey.toString(), inDoubt, ticks, this::reportPulse);
    this.checks =
        new CheckWatches(
            new CheckWatches.Tools(workers, timers, clock),
            result -> observations.deliver(clusterKey, clusterUid, result));
    this.restoring = watchRequest.restoring();
    this.kubeadmConfig = new KnownKubeadmConfig(watchRequest.known().kubeadmConfig());
    this.everConnected = watchRequest.known().answered();
  }

  CheckWatches checks() {
    return checks;
  }

  /** During a restore, the link tries as often as for a new cluster. */
  void setRestoring(boolean restoring) {
    this.restoring = restoring;
  }

  void open() {
    synchronized (this) {
      if (closed) {
        return;
      }
      if (everConnected && lastSuccess == null) {
        lastSuccess = clock.instant();
      }
    }
    runGuarded(() ->
        secrets
            .secret(clusterKey.namespace(), secretName)
            .emitOn(workers)
            .subscribe()
            .with(secret -> runGuarded(() -> connect(secret)), this::onSecretUnavailable));
  }

  /**
   * Another service keeps the kubeconfig, and it may be restarting too. That says nothing about the
   * cluster, so the stored state stays valid for a while.
   */
  private synchronized void onSecretUnavailable(Throwable failure) {
    boolean storedStateCounts =
        everConnected
            && reported == null
            && clock.instant().isBefore(lastSuccess.plus(SECRET_OWNER_GRACE));
    if (!storedStateCounts) {
      disconnectAndRetry(failure.getMessage());
    } else if (!closed) {
      scheduleRetry();
    }
  }

  /**
   * Reopens the link after an unexpected exception; otherwise it would stay down until a restart.
   * The cause may last, so the retry waits.
   */
  private void runGuarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | OutOfMemoryError unexpected) {
      String why = ProductFault.report("stay connected to " + clusterKey, unexpected, LOG::error);
      synchronized (this) {
        backoff.slowDown();
        disconnectAndRetry(why);
      }
    }
  }

  /** A plan has published the Nodes up to this mark. It does not block. */
  void confirm(NodesObservation.Mark mark) {
    UnconfirmedNodes present = nodes;
    if (present != null && present.confirm(mark)) {
      workers.execute(() -> runGuarded(this::reportNodes));
    }
  }

  /** Takes up a changed kubeconfig, such as a renewed token, without reporting a broken link. */
  void reload() {
    secrets
        .secret(clusterKey.namespace(), secretName)
        .emitOn(workers)
        .subscribe()
        .with(
            secret -> runGuarded(() -> reconnectIfChanged(secret)),
            failure -> LOG.debugf("kubeconfig of %s: %s", clusterKey, failure.getMessage()));
  }

  /** A link without probes is connecting, and reads the Secret again when that fails. */
  private synchronized void reconnectIfChanged(Optional<Secret> secret) {
    if (probes != null
        && secret
            .map(Secret::getData)
            .filter(data -> data.hashCode() != kubeconfigHash)
            .isPresent()) {
      disconnect();
      connect(secret);
    }
  }

  synchronized void close() {
    closed = true;
    pulse.stop();
    disconnect();
  }

  private synchronized void connect(Optional<Secret> secret) {
    if (closed) {
      return;
    }
    Optional<String> kubeconfig = secret.flatMap(KubeconfigSecrets::read);
    if (kubeconfig.isEmpty()) {
      disconnectAndRetry(
          "Secret "
              + clusterKey.namespace()
              + "/"
              + secretName
              + " has no key named value, which must contain the kubeconfig");
      return;
    }
    try {
      connection = clients.connect(clusterKey.toString(), kubeconfig.get());
    } catch (WorkloadException e) {
      disconnectAndRetry(e.getMessage());
      return;
    }
    kubeconfigReadAt = System.nanoTime();
    kubeconfigHash = secret.orElseThrow().getData().hashCode();
    probeUntilConnected(connection);
  }

  private void probeUntilConnected(WorkloadConnection attempt) {
    attempt
        .probe()
        .whenComplete((_, failure) -> {
          if (failure == null) {
            workers.execute(() -> runGuarded(() -> onConnected(attempt)));
          } else {
            onConnectFailed(attempt, WorkloadException.of("probe " + clusterKey, failure));
          }
        });
  }

  private synchronized void onConnectFailed(WorkloadConnection attempt, WorkloadException failure) {
    if (connection != attempt) {
      return;
    }
    boolean countsAsConnected = everConnected && (reported == null || reported.connected());
    if (countsAsConnected
        && WorkloadException.isTimeout(failure)
        && ++unansweredProbes < pace.failures()) {
      // An open link has as many tries. After a restart, this process may be the slow side.
      scheduleRetry();
      return;
    }
    boolean keepClient =
        !everConnected
            && failure.problem() == WorkloadException.Problem.UNREACHABLE
            && System.nanoTime() - kubeconfigReadAt < KUBECONFIG_REUSE.toNanos();
    if (!keepClient) {
      disconnect();
    }
    reportBrokenAndRetry(failure.getMessage(), PlainWords.isExpiredCertificate(failure));
  }

  private void onConnected(WorkloadConnection attempt) {
    boolean known;
    synchronized (this) {
      if (closed || connection != attempt) {
        return;
      }
      LOG.debugf("workload cluster %s answers", clusterKey);
      // After a restart the published state is still valid. It is confirmed together with the
      // Nodes, in one reconciliation.
      known = everConnected && reported == null;
      everConnected = true;
      backoff.reset();
      unansweredProbes = 0;
      kubeadmConfig.markUnread();
      lastSuccess = clock.instant();
      probes = createProbes(attempt);
      pings = new Pings(attempt::ping, pace.ping(), ticks, probes::probeNow);
      nodes = new UnconfirmedNodes();
      watch =
          attempt.watchNodes(
              new NodeEvents(nodes, probes, workers, () -> runGuarded(this::reportNodes)));
      probes.start();
      pulse.connect(attempt::readLeaseRenewal);
      checks.connect(attempt.anyObjects());
    }
    if (!known) {
      checkKubeadmConfig(attempt, KnownKubeadmConfig.UNREAD);
    }
  }

  private synchronized void checkKubeadmConfigIfDue(WorkloadConnection attempt) {
    int count = nodes == null ? 0 : nodes.controlPlaneNodes();
    if (kubeadmConfig.isDue(count)) {
      workers.execute(() -> checkKubeadmConfig(attempt, count));
    }
  }

  private void checkKubeadmConfig(WorkloadConnection attempt, int controlPlaneNodes) {
    Optional<JsonNode> found = Optional.empty();
    try {
      found = attempt.kubeadmConfig().peek();
    } catch (WorkloadException e) {
      LOG.debugf("kubeadm-config of %s cannot be read: %s", clusterKey, e.getMessage());
    }
    synchronized (this) {
      if (closed || connection != attempt) {
        return;
      }
      Optional<KubeadmObservation> network = kubeadmConfig.update(found, controlPlaneNodes);
      report(true, "", false);
      network.ifPresent(seen -> observations.deliver(clusterKey, clusterUid, seen));
    }
  }

  private Probes createProbes(WorkloadConnection attempt) {
    return new Probes(
        new MarkerProbe(attempt, markers),
        pace,
        clusterKey.toString(),
        ticks,
        System::nanoTime,
        new Probes.Listener() {
          @Override
          public void onSuccess() {
            synchronized (Link.this) {
              if (connection != attempt) {
                return;
              }
              lastSuccess = clock.instant();
              // No further Node event may come to trigger this check. The Nodes wait for their
              // network plug-in, and its ClusterResourceSet waits for kubeadm-config.
              checkKubeadmConfigIfDue(attempt);
            }
          }

          @Override
          public boolean onFailure(Throwable failure, int inARow) {
            return !giveUpIfLost(attempt, failure, inARow);
          }
        });
  }

  private synchronized boolean giveUpIfLost(
      WorkloadConnection attempt, Throwable failure, int inARow) {
    if (closed || connection != attempt) {
      return true;
    }
    WorkloadException problem = WorkloadException.of("probe " + clusterKey, failure);
    boolean rotated = problem.problem() == WorkloadException.Problem.UNAUTHORIZED;
    if (rotated || inARow >= pace.failures()) {
      disconnectAndRetry(problem.getMessage(), PlainWords.isExpiredCertificate(problem));
      return true;
    }
    return false;
  }

  private void disconnectAndRetry(String message) {
    disconnectAndRetry(message, false);
  }

  private synchronized void disconnectAndRetry(String message, boolean certificateExpired) {
    if (closed) {
      return;
    }
    disconnect();
    reportBrokenAndRetry(message, certificateExpired);
  }

  private synchronized void reportBrokenAndRetry(String message, boolean certificateExpired) {
    if (closed) {
      return;
    }
    checks.reportLoss();
    report(false, message, certificateExpired);
    scheduleRetry();
  }

  private void scheduleRetry() {
    Duration delay = backoff.next(!everConnected || restoring);
    timers.after(delay, this::reopen);
  }

  private void reopen() {
    WorkloadConnection attempt;
    synchronized (this) {
      if (closed) {
        return;
      }
      attempt = connection;
    }
    if (attempt == null) {
      open();
    } else {
      runGuarded(() -> probeUntilConnected(attempt));
    }
  }

  private synchronized void reportPulse() {
    if (probes != null) {
      report(true, "", false);
    }
  }

  /** Delivers an observation only if the link's state has changed. */
  private void report(boolean connected, String message, boolean certificateExpired) {
    LinkObservation observation =
        new LinkObservation(
            connected,
            message,
            lastSuccess,
            kubeadmConfig.isPresent(),
            pulse.isInDoubt(),
            certificateExpired);
    boolean same =
        reported != null
            && reported.connected() == observation.connected()
            && reported.kubeadmConfigPresent() == observation.kubeadmConfigPresent()
            && reported.etcdInDoubt() == observation.etcdInDoubt()
            && (observation.connected() || !everConnected || !reported.connected());
    if (same) {
      return;
    }
    reported = observation;
    observations.deliver(clusterKey, clusterUid, observation);
  }

  private void disconnect() {
    pulse.disconnect();
    checks.disconnect();
    if (probes != null) {
      probes.stop();
      probes = null;
      pings.stop();
      pings = null;
    }
    if (watch != null) {
      watch.close();
      watch = null;
      nodes = null;
    }
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  /**
   * Reads and delivers the Nodes under one lock. If an older list were delivered last, a ready Node
   * would stay unready until its next change.
   */
  private synchronized void reportNodes() {
    Optional<NodesObservation> news = nodes == null ? Optional.empty() : nodes.next();
    if (news.isEmpty()) {
      return;
    }
    report(true, "", false);
    pings.setControlPlaneNodes(nodes.controlPlaneNodes());
    observations.deliver(clusterKey, clusterUid, news.get());
    checkKubeadmConfigIfDue(connection);
  }
}
