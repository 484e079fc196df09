package io.clusterapi.cluster.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.history.KeptHistory;
import io.clusterapi.cluster.history.Lifetime;
import io.clusterapi.cluster.history.Retention;
import io.clusterapi.cluster.history.Span;
import io.clusterapi.cluster.history.Times;
import io.clusterapi.cluster.history.store.HistoryReader;
import io.clusterapi.cluster.history.store.HistoryWatchers;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.protocol.HistoryProtocol;
import io.clusterapi.http.protocol.ListOptions;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.http.serving.ExtraResource;
import io.clusterapi.model.Groups;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Serves {@code clusterhistories}: the clusters, a cluster's timeline, and its past moments. */
@ApplicationScoped
class HistoryApi implements ExtraResource {
  private static final int ENTRIES_PER_PAGE = 100;
  private static final int OBJECTS_PER_PAGE = 500;

  private static final Pattern CLUSTER_PLACE = Pattern.compile("[^/\\x00]+/[^/\\x00]+/[^/\\x00]+");
  private static final Pattern ENTRY_PLACE = Pattern.compile("\\d{1,14}/\\d{1,18}");
  private static final Pattern OBJECT_PLACE = Pattern.compile("[^/\\x00]+");

  private final Vertx vertx;
  private final HistoryReader reader;
  private final HistoryWatchers watchers;
  private final Retention retention;
  private final Clock clock;

  HistoryApi(
      Vertx vertx,
      HistoryReader reader,
      HistoryWatchers watchers,
      Retention retention,
      Clock clock) {
    this.vertx = vertx;
    this.reader = reader;
    this.watchers = watchers;
    this.retention = retention;
    this.clock = clock;
  }

  @Override
  public boolean serves(ApiPath path) {
    return HistoryProtocol.isHistory(path);
  }

  @Override
  public void handle(Request request) {
    HistoryProtocol.checkReading(request.http().method().name());
    ApiPath path = request.path();
    HistoryQuery query = new HistoryQuery(request);
    boolean watch = ListOptions.watch(request.query());
    boolean moment = path.subresource().equals("moment") && !watch;
    if ((!path.subresource().isEmpty() && !moment)
        || (path.namespace().isEmpty() && !path.collection())) {
      throw ApiFailure.noSuchResource();
    }
    if (watch) {
      new HistoryWatch(vertx, reader, query).start(watchers);
    } else if (path.collection()) {
      respond(request, listClusters(query));
    } else {
      respond(
          request,
          reader
              .describe(query.namespace(), query.name())
              .chain(kept -> moment ? readMoment(query, kept) : readTimeline(query, kept)));
    }
  }

  private Uni<ObjectNode> listClusters(HistoryQuery query) {
    int limit = query.limit(OBJECTS_PER_PAGE);
    List<String> after = query.place(CLUSTER_PLACE).orElse(List.of("", "", ""));
    Instant cutoff = retention.cutoff(clock.instant());
    return reader
        .listClusters(query.namespace(), query.name(), after, limit + 1)
        .map(clusters -> {
          ObjectNode list = newDocument("ClusterHistoryList");
          ArrayNode items = list.putArray("items");
          for (Lifetime cluster : clusters.subList(0, Math.min(limit, clusters.size()))) {
            if (!cluster.endedBefore(cutoff)) {
              ObjectNode item = items.addObject();
              item.put("namespace", cluster.namespace()).put("name", cluster.name());
              item.setAll(cluster.toJson());
            }
          }
          if (clusters.size() > limit) {
            Lifetime last = clusters.get(limit - 1);
            putToken(list, last.namespace(), last.name(), last.uid());
          }
          return list;
        });
  }

  private Uni<ObjectNode> readTimeline(HistoryQuery query, KeptHistory kept) {
    Lifetime cluster = kept.findCluster(query.text("uid"));
    int limit = query.limit(ENTRIES_PER_PAGE);
    Optional<List<String>> place = query.place(ENTRY_PLACE);
    Instant until = Span.NEVER;
    if (place.isPresent()) {
      until = Instant.ofEpochMilli(Long.parseLong(place.get().getFirst()));
    } else if (!query.text("until").isEmpty()) {
      until = kept.parseMoment("until", query.text("until"));
    }
    long beforeId = place.map(parts -> Long.parseLong(parts.get(1))).orElse(Long.MAX_VALUE);
    var selection =
        new HistoryReader.Selection(kept, kept.spanOf(cluster), query.level(), query.kinds());
    return reader
        .listBefore(selection, until, beforeId, limit + 1)
        .map(items -> {
          ObjectNode timeline = newDocument("ClusterHistory", kept);
          timeline
              .withObjectProperty("metadata")
              .put("resourceVersion", Long.toString(kept.newestId()));
          timeline.set("cluster", cluster.toJson());
          ArrayNode entries = timeline.putArray("entries");
          items.stream().limit(limit).forEach(item -> entries.add(item.shown()));
          if (items.size() > limit) {
            HistoryReader.Item last = items.get(limit - 1);
            putToken(timeline, last.at().toEpochMilli(), last.id());
          }
          return timeline;
        });
  }

  private Uni<ObjectNode> readMoment(HistoryQuery query, KeptHistory kept) {
    Instant at = kept.parseMoment("at", query.text("at"));
    String afterUid = query.place(OBJECT_PLACE).map(parts -> parts.getFirst()).orElse("");
    return reader
        .listObjects(kept, at, query.kinds(), afterUid, query.limit(OBJECTS_PER_PAGE))
        .map(page -> {
          ObjectNode moment = newDocument("ClusterMoment", kept).put("at", Times.format(at));
          kept.findClusterAt(at).ifPresent(cluster -> moment.set("cluster", cluster.toJson()));
          moment.putArray("items").addAll(page.items());
          page.lastUid().ifPresent(uid -> putToken(moment, uid));
          return moment;
        });
  }

  private static ObjectNode newDocument(String kind) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    document.put("apiVersion", Groups.CLUSTER + "/" + Groups.V1BETA2).put("kind", kind);
    document.putObject("metadata");
    return document;
  }

  private static ObjectNode newDocument(String kind, KeptHistory kept) {
    ObjectNode document = newDocument(kind);
    document.putObject("metadata").put("namespace", kept.namespace()).put("name", kept.name());
    document.put("keptSince", Times.format(kept.since()));
    document.put("retention", Times.format(kept.retention().age()));
    ArrayNode clusters = document.putArray("clusters");
    kept.clusters().forEach(cluster -> clusters.add(cluster.toJson()));
    return document;
  }

  private static void putToken(ObjectNode page, Object... place) {
    page.withObjectProperty("metadata").put("continue", HistoryQuery.toToken(place));
  }

  private void respond(Request request, Uni<ObjectNode> document) {
    Context context = vertx.getOrCreateContext();
    HttpServerResponse response = request.http().response();
    Future.fromCompletionStage(document.subscribeAsCompletionStage(), context)
        .onSuccess(body ->
            ResponseWriter.write(vertx, response, Representation.JSON, 200, body, List.of()))
        .onFailure(failure ->
            ResponseWriter.failure(
                response, Representation.JSON, request.explain().apply(failure)));
  }
}
