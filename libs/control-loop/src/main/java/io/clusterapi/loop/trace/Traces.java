package io.clusterapi.loop.trace;

import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;

/**
 * The places where a change passes, for tracing. While tracing is off, each method returns its work
 * as it is, and no class of OpenTelemetry is loaded.
 *
 * <p>Planners do not know which event woke them. So the work on a cluster belongs to the trace of
 * its newest request. Spans hold names of objects, topics and calls, and never a value or message.
 */
public class Traces {

  private static volatile Traces current = new Traces();

  Traces() {}

  /** The traces of this process. */
  public static Traces get() {
    return current;
  }

  static void set(Traces traces) {
    current = traces;
  }

  /**
   * A user's write. It begins a trace, or continues the trace of the client.
   *
   * @param headers gives the value of a header, or null
   */
  public <T> Uni<T> request(
      String method, String resource, UnaryOperator<String> headers, Uni<T> work) {
    return work;
  }

  /** The commit of a request. The object's cluster follows the request's trace from here on. */
  public <T> Uni<T> commit(ClusterKey cluster, String kind, String name, Uni<T> work) {
    return work;
  }

  /** The publication of a journal entry. Adds the trace to the record's headers. */
  public <T> Uni<T> send(String topic, String key, long revision, Headers headers, Uni<T> work) {
    return work;
  }

  /** A record of another service has arrived. Its cluster follows its trace from here on. */
  public void receive(ConsumerRecord<String, ?> record) {}

  /** A reconciliation, with its commit. */
  public <T> Uni<T> reconcile(ClusterKey cluster, Uni<T> work) {
    return work;
  }

  /** A try of an operation. */
  public <T> Uni<T> operation(ClusterKey cluster, String type, int attempt, Uni<T> work) {
    return work;
  }

  /**
   * A call to a cloud. It has a span if it is part of an operation.
   *
   * @param action begins with the name of the call; the rest is left out
   */
  public <T> Uni<T> call(String action, Uni<T> work) {
    return work;
  }
}
