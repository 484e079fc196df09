package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceInfo;
import io.clusterapi.loop.fairness.Gate;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.operation.FailedCall;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.FailedCalls;
import io.clusterapi.loop.runtime.OpenOperations;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.support.Diagnostics;
import io.micrometer.core.instrument.MeterRegistry;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.Config;

/** Tells what this process knows beside its objects, for support bundles. It reads only memory. */
@ApplicationScoped
class DiagnosticsCall implements InternalCall {
  /** The most operations, and the most failed calls, in one answer. */
  private static final int MOST = 3_000;

  private static final List<String> METERS =
      List.of(
          "capi.relay.lag",
          "capi.history.lag",
          "capi.reconcile.waiting",
          "capi.operations.in.flight",
          "capi.planning.faults",
          "capi.dlq.records");

  private final Gate oneThread = new Gate(1);
  private final FeatureLevel level;
  private final OpenOperations operations;
  private final FailedCalls failedCalls;
  private final Ownership ownership;
  private final Config config;
  private final MeterRegistry metrics;

  DiagnosticsCall(
      FeatureLevel level,
      OpenOperations operations,
      FailedCalls failedCalls,
      Ownership ownership,
      Config config,
      MeterRegistry metrics) {
    this.level = level;
    this.operations = operations;
    this.failedCalls = failedCalls;
    this.ownership = ownership;
    this.config = config;
    this.metrics = metrics;
  }

  @Override
  public String name() {
    return Diagnostics.CALL;
  }

  /**
   * A request may have a {@code namespace}, and with it a {@code cluster}. With {@code plane}, the
   * answer also has what concerns all tenants.
   */
  @Override
  public Uni<ObjectNode> answer(JsonNode request) {
    return Uni.createFrom()
        .item(() -> gather(request))
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
        .plug(work ->
            oneThread.pass(
                new Rank(ClusterKey.shared(request.path("namespace").asText()), 0), work));
  }

  private ObjectNode gather(JsonNode request) {
    String namespace = request.path("namespace").asText();
    String cluster = request.path("cluster").asText();
    Predicate<ClusterKey> wanted =
        key ->
            (namespace.isEmpty() || key.namespace().equals(namespace))
                && (cluster.isEmpty() || key.isShared() || key.cluster().equals(cluster));
    ObjectNode answer = Mapper.json().createObjectNode();
    answer.put("featureLevel", level.lastRead());
    answer.put("keptSince", seconds(failedCalls.keptSince()));
    answer.put(
        "otherReplicas",
        ownership.isDivided()
            && (cluster.isEmpty() || !ownership.mayAct(new ClusterKey(namespace, cluster))));
    put(answer, "operations", operations.of(wanted), DiagnosticsCall::fillOperation);
    put(answer, "failedCalls", failedCalls.of(wanted), DiagnosticsCall::fillCall);
    if (request.path("plane").asBoolean()) {
      answer.set("settings", ServiceInfo.settings(config));
      METERS.forEach(name -> answer.withObjectProperty("meters").put(name, sum(name)));
    }
    return answer;
  }

  /** Namespaces take turns, and so do the clusters of each. */
  private static <T> void put(
      ObjectNode answer,
      String field,
      Map<ClusterKey, List<T>> found,
      BiConsumer<ObjectNode, T> fill) {
    Map<String, List<List<Map.Entry<ClusterKey, T>>>> namespaces = new TreeMap<>();
    found.forEach((key, items) ->
        namespaces
            .computeIfAbsent(key.namespace(), _ -> new ArrayList<>())
            .add(items.stream().map(item -> Map.entry(key, item)).toList()));
    List<List<Map.Entry<ClusterKey, T>>> turns =
        namespaces.values().stream().map(own -> Diagnostics.takeInTurns(own, MOST)).toList();
    ArrayNode list = answer.putArray(field);
    for (Map.Entry<ClusterKey, T> item : Diagnostics.takeInTurns(turns, MOST)) {
      ClusterKey key = item.getKey();
      fill.accept(
          list.addObject().put("namespace", key.namespace()).put("cluster", key.cluster()),
          item.getValue());
    }
    answer.put(field + "LeftOut", found.values().stream().mapToInt(List::size).sum() - list.size());
  }

  private static void fillOperation(ObjectNode shown, OpenOperations.Open operation) {
    shown.put("type", operation.type()).put("id", operation.id());
    shown.put("since", seconds(operation.since())).put("tries", operation.tries());
    if (operation.problem() != null) {
      shown.put("reason", operation.problem().reason());
      shown.put("message", operation.problem().message());
    }
  }

  private static void fillCall(ObjectNode shown, FailedCalls.Entry entry) {
    FailedCall call = entry.newest();
    shown.put("time", seconds(entry.last())).put("action", call.action());
    if (call.receipt().status() != 0) {
      shown.put("status", call.receipt().status());
    }
    shown.put("code", call.code()).put("message", call.message());
    call.receipt().requestIds().forEach(shown.putObject("requestIDs")::put);
    shown.put("count", entry.count()).put("firstTime", seconds(entry.first()));
  }

  private long sum(String meter) {
    return (long)
        metrics.find(meter).meters().stream()
            .mapToDouble(found -> found.measure().iterator().next().getValue())
            .sum();
  }

  private static String seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
