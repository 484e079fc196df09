package io.clusterapi.loop.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class ExportedTracesTest {

  private static final ClusterKey CLUSTER = new ClusterKey("default", "c1");
  private static final Uni<Integer> WORK = Uni.createFrom().item(1);
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

  private final Map<String, SpanData> spans = new HashMap<>();
  private final Tracer tracer =
      SdkTracerProvider.builder()
          .addSpanProcessor(SimpleSpanProcessor.create(new Collector()))
          .build()
          .get("test");

  private final class Collector implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> ended) {
      ended.forEach(span -> spans.put(span.getSpanId(), span));
      return flush();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return flush();
    }
  }

  @Test
  void theClientsTraceLeadsThroughTwoServicesToTheCloudWithoutAValue() {
    Traces owner = new ExportedTraces(tracer, Clock.systemUTC());
    Traces provider = new ExportedTraces(tracer, Clock.systemUTC());
    Map<String, String> headers = Map.of("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01");
    var record = new ConsumerRecord<>("commands", 0, 0, "default/c1/Machine/m", new byte[0]);
    Uni<Integer> refused = Uni.createFrom().failure(new IllegalStateException("hunter2"));

    run(
        owner.request(
            "PATCH", "machines", headers::get, owner.commit(CLUSTER, "Machine", "m", WORK)));
    run(owner.reconcile(CLUSTER, WORK));
    run(owner.send(record.topic(), record.key(), 4, record.headers(), WORK));
    provider.receive(record);
    run(provider.operation(CLUSTER, "create", 1, provider.call("RunInstances hunter2", refused)));

    List<String> path = new ArrayList<>();
    SpanData call =
        spans.values().stream()
            .filter(span -> span.getName().startsWith("call"))
            .findAny()
            .orElseThrow();
    for (SpanData span = call; span != null; span = spans.get(span.getParentSpanId())) {
      path.addFirst(span.getName());
    }
    assertThat(path)
        .containsExactly(
            "PATCH machines",
            "commit Machine",
            "reconcile",
            "send commands",
            "receive commands",
            "operation create",
            "call RunInstances");
    assertThat(call.getTraceId()).isEqualTo(TRACE);
    assertThat(spans.toString()).contains("IllegalStateException").doesNotContain("hunter2");
  }

  @Test
  void workWithoutARequestHasNoSpan() {
    Traces traces = new ExportedTraces(tracer, Clock.systemUTC());

    run(traces.commit(CLUSTER, "Machine", "m", WORK));
    run(traces.reconcile(CLUSTER, WORK));
    run(traces.operation(CLUSTER, "create", 1, traces.call("RunInstances", WORK)));
    traces.receive(new ConsumerRecord<>("commands", 0, 0, null, new byte[0]));

    assertThat(spans).isEmpty();
  }

  private static void run(Uni<Integer> work) {
    work.onFailure().recoverWithNull().await().indefinitely();
  }
}
