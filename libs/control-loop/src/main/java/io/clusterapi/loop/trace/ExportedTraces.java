package io.clusterapi.loop.trace;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.trace.Causes.Cause;
import io.clusterapi.model.redaction.TextRedaction;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.RecordKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;

/** Makes the spans. A request and an operation pass theirs on in the context of their Uni. */
final class ExportedTraces extends Traces {

  /** The time of the request, in the header {@code tracestate}. */
  private static final String BEGAN = "capi";

  private static final String PARENT = "capi.span";
  private static final W3CTraceContextPropagator W3C = W3CTraceContextPropagator.getInstance();

  private static final TextMapGetter<UnaryOperator<String>> HEADERS =
      new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(UnaryOperator<String> headers) {
          return List.of();
        }

        @Override
        public String get(UnaryOperator<String> headers, String name) {
          return headers.apply(name);
        }
      };

  private final Tracer tracer;
  private final Clock clock;
  private final Causes<SpanContext> causes;

  ExportedTraces(Tracer tracer, Clock clock) {
    this.tracer = tracer;
    this.clock = clock;
    this.causes = new Causes<>(clock);
  }

  @Override
  public <T> Uni<T> request(
      String method, String resource, UnaryOperator<String> headers, Uni<T> work) {
    Span span =
        newSpan(method + " " + resource, SpanKind.SERVER, readParent(headers))
            .setAttribute("http.request.method", method)
            .startSpan();
    return runAsParent(span, work);
  }

  @Override
  public <T> Uni<T> commit(ClusterKey cluster, String kind, String name, Uni<T> work) {
    return inParent(
        work,
        request -> {
          Span span =
              withCluster(newSpan("commit " + kind, SpanKind.INTERNAL, request), cluster)
                  .setAttribute("capi.name", TextRedaction.redact(name))
                  .startSpan();
          causes.follow(cluster, new Cause<>(span.getSpanContext(), now()));
          return span;
        });
  }

  @Override
  public <T> Uni<T> send(String topic, String key, long revision, Headers headers, Uni<T> work) {
    Cause<SpanContext> cause = findCluster(key).flatMap(causes::find).orElse(null);
    if (cause == null) {
      return work;
    }
    Span span =
        withRecord(newSpan("send " + topic, SpanKind.PRODUCER, cause.span()), topic, key)
            .setAttribute("capi.revision", revision)
            .startSpan();
    SpanContext own = span.getSpanContext();
    String began = Long.toString(cause.began().toEpochMilli());
    SpanContext sent =
        SpanContext.create(
            own.getTraceId(),
            own.getSpanId(),
            own.getTraceFlags(),
            own.getTraceState().toBuilder().put(BEGAN, began).build());
    W3C.inject(
        Context.root().with(Span.wrap(sent)),
        headers,
        (carrier, name, value) -> carrier.add(name, value.getBytes(StandardCharsets.UTF_8)));
    return endWith(span, work);
  }

  @Override
  public void receive(ConsumerRecord<String, ?> record) {
    SpanContext sender = readParent(name -> CloudEvents.text(record.headers(), name));
    String began = sender.getTraceState().get(BEGAN);
    Optional<ClusterKey> cluster = findCluster(record.key());
    if (began == null || !began.matches("\\d{1,15}") || cluster.isEmpty()) {
      return;
    }
    Span span =
        withRecord(
                newSpan("receive " + record.topic(), SpanKind.CONSUMER, sender),
                record.topic(),
                record.key())
            .startSpan();
    span.end();
    // A time in the future would keep later requests from taking over.
    long millis = Math.min(Long.parseLong(began), clock.millis());
    causes.follow(cluster.get(), new Cause<>(span.getSpanContext(), Instant.ofEpochMilli(millis)));
  }

  @Override
  public <T> Uni<T> reconcile(ClusterKey cluster, Uni<T> work) {
    Cause<SpanContext> cause = causes.find(cluster).orElse(null);
    if (cause == null) {
      return work;
    }
    Span span =
        withCluster(newSpan("reconcile", SpanKind.INTERNAL, cause.span()), cluster).startSpan();
    causes.follow(cluster, new Cause<>(span.getSpanContext(), cause.began()));
    return endWith(span, work);
  }

  @Override
  public <T> Uni<T> operation(ClusterKey cluster, String type, int attempt, Uni<T> work) {
    return causes
        .find(cluster)
        .map(cause -> newSpan("operation " + type, SpanKind.INTERNAL, cause.span()))
        .map(span -> withCluster(span, cluster).setAttribute("capi.attempt", attempt).startSpan())
        .map(span -> runAsParent(span, work))
        .orElse(work);
  }

  @Override
  public <T> Uni<T> call(String action, Uni<T> work) {
    return inParent(
        work,
        operation ->
            newSpan("call " + action.split(" ", 2)[0], SpanKind.CLIENT, operation).startSpan());
  }

  /** Runs the work in a child of the span in its context, if there is one. */
  private static <T> Uni<T> inParent(Uni<T> work, Function<SpanContext, Span> start) {
    return Uni.createFrom()
        .context(context ->
            context.contains(PARENT) ? endWith(start.apply(context.get(PARENT)), work) : work);
  }

  /** The caller subscribes once, and with a context of its own. */
  private static <T> Uni<T> runAsParent(Span span, Uni<T> work) {
    return endWith(span, work)
        .withContext((traced, context) -> {
          context.put(PARENT, span.getSpanContext());
          return traced;
        });
  }

  /** The message of a failure may hold a user's value, so the span gets only its type. */
  private static <T> Uni<T> endWith(Span span, Uni<T> work) {
    return work.onTermination()
        .invoke((_, failure, _) -> {
          if (failure != null) {
            span.setStatus(StatusCode.ERROR);
            span.setAttribute(
                "error.type",
                failure instanceof OperationFailure known
                    ? TextRedaction.redact(known.reason())
                    : failure.getClass().getSimpleName());
          }
          span.end();
        });
  }

  private SpanBuilder newSpan(String name, SpanKind kind, SpanContext parent) {
    return tracer
        .spanBuilder(name)
        .setSpanKind(kind)
        .setParent(Context.root().with(Span.wrap(parent)));
  }

  private static SpanBuilder withCluster(SpanBuilder span, ClusterKey cluster) {
    return span.setAttribute("k8s.namespace.name", cluster.namespace())
        .setAttribute("capi.cluster", cluster.cluster());
  }

  private static SpanBuilder withRecord(SpanBuilder span, String topic, String key) {
    return span.setAttribute("messaging.system", "kafka")
        .setAttribute("messaging.destination.name", topic)
        .setAttribute("messaging.kafka.message.key", TextRedaction.redact(key));
  }

  private static SpanContext readParent(UnaryOperator<String> headers) {
    return Span.fromContext(W3C.extract(Context.root(), headers, HEADERS)).getSpanContext();
  }

  private static Optional<ClusterKey> findCluster(String key) {
    try {
      RecordKey parsed = RecordKey.parse(String.valueOf(key));
      return Optional.of(new ClusterKey(parsed.namespace(), parsed.cluster()));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** In milliseconds, as other services get it. */
  private Instant now() {
    return Instant.ofEpochMilli(clock.millis());
  }
}
