package io.clusterapi.loop.credential;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The changes of Secrets and identities that this process has heard of. A reader takes the {@link
 * #revision} before it reads, so that it misses no change during its read.
 */
@Singleton
public class CredentialChanges {
  private static final String SECRET = "Secret ";

  /** Secrets share these places, which bounds the memory. A collision costs one needless read. */
  private final long[] secrets = new long[8192];

  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private long revision;
  private long identities;

  /** The source that stands for a Secret. */
  public static String secret(String namespace, String name) {
    return SECRET + namespace + "/" + name;
  }

  /** The source that stands for an identity. */
  public static String identity(String name) {
    return "Identity " + name;
  }

  /** Whether a change concerns a source. An identity may name any Secret, or another identity. */
  public static boolean concerns(String changed, String source) {
    return changed.equals(source) || !changed.startsWith(SECRET);
  }

  /** Says that a Secret or an identity was created, changed or deleted. */
  public void changed(String source) {
    synchronized (this) {
      revision++;
      if (source.startsWith(SECRET)) {
        secrets[place(source)] = revision;
      } else {
        identities = revision;
      }
    }
    listeners.forEach(listener -> listener.accept(source));
  }

  /** The listener gets each changed source, and must not block. */
  public void listen(Consumer<String> listener) {
    listeners.add(listener);
  }

  public synchronized long revision() {
    return revision;
  }

  /** Whether what was read from a source at that revision may be out of date. */
  public synchronized boolean isOutdated(String source, long readAt) {
    return identities > readAt || isEdited(source, readAt);
  }

  synchronized boolean isEdited(String source, long since) {
    return secrets[place(source)] > since;
  }

  private int place(String source) {
    return Math.floorMod(source.hashCode(), secrets.length);
  }
}
