package io.clusterapi.http.serving;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.embedded.test.SharedServers;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.deletion.ClusterSource;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.loop.database.Sessions;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.Listing;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.SqlResourceStore;
import io.clusterapi.loop.persistence.migration.Migration;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.PoolOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of many parts from a real database, to fast, slow and vanishing clients. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeListsTest {
  private static final int POOL_SIZE = 3;
  private static final int COUNT = 1_200;
  private static final String JSON = "application/json";

  private final String schema = "lists_" + ProcessHandle.current().pid();
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicLong millis = new AtomicLong();
  private final List<InputStream> opened = new ArrayList<>();
  private Pool pool;
  private ResourceStore store;
  private ResourceApi api;
  private int port;

  @BeforeAll
  void start() {
    String url = SharedServers.postgresUrl();
    new Migration(url, SharedServers.username(), SharedServers.password(), schema).run();
    PgConnectOptions login =
        PgConnectOptions.fromUri(url)
            .setUser(SharedServers.username())
            .setPassword(SharedServers.password())
            .setCachePreparedStatements(true)
            .addProperty("search_path", schema)
            .addProperty("application_name", schema);
    pool =
        Pool.newInstance(
            io.vertx.sqlclient.Pool.pool(vertx, login, new PoolOptions().setMaxSize(POOL_SIZE)));
    store =
        new SqlResourceStore(
            null,
            null,
            new Journal(pool, null, 1, 1),
            null,
            new Sessions(null, POOL_SIZE),
            pool,
            null,
            null,
            null);
    InstantSource time = () -> Instant.ofEpochMilli(millis.get());
    api =
        new ResourceApi(
            vertx,
            store,
            null,
            "test-svc",
            Kinds.all(),
            new ModelRules(),
            new DeletionGuard(
                store, ClusterSource.of(store), (_, _) -> Uni.createFrom().item(List.of())),
            InternalToken.of(ApiServer.TOKEN),
            1,
            time.withZone(ZoneOffset.UTC));
    port =
        vertx
            .createHttpServer(new HttpServerOptions().setSendBufferSize(64 << 10))
            .requestHandler(api::handle)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    fill("many", COUNT, 100);
    fill("heavy", 60, 200_000);
  }

  @AfterAll
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  /** Takes all connections of the pool, so each list must have ended. */
  @AfterEach
  void noConnectionOrCursorStaysBehind() throws IOException {
    for (InputStream answer : opened) {
      answer.close();
    }
    for (var connection : Stream.generate(pool::getConnectionAndAwait).limit(POOL_SIZE).toList()) {
      assertThat(connection.query("select from pg_cursors").executeAndAwait().size()).isZero();
      connection.closeAndAwait();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "application/json, '', 0, 1200",
    "application/json, '', 600, 1200",
    "application/yaml, '', 700, 1200",
    "application/yaml, labelSelector=none, 0, 0",
    "application/json;as=Table, '', 700, 1200",
    "application/json;as=PartialObjectMetadataList, labelSelector=third, 0, 1200",
    "application/json, labelSelector=third=0, 300, 400",
    "application/json, labelSelector=third!=0, 600, 800",
    "application/json, labelSelector=!third, 1, 0",
    "application/json, fieldSelector=metadata.name=m-0700, 0, 1"
  })
  void thePagesOfEachFormHaveEachSelectedObjectOnce(
      String accept, String selector, int limit, int count) throws Exception {
    List<String> names = new ArrayList<>();
    String token = "";
    do {
      JsonNode page =
          (accept.endsWith("yaml") ? new YAMLMapper() : Mapper.json())
              .readTree(
                  open("many", selector + "&limit=" + limit + "&continue=" + token, accept, "a"));
      JsonNode entries = page.get(page.has("rows") ? "rows" : "items");
      names.addAll(entries.findValuesAsText("name"));
      token = page.at("/metadata/continue").asText();
      assertThat(entries.findValuesAsText("text")).allMatch(text -> text.endsWith("x\n\n"));
      assertThat(token.isEmpty() || entries.size() == limit)
          .as("a page is full, or the last")
          .isTrue();
    } while (!token.isEmpty());

    assertThat(names).hasSize(count).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aPartIsBoundedInBytes() {
    Listing listing =
        store.openListing(
            new ResourceQuery(
                Kinds.of(ConfigMap.class), Optional.of("heavy"), 0, Optional.empty()));
    assertThat(listing.readIfSmall().await().indefinitely()).isEmpty();
    Listing.Part part;
    do {
      part = listing.readNext().await().indefinitely();
      assertThat(part.items().stream().mapToInt(item -> item.stored().length()).sum())
          .isLessThan(1 << 20);
    } while (!part.last());
    listing.close().await().indefinitely();
  }

  @Test
  void aSlowClientGetsOneRevisionAndHoldsNoTransaction() throws Exception {
    fill("changing", 60, 200_000);
    InputStream slow = open("changing", "", JSON, "a");

    run("delete from resource where namespace = 'changing'; update clock set revision = 2");

    assertThat(
            run(
                "select from pg_stat_activity where state = 'idle in transaction' and application_name = '"
                    + schema
                    + "'"))
        .isZero();
    JsonNode list = Mapper.json().readTree(slow);
    assertThat(list.get("items").size()).isEqualTo(60);
    assertThat(list.findValuesAsText("resourceVersion")).containsOnly("1");
  }

  @Test
  void slowClientsDelayNoServiceAndNoSmallListAndLoseTheirPlacesToOthers() throws Exception {
    for (int i = 0; i < Readers.OPEN_LISTS; i++) {
      open("heavy", "", JSON, "slow-" + i);
    }
    var waiting =
        client.sendAsync(request("many", "", JSON, "fast"), HttpResponse.BodyHandlers.ofString());

    assertThat(count(open("many", "", JSON, "system:capi:service"))).isEqualTo(COUNT);
    assertThat(count(open("many", "limit=500", JSON, "fast"))).isEqualTo(500);
    assertThat(waiting.isDone()).isFalse();
    await().until(() -> millis.addAndGet(Readers.SLOW.toMillis() / 4) > 0 && waiting.isDone());
    assertThat(waiting.get().body()).contains("m-1200");
  }

  @Test
  void aListThatLosesItsDatabaseIsCutAndTheNextListWorks() throws Exception {
    InputStream cut = open("heavy", "", JSON, "a");

    assertThat(
            run(
                "select pg_terminate_backend(pid, 60000) from pg_stat_activity where query like 'fetch%' and application_name = '"
                    + schema
                    + "'"))
        .isOne();

    assertThat(count(open("many", "", JSON, "b"))).isEqualTo(COUNT);
    assertThatThrownBy(cut::readAllBytes).isInstanceOf(IOException.class);
  }

  @Test
  void aWatchBeginsWithAllObjectsOrEndsWithAnError() throws Exception {
    List<String> first =
        lines(
                open(
                    "many",
                    "watch=1&limit=5&sendInitialEvents=1&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=1",
                    JSON,
                    "a"))
            .limit(COUNT + 1)
            .toList();
    assertThat(Mapper.json().readTree(first.get(COUNT - 1)).at("/object/metadata/name").asText())
        .isEqualTo("m-1200");
    assertThat(first.get(COUNT)).contains("initial-events-end");

    InputStream slow = open("heavy", "watch=1", JSON, "a");
    api.watches().endAll();

    assertThat(lines(slow).reduce((_, later) -> later).orElseThrow()).contains("\"ERROR\"", "410");
  }

  private void fill(String namespace, int count, int bytes) {
    run(
        """
        insert into resource select gen_random_uuid(), 'ConfigMap', '%s', name, '', 1,
          json_build_object('apiVersion', 'v1', 'kind', 'ConfigMap',
            'metadata', json_build_object('name', name, 'labels', json_build_object('third', mod(i, 3)::text)),
            'data', json_build_object('text', repeat('x', %d) || repeat(chr(10), 2)))
        from generate_series(1, %d) i, concat('m-', to_char(i, 'FM0000')) name\
        """
            .formatted(namespace, bytes, count));
  }

  private int run(String statement) {
    return pool.query(statement).executeAndAwait().size();
  }

  private static int count(InputStream list) throws IOException {
    return Mapper.json().readTree(list).get("items").size();
  }

  private static Stream<String> lines(InputStream watch) {
    return new BufferedReader(new InputStreamReader(watch, StandardCharsets.UTF_8)).lines();
  }

  /** Returns when the answer has begun. */
  private InputStream open(String namespace, String query, String accept, String user)
      throws Exception {
    var answer =
        client.send(
            request(namespace, query, accept, user), HttpResponse.BodyHandlers.ofInputStream());
    opened.add(answer.body());
    assertThat(answer.statusCode()).isEqualTo(200);
    return answer.body();
  }

  private HttpRequest request(String namespace, String query, String accept, String user) {
    return HttpRequest.newBuilder(
            URI.create(
                "http://127.0.0.1:%d/api/v1/namespaces/%s/configmaps?%s"
                    .formatted(port, namespace, query)))
        .headers(
            "Authorization",
            "Bearer " + ApiServer.TOKEN,
            "Accept",
            accept,
            ResourceApi.USER_HEADER,
            user)
        .build();
  }
}
