package io.clusterapi.provider.contract;

import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.credential.LoginLog;
import io.clusterapi.loop.credential.Logins;
import io.clusterapi.loop.testing.LoginsInMemory;
import io.clusterapi.provider.secret.KeptCredentials;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** What a provider's process knows of credentials, with the log of logins in memory. */
public final class PretendCredentials {
  private final CredentialChanges changes = new CredentialChanges();
  private volatile Clock time = Clock.systemUTC();
  private volatile LoginLog log = new LoginsInMemory();
  private volatile KeptCredentials kept;

  public PretendCredentials() {
    restart();
  }

  /** Forgets all but the log, as a new process does. */
  public KeptCredentials restart() {
    Clock clock = ((InstantSource) () -> time.instant()).withZone(ZoneOffset.UTC);
    kept = new KeptCredentials(new Logins(log, changes, clock), changes, clock);
    return kept;
  }

  public KeptCredentials kept() {
    return kept;
  }

  /** Makes the provider read all credentials again, as a changed identity does. */
  public void changed() {
    changed(CredentialChanges.identity("any"));
  }

  void changed(String source) {
    changes.changed(source);
  }

  /** Begins a run, which has a time of its own. */
  void begin(Clock clock) {
    time = clock;
    log = new LoginsInMemory();
    changed();
  }
}
