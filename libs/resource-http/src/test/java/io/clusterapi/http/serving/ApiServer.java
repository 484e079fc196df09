package io.clusterapi.http.serving;

import io.clusterapi.http.InternalToken;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.model.CredentialUser;
import io.clusterapi.model.Kind;
import io.clusterapi.model.feature.Features;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import java.time.Clock;
import java.util.Collection;
import java.util.List;

/** The API of a service over an in-memory store, on a free loopback port. */
public final class ApiServer implements AutoCloseable {
  public static final String TOKEN = "a-token-for-tests-only";

  private final Vertx vertx;
  private final HttpServer server;
  private final ResourceApi api;
  private final InMemoryStore store = new InMemoryStore();
  private volatile List<CredentialUser> credentialUsers = List.of();

  static {
    // Mutiny's context propagation must be set up by one thread; two event loops would race for it.
    io.smallrye.mutiny.Uni.createFrom().item(true).await().indefinitely();
  }

  static {
    // Without Quarkus, the first Uni sets up context propagation. That fails on two threads at
    // once.
    Uni.createFrom().item(() -> true).await().indefinitely();
  }

  public ApiServer(Collection<Kind> kinds) {
    this(kinds, new ModelRules());
  }

  public ApiServer(Collection<Kind> kinds, ObjectRules rules) {
    vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2).setWorkerPoolSize(2));
    api =
        new ResourceApi(
            vertx,
            store,
            store,
            "test-svc",
            kinds,
            rules,
            new DeletionGuard(
                store,
                key -> Uni.createFrom().item(List.of()),
                (provider, used) -> Uni.createFrom().item(credentialUsers)),
            InternalToken.of(TOKEN),
            2 * 1024 * 1024,
            Clock.systemUTC());
    server =
        vertx
            .createHttpServer()
            .requestHandler(
                request -> {
                  // As Quarkus hands them over.
                  request.pause();
                  api.handle(request);
                })
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  public void add(ExtraResource extra) {
    api.add(extra);
  }

  /** From here on, each identity and each Secret with credentials has this user. */
  public void useCredentials(CredentialUser user) {
    store.setFeatureLevel(Features.HELD_CREDENTIALS.level());
    credentialUsers = List.of(user);
  }

  public InMemoryStore store() {
    return store;
  }

  /** Does what a service does before it stops. */
  public void endWatches() {
    api.watches().endAll();
  }

  public String url() {
    return "http://127.0.0.1:" + server.actualPort();
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
