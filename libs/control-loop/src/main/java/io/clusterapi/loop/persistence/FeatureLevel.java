package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.database.BuildMarks;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.feature.Features;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.Interceptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** The stored feature level of this service (ADR 0050). */
@ApplicationScoped
public class FeatureLevel {

  private static final Logger LOG = Logger.getLogger(FeatureLevel.class);

  private static final int PAGE = 100;
  private static final int MOST_USERS = 10;

  private final Pool pool;
  private final SecretSeal seal;
  private final AtomicInteger lastRead = new AtomicInteger(Features.FIRST_LEVEL);
  private final List<Runnable> fallListeners = new CopyOnWriteArrayList<>();

  public FeatureLevel(Pool pool, SecretSeal seal) {
    this.pool = pool;
    this.seal = seal;
  }

  /**
   * Reads the level before planners run. A build with one level has nothing to follow.
   *
   * @param raise {@code capi.feature-level.raise-at-start}: whether to go to the newest level that
   *     all processes of this service know
   */
  void follow(
      @Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) StartupEvent event,
      @ConfigProperty(name = "capi.feature-level.raise-at-start", defaultValue = "false")
          boolean raise) {
    if (Features.BUILT_IN.newestLevel() == Features.FIRST_LEVEL) {
      return;
    }
    int stored =
        read()
            .onFailure()
            .invoke(failure -> LOG.debugf("cannot read the level: %s", failure.getMessage()))
            .onFailure()
            .recoverWithItem(lastRead::get)
            .await()
            .indefinitely();
    if (raise && stored < Features.BUILT_IN.newestLevel()) {
      readHighestPossible()
          .call(level -> level > stored ? set(level) : Uni.createFrom().voidItem())
          .onFailure()
          .invoke(failure -> LOG.warnf("cannot raise the feature level: %s", failure.getMessage()))
          .onFailure()
          .recoverWithNull()
          .await()
          .indefinitely();
    }
  }

  /** The level for planners. It may be some seconds old. */
  public int lastRead() {
    return lastRead.get();
  }

  /** Calls the listener whenever this process learns of a lower level. It must not block. */
  public void onFall(Runnable listener) {
    fallListeners.add(listener);
  }

  /** Takes the level that was just read from the tables. */
  public void notice(int level) {
    if (lastRead.getAndSet(level) > level) {
      fallListeners.forEach(Runnable::run);
    }
  }

  public Uni<Integer> read() {
    return pool.query(
            "select coalesce(feature_level, %d) from compatibility".formatted(Features.FIRST_LEVEL))
        .execute()
        .map(rows -> rows.iterator().next().getInteger(0))
        .invoke(this::notice);
  }

  /** The highest level that all running processes of this service know. */
  public Uni<Integer> readHighestPossible() {
    return pool.query(BuildMarks.LOWEST_LEVEL)
        .execute()
        .map(rows -> rows.iterator().next().getInteger(0));
  }

  public Uni<Void> set(int level) {
    return pool.preparedQuery("update compatibility set feature_level = $1")
        .execute(Tuple.of(level))
        .invoke(() -> {
          notice(level);
          LOG.infof("the feature level is %d", level);
        })
        .replaceWithVoid();
  }

  /** Describes the first few objects that use one of the features. */
  public Uni<List<String>> findUsers(Features features) {
    List<String> users = new ArrayList<>();
    return Multi.createFrom()
        .iterable(Kinds.all())
        .filter(kind -> features.kinds().contains(kind.kind()))
        .call(kind -> addUsers(features, kind, "", users))
        .collect()
        .last()
        .replaceWith(users);
  }

  private Uni<Void> addUsers(Features features, Kind kind, String afterUid, List<String> users) {
    return pool.preparedQuery(
            "select uid, namespace, name, object from resource where kind = $1 and uid > $2 order by uid limit $3")
        .execute(Tuple.of(kind.toString(), afterUid, PAGE))
        .chain(rows -> {
          String last = afterUid;
          for (Row row : rows) {
            last = row.getString("uid");
            ObjectNode object = Journal.read(kind, row.getString("object"), seal);
            features
                .findAdded(kind.kind(), object, Optional.empty())
                .filter(_ -> users.size() < MOST_USERS)
                .ifPresent(feature ->
                    users.add(
                        "%s %s/%s uses %s"
                            .formatted(
                                kind.kind(),
                                row.getString("namespace"),
                                row.getString("name"),
                                feature)));
          }
          return rows.size() < PAGE || users.size() == MOST_USERS
              ? Uni.createFrom().voidItem()
              : addUsers(features, kind, last, users);
        });
  }
}
