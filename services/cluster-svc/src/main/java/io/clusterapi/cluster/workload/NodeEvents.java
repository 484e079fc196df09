package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.NodeWatch;
import java.util.List;
import java.util.concurrent.Executor;
import org.jboss.logging.Logger;

/**
 * Passes the events of a Node watch to the worker pool. The caller holds the watch's lock, and
 * closing the link takes the link's lock and then the watch's. Taking the link's lock here would
 * deadlock, and block every planner that requests a link.
 */
final class NodeEvents implements NodeWatch.Listener {
  private static final Logger LOG = Logger.getLogger(NodeEvents.class);

  /** A watch that has failed this often in a row is worth a warning. */
  private static final int WATCH_FAILURES = 5;

  private final UnconfirmedNodes news;
  private final Probes probes;
  private final Executor workers;
  private final Runnable report;
  private int failures;

  /**
   * @param report delivers the news
   */
  NodeEvents(UnconfirmedNodes news, Probes probes, Executor workers, Runnable report) {
    this.news = news;
    this.probes = probes;
    this.workers = workers;
    this.report = report;
  }

  @Override
  public void listed(List<NodeObservation> all) {
    failures = 0;
    news.listed(all);
    workers.execute(report);
  }

  @Override
  public void changed(NodeObservation node) {
    news.changed(node);
    workers.execute(report);
  }

  @Override
  public void gone(String nodeName) {
    news.gone(nodeName);
    workers.execute(report);
  }

  @Override
  public void failed(WorkloadException failure) {
    Logger.Level level = ++failures == WATCH_FAILURES ? Logger.Level.WARN : Logger.Level.DEBUG;
    LOG.logf(level, "%s; cluster-svc will retry", failure.getMessage());
    workers.execute(probes::probeNow);
  }
}
