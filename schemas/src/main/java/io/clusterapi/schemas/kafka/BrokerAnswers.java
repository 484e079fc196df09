package io.clusterapi.schemas.kafka;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Metric;

/**
 * Counts the answers that consumers get. A consumer without a broker reports no failure: its polls
 * are just empty. But a member of a group gets answers to its heartbeats, so their number must
 * grow.
 */
public final class BrokerAnswers {
  private final List<Metric> counts = new CopyOnWriteArrayList<>();
  private final List<Metric> closes = new CopyOnWriteArrayList<>();
  private long known;
  private long knownCloses;

  public void follow(Consumer<?, ?> consumer) {
    consumer
        .metrics()
        .forEach((name, metric) -> {
          if (name.group().equals("consumer-metrics") && name.name().equals("response-total")) {
            counts.add(metric);
          } else if (name.group().equals("consumer-metrics")
              && name.name().equals("connection-close-total")) {
            closes.add(metric);
          }
        });
  }

  /** Whether an answer has come since the last call. */
  public synchronized boolean haveGrown() {
    long before = known;
    known = sum(counts);
    return known != before;
  }

  /** Whether a connection has closed since the last call, as when a broker restarts. */
  public synchronized boolean haveDisconnected() {
    long before = knownCloses;
    knownCloses = sum(closes);
    return knownCloses != before;
  }

  private static long sum(List<Metric> metrics) {
    return metrics.stream().mapToLong(count -> ((Number) count.metricValue()).longValue()).sum();
  }
}
