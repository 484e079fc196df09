package io.clusterapi.loop.database;

import io.clusterapi.loop.fairness.Gate;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.plan.ClusterKey;
import io.quarkus.hibernate.reactive.panache.Panache;
import io.quarkus.vertx.core.runtime.context.VertxContextSafetyToggle;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Opens Panache sessions for callers on any thread. Each read gets its own Vert.x context: two
 * reads with one context would share the session, and Hibernate Reactive refuses parallel use of a
 * session.
 */
@ApplicationScoped
public class Sessions {
  /** One statement at a time commits transitions, and one stores received states. */
  private static final int WRITERS = 2;

  private final Vertx vertx;
  private final Gate background;
  private final Gate readers = new Gate(1);
  private final int poolSize;

  public Sessions(Vertx vertx, @ConfigProperty(name = "capi.postgres.pool-size") int poolSize) {
    this.vertx = vertx;
    this.poolSize = poolSize;
    this.background = new Gate(Math.max(1, (poolSize - WRITERS) / 2));
  }

  /**
   * Lets the reads of reconciliations and operations use half of the connections that writes leave.
   * The pool serves in the order of arrival, so a hundred of them would otherwise stand before each
   * request and each commit. The read of a request has no {@link Rank}, and passes at once.
   */
  public <T> Uni<T> inTurn(Uni<T> read) {
    return read.withContext((same, context) ->
        Rank.find(context).map(rank -> background.pass(rank, same)).orElse(same));
  }

  /**
   * Runs one read of Events or histories at a time, so that pages and bundles leave the pool to
   * repairs. Namespaces take turns.
   */
  public <T> Uni<T> asReader(String namespace, Uni<T> read) {
    return readers.pass(new Rank(ClusterKey.shared(namespace), 0), read);
  }

  boolean hasSpareConnection() {
    return poolSize > WRITERS;
  }

  public <T> Uni<T> read(Supplier<Uni<T>> query) {
    return Uni.createFrom()
        .emitter(emitter -> {
          Context context = VertxContext.createNewDuplicatedContext(vertx.getOrCreateContext());
          VertxContextSafetyToggle.setContextSafe(context, true);
          context.runOnContext(
              _ -> Panache.withSession(query).subscribe().with(emitter::complete, emitter::fail));
        });
  }
}
