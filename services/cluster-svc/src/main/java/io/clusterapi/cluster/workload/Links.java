package io.clusterapi.cluster.workload;

import io.clusterapi.cluster.fence.ClusterFence;
import io.clusterapi.cluster.planning.check.CheckRequest;
import io.clusterapi.cluster.planning.cluster.ClusterController;
import io.clusterapi.cluster.planning.state.WorkloadWatchRequest;
import io.clusterapi.cluster.planning.workload.NodesObservation;
import io.clusterapi.cluster.planning.workload.WorkloadPublisher;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.Observations;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.api.WorkloadSettings;
import io.clusterapi.workload.api.YieldingTimers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Keeps one link for every Cluster that requests it.
 *
 * <p>After a restart, a cluster that answered and whose machines are all ready waits for its turn
 * ({@link LinkTurns}). Other links open at once, and so does a waiting link whose cluster gets
 * work.
 */
@ApplicationScoped
@Startup
class Links implements WatchRequestListener {
  private static final Duration TRUST_AFTER = Duration.ofMinutes(1);
  private static final int FAILURES = 5;

  private final ServiceClient secrets;
  private final Timers timers;
  private final Clock clock;
  private final Instance<Observations> observations;
  private final Instance<ClusterFence> fence;
  private final ExecutorService workers;
  private final WorkloadClients clients;
  private final ProbePace pace;
  private final LinkTurns turns;
  private final Map<String, Entry> links = new HashMap<>();

  private record Entry(WorkloadWatchRequest watchRequest, Link link) {}

  /**
   * @param observations looked up late, because it depends on the work queue, which depends on this
   *     bean
   * @param threads {@code capi.workload.threads}: calls to workload clusters that may wait at the
   *     same time
   * @param dnsServers {@code capi.workload.dns-servers}
   * @param probeInterval {@code capi.workload.probe-interval}: time between probes after connecting
   *     and after a failure
   * @param steadyInterval {@code capi.workload.probe-interval-steady}: time between probes once the
   *     API server has answered for a minute
   */
  Links(
      ServiceClient secrets,
      Vertx vertx,
      Clock clock,
      Instance<Observations> observations,
      Instance<ClusterFence> fence,
      MeterRegistry metrics,
      @ConfigProperty(name = "capi.workload.threads", defaultValue = "8") int threads,
      @ConfigProperty(name = "capi.workload.dns-servers") Optional<List<String>> dnsServers,
      @ConfigProperty(name = "capi.workload.allowed-proxies") Optional<List<String>> allowedProxies,
      @ConfigProperty(name = "capi.workload.probe-interval", defaultValue = "10S")
          Duration probeInterval,
      @ConfigProperty(name = "capi.workload.probe-interval-steady", defaultValue = "30S")
          Duration steadyInterval,
      @ConfigProperty(name = "capi.workload.ping-interval", defaultValue = "5S")
          Duration pingInterval) {
    this.secrets = secrets;
    Counter postponed =
        Counter.builder("capi.links.postponed")
            .description(
                "Probes, pings and reconnects that were delayed because this process was"
                    + " overloaded")
            .register(metrics);
    this.timers = new YieldingTimers(Timers.of(vertx), System::nanoTime, postponed::increment);
    this.clock = clock;
    this.observations = observations;
    this.fence = fence;
    this.workers =
        Executors.newFixedThreadPool(
            threads,
            task -> {
              Thread thread = new Thread(task, "capi-workload");
              thread.setDaemon(true);
              return thread;
            });
    this.pace = new ProbePace(probeInterval, steadyInterval, TRUST_AFTER, FAILURES, pingInterval);
    this.clients =
        new WorkloadClients(
            vertx,
            workers,
            WorkloadSettings.defaults()
                .withDnsServers(dnsServers.orElse(List.of()))
                .withAllowedProxies(allowedProxies.orElse(List.of())));
    this.turns = new LinkTurns(Timers.of(vertx));
    Gauge.builder("capi.links.waiting", turns::size)
        .description(
            "Number of workload clusters that this process has not probed since it started; their"
                + " last stored state is used until the first probe")
        .register(metrics);
  }

  @Override
  public synchronized void observe(
      ClusterKey clusterKey, String ownerUid, Map<String, Object> watchRequests) {
    WorkloadWatchRequest wanted =
        (WorkloadWatchRequest) watchRequests.get(ClusterController.WORKLOAD);
    CheckRequest checks = (CheckRequest) watchRequests.get(CheckRequest.WATCH);
    Entry entry = links.get(ownerUid);
    if (entry != null && wanted != null && entry.watchRequest().hasSameTarget(wanted)) {
      entry.link().setRestoring(wanted.restoring());
      entry.link().checks().request(checks);
      if (!wanted.digest().equals(entry.watchRequest().digest())) {
        links.put(ownerUid, new Entry(wanted, entry.link()));
        workers.execute(entry.link()::reload);
      }
      if (!wanted.allowsDelay() && turns.leave(ownerUid)) {
        entry.link().open();
      }
      if (watchRequests.get(WorkloadPublisher.CONFIRMED) instanceof NodesObservation.Mark mark) {
        entry.link().confirm(mark);
      }
      return;
    }
    if (entry != null) {
      links.remove(ownerUid);
      turns.leave(ownerUid);
      Link old = entry.link();
      workers.execute(old::close);
    }
    if (wanted != null) {
      Link link =
          new Link(
              clusterKey,
              ownerUid,
              wanted,
              secrets,
              clients,
              workers,
              timers,
              clock,
              observations.get(),
              data -> fence.get().notice(clusterKey, ownerUid, data),
              pace);
      links.put(ownerUid, new Entry(wanted, link));
      link.checks().request(checks);
      if (entry == null && wanted.allowsDelay()) {
        turns.await(ownerUid, link::open);
      } else {
        link.open();
      }
    }
  }

  @PreDestroy
  synchronized void close() {
    links.values().forEach(entry -> entry.link().close());
    links.keySet().forEach(turns::leave);
    links.clear();
    clients.close();
    workers.shutdown();
  }
}
