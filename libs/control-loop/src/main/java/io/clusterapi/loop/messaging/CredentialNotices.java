package io.clusterapi.loop.messaging;

import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.schemas.Topics;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Tells {@link CredentialChanges} of changed Secrets and identities. A service's own objects come
 * from its journal. The Secrets of another service come from Kafka, without their contents.
 */
@Singleton
class CredentialNotices {
  private static final String SECRET = "Secret";

  /** Certificates, kubeconfigs and bootstrap data, of which each cluster writes dozens. */
  private static final String GENERATED = "cluster.x-k8s.io/secret";

  private final CredentialChanges changes;
  private final Ownership ownership;
  private final Announcements announcements;

  CredentialNotices(
      CredentialChanges changes,
      Ownership ownership,
      Announcements announcements,
      Commits commits) {
    this.changes = changes;
    this.ownership = ownership;
    this.announcements = announcements;
    commits.onCommit((entries, _) -> committed(entries));
  }

  void received(ReceivedState state) {
    if (!state.topic().equals(Topics.RESOURCE_CHANGED.name())
        || !state.key().kind().equals(SECRET)
        || (state.state() instanceof ResourceChanged secret
            && GENERATED.equals(secret.getType()))) {
      return;
    }
    String source = CredentialChanges.secret(state.key().namespace(), state.key().name());
    changes.changed(source);
    if (ownership.isDivided()) {
      // Only this replica reads the Secret's partition.
      announcements.announceSecret(source);
    }
  }

  /** Takes a change that a replica has announced. */
  void announced(String source) {
    changes.changed(source);
  }

  private void committed(List<JournalEntry> entries) {
    for (JournalEntry entry : entries) {
      if (!entry.isResource()) {
        continue;
      }
      String kind = entry.key().kind();
      boolean onlyStatus =
          entry.change() == JournalEntry.Change.MODIFIED
              && (entry.aspects() & JournalEntry.DESIRED) == 0;
      if (kind.equals(SECRET)) {
        if (!GENERATED.equals(entry.resource().object().path("type").asText())) {
          changes.changed(CredentialChanges.secret(entry.key().namespace(), entry.key().name()));
        }
      } else if (kind.endsWith("Identity") && !onlyStatus) {
        changes.changed(CredentialChanges.identity(entry.key().name()));
      }
    }
  }
}
