package io.clusterapi.http.serving;

import io.clusterapi.http.InternalToken;
import io.clusterapi.http.deletion.ClusterSource;
import io.clusterapi.http.deletion.DeletionGuard;
import io.clusterapi.http.deletion.ReferenceSearch;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.usage.ObjectUser;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API of a service over an in-memory store, on a free loopback port. */
public final class ApiServer implements AutoCloseable {
  public static final String TOKEN = "a-token-for-tests-only";

  private final Vertx vertx;
  private final HttpServer server;
  private final ResourceApi api;
  private final InMemoryStore store = new InMemoryStore();
  private volatile List<ObjectUser> credentialUsers = List.of();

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
            new DeletionGuard(store, ClusterSource.of(store), this::findUsers),
            InternalToken.of(TOKEN),
            2 * 1024 * 1024,
            Clock.systemUTC());
    server =
        vertx
            .createHttpServer()
            .requestHandler(request -> {
              // As Quarkus hands them over.
              request.pause();
              api.handle(request);
            })
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  private Uni<List<ObjectUser>> findUsers(Owner service, UsedObject used) {
    return credentialUsers.isEmpty() || ProviderCatalog.of(service).isEmpty()
        ? new ReferenceSearch(
                service,
                _ -> Optional.empty(),
                store,
                ClusterSource.of(store),
                () -> Uni.createFrom().item(Map.of()))
            .find(used)
        : Uni.createFrom().item(credentialUsers);
  }

  public void add(ExtraResource extra) {
    api.add(extra);
  }

  /** From here on, each identity and each Secret with credentials has this user. */
  public void useCredentials(ObjectUser user) {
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
