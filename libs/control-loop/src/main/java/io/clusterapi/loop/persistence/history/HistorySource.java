package io.clusterapi.loop.persistence.history;

import io.clusterapi.loop.database.Sessions;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.ResourceEntity;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.seal.SecretSeal;
import io.clusterapi.model.Kind;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/** Stores how far the history is published, and reads the objects that it begins with. */
@ApplicationScoped
public class HistorySource {
  private final Pool pool;
  private final Sessions sessions;
  private final SecretSeal seal;

  HistorySource(Pool pool, Sessions sessions, SecretSeal seal) {
    this.pool = pool;
    this.sessions = sessions;
    this.seal = seal;
  }

  /** The last published revision; empty until the existing objects are published. */
  public Uni<Optional<Long>> position() {
    return pool.query("select history from relay")
        .execute()
        .map(rows -> Optional.ofNullable(rows.iterator().next().getLong(0)));
  }

  public Uni<Void> save(long position) {
    return pool.preparedQuery("update relay set history = greatest(history, $1)")
        .execute(Tuple.of(position))
        .replaceWithVoid();
  }

  /** A page of the clusters' objects that have not changed after a revision, in order of UID. */
  public Uni<List<StoredResource>> listUnchanged(long revision, String afterUid, int limit) {
    return sessions
        .read(() ->
            ResourceEntity.<ResourceEntity>find(
                    // A kind without a dot is of the core group.
                    "cluster <> '' and kind like '%.%' and revision <= ?1 and uid > ?2 and kind in ?3 order by uid",
                    revision, afterUid, Journal.knownKinds())
                .page(0, limit)
                .list())
        .map(rows -> rows.stream().map(this::toResource).toList());
  }

  private StoredResource toResource(ResourceEntity row) {
    Kind kind = Journal.kind(row.kind);
    return new StoredResource(
        kind,
        row.uid,
        row.namespace,
        row.name,
        row.cluster,
        row.revision,
        ObjectShape.fillIn(Journal.read(kind, row.object, seal), row.revision));
  }
}
