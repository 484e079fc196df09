package io.clusterapi.http.serving;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.loop.leadership.Leadership;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A process that waits for its turn, the leader beside it, and a client of the first. */
class LeaderForwardingTest {
  private static final Duration BRIEF = Duration.ofMillis(500);

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient();
  private final OpenWatches watches = new OpenWatches();
  private final Process process = new Process();
  private Duration leaderWithin = BRIEF;
  private Duration answerWithin = LeaderForwarding.ANSWER;

  private static final class Process extends Leadership {
    volatile String leader;
    volatile boolean serving;
    volatile Duration outage = Duration.ZERO;

    @Override
    public Duration outage() {
      return outage;
    }

    Uni<Optional<String>> leader() {
      return Uni.createFrom().item(Optional.ofNullable(leader));
    }

    @Override
    public boolean isServing() {
      return serving;
    }
  }

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aRequestGoesToTheLeaderWithItsBodyAndTheAnswerComesBack() throws Exception {
    process.leader =
        serve(request ->
            request
                .body()
                .onSuccess(body ->
                    request
                        .response()
                        .setStatusCode(201)
                        .putHeader("Warning", "299 - \"x\"")
                        .end(
                            "%s %s %s %s"
                                .formatted(
                                    request.method(),
                                    request.uri(),
                                    request.getHeader("Authorization"),
                                    body))));
    WholeAnswer answer = ask(HttpMethod.POST, "/apis/x?dryRun=All", Buffer.buffer("{}"));
    assertThat(answer.code()).isEqualTo(201);
    assertThat(answer.response().getHeader("Warning")).isEqualTo("299 - \"x\"");
    assertThat(answer.body()).hasToString("POST /apis/x?dryRun=All Bearer t {}");
  }

  @Test
  void aWatchStandsBeforeItsFirstEvent() throws Exception {
    CompletableFuture<HttpServerRequest> watch = new CompletableFuture<>();
    process.leader =
        serve(request -> {
          request.response().setChunked(true).writeHead();
          watch.complete(request);
        });
    HttpClientResponse answer =
        get(
            client
                .request(options(HttpMethod.GET, "/apis/x?watch=true"))
                .compose(request -> request.send().onSuccess(HttpClientResponse::pause)));
    assertThat(answer.statusCode()).isEqualTo(200);
    CompletableFuture<Buffer> event = new CompletableFuture<>();
    vertx.runOnContext(_ -> {
      answer.handler(event::complete);
      answer.resume();
    });
    watch.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).response().write("event");
    assertThat(event.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).hasToString("event");
  }

  @Test
  void whileNobodyLeadsARequestWaitsAndIsThenToldToComeAgain() throws Exception {
    WholeAnswer answer = ask(HttpMethod.GET, "/apis/x", null);
    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.response().getHeader("Retry-After")).isEqualTo("1");
  }

  @Test
  void aRequestThatWaitedIsAnsweredHereOnceThisProcessLeads() throws Exception {
    leaderWithin = CALL_TIMEOUT;
    process.leader = "http://127.0.0.1:1";
    vertx.setTimer(100, _ -> process.serving = true);
    assertThat(ask(HttpMethod.PUT, "/apis/x", Buffer.buffer("{}")).code()).isEqualTo(202);
  }

  @Test
  void duringALongOutageNoClientIsToldToWait() throws Exception {
    process.outage = Duration.ofMinutes(1);

    WholeAnswer answer = ask(HttpMethod.GET, "/apis/x", null);

    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.response().getHeader("Retry-After")).isNull();
  }

  @Test
  void aProcessThatStopsEndsTheWatchesThatItForwards() throws Exception {
    process.leader = serve(request -> request.response().setChunked(true).write("event\n"));
    CompletableFuture<Buffer> first = new CompletableFuture<>();
    Future<Void> end =
        client
            .request(options(HttpMethod.GET, "/apis/x?watch=true"))
            .compose(
                request -> request.send().compose(answer -> answer.handler(first::complete).end()));
    first.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

    watches.endAll();

    assertThatCode(() -> get(end)).doesNotThrowAnyException();
  }

  @Test
  void aLeaderThatIsCutOffHoldsNoRequestForEver() throws Exception {
    answerWithin = BRIEF;
    process.leader = serve(_ -> {});

    WholeAnswer answer = ask(HttpMethod.GET, "/apis/x", null);

    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.body().toString()).contains("the leader of this service does not answer");
  }

  @Test
  void aWriteToALostLeaderEndsWhenThisProcessTakesOver() throws Exception {
    answerWithin = Duration.ofHours(1);
    process.leader = serve(_ -> process.serving = true);

    assertThat(ask(HttpMethod.POST, "/apis/x", Buffer.buffer("{}")).code()).isEqualTo(504);
  }

  @Test
  void aWatchAtALostLeaderEndsWhenAnotherProcessTakesOver() throws Exception {
    String successor = serve(_ -> {});
    process.leader =
        serve(request -> {
          request.response().setChunked(true).write("event\n");
          process.leader = successor;
        });

    assertThatThrownBy(() -> ask(HttpMethod.GET, "/apis/x?watch=true", null))
        .hasCauseInstanceOf(HttpClosedException.class);
  }

  @Test
  void nobodyIsToldToRepeatAWriteThatReachedTheLeader() throws Exception {
    process.leader = serve(request -> request.connection().close());

    WholeAnswer answer = ask(HttpMethod.POST, "/apis/x", Buffer.buffer("{}"));

    assertThat(answer.code()).isEqualTo(504);
    assertThat(answer.response().getHeader("Retry-After")).isNull();
  }

  @Test
  void aQuietWatchOutlastsTheLimitForAnAnswer() throws Exception {
    answerWithin = Duration.ofSeconds(2);
    process.leader =
        serve(request -> {
          request.response().setChunked(true).writeHead();
          vertx.setTimer(2_500, _ -> request.response().end("event"));
        });

    // On a busy machine, even the head may miss the limit.
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .untilAsserted(() ->
            assertThat(ask(HttpMethod.GET, "/apis/x?watch=true", null).body())
                .hasToString("event"));
  }

  @Test
  void aRequestGoesOnOnlyOnce() throws Exception {
    Process other = new Process();
    other.leader = process.leader = serve(forwarding(other)::handle);
    assertThat(ask(HttpMethod.GET, "/apis/x", null).code()).isEqualTo(503);
  }

  private LeaderForwarding forwarding(Process leadership) {
    return new LeaderForwarding(
        vertx,
        leadership,
        leadership::leader,
        watches,
        client,
        request ->
            request.body().onSuccess(body -> request.response().setStatusCode(202).end(body)),
        leaderWithin,
        answerWithin);
  }

  private String serve(Handler<HttpServerRequest> handler) throws Exception {
    return "http://127.0.0.1:"
        + get(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1")).actualPort();
  }

  private WholeAnswer ask(HttpMethod method, String path, Buffer body) throws Exception {
    return get(WholeAnswer.of(client, options(method, path), body));
  }

  private RequestOptions options(HttpMethod method, String path) throws Exception {
    return new RequestOptions()
        .setMethod(method)
        .setAbsoluteURI(serve(forwarding(process)::handle) + path)
        .putHeader("Authorization", "Bearer t");
  }

  private static <T> T get(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }
}
