package io.clusterapi.controlplane.backup;

import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ResourcePage;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Feeds {@link UnsavedKeys} from this service's store. */
final class StoredKeys implements BackupJob.Keys {
  private static final int PAGE = 200;
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

  private final ResourceStore store;
  private final Commits commits;
  private boolean listens;

  StoredKeys(ResourceStore store, Commits commits) {
    this.store = store;
    this.commits = commits;
  }

  @Override
  public long revision() {
    return store.observedRevision();
  }

  /** Listens first, so that no commit falls between the list and the listener. */
  @Override
  public void follow(UnsavedKeys keys) {
    if (!listens) {
      listens = true;
      commits.onCommit((entries, _) -> entries.forEach(entry -> pass(entry, keys)));
    }
    for (Kind kind : List.of(Kinds.of(Secret.class), Kinds.of(KubeadmControlPlane.class))) {
      Optional<ResourceQuery.Position> after = Optional.empty();
      do {
        ResourcePage page =
            store
                .list(new ResourceQuery(kind, Optional.empty(), PAGE, after))
                .await()
                .atMost(READ_TIMEOUT);
        page.items().forEach(keys::see);
        after = page.next();
      } while (after.isPresent());
    }
  }

  private static void pass(JournalEntry entry, UnsavedKeys keys) {
    if (!entry.isResource()) {
      return;
    }
    if (entry.change() == JournalEntry.Change.DELETED) {
      keys.forget(entry.resource());
    } else {
      keys.see(entry.resource());
    }
  }
}
