package io.clusterapi.vsphere.cloud.client;

import io.clusterapi.loop.fairness.SharedAnswer;
import io.smallrye.mutiny.Uni;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A session that all calls share. The first caller logs in while the others wait. A changed
 * password ends it.
 */
final class Session {
  private final Supplier<Uni<String>> login;
  private final Supplier<Uni<String>> password;
  private final Function<String, Uni<Void>> logout;
  private final String lost;
  private Attempt current;

  /**
   * @param password returns the digest of the credentials that count now
   * @param login logs in and returns the session's key
   * @param lost name of the fault that reports an invalid session
   */
  Session(
      Supplier<Uni<String>> password,
      Supplier<Uni<String>> login,
      Function<String, Uni<Void>> logout,
      String lost) {
    this.password = password;
    this.logout = logout;
    this.login = login;
    this.lost = lost;
  }

  private final class Attempt {
    final Uni<String> key =
        login.get().onFailure().invoke(() -> forget(this)).plug(SharedAnswer::of);
    final String digest;

    Attempt(String digest) {
      this.digest = digest;
    }
  }

  /**
   * Makes a call with the session. If the session is lost, logs in again and repeats the call once.
   */
  <R> Uni<R> with(Function<String, Uni<R>> call) {
    return password
        .get()
        .flatMap(digest -> {
          Attempt used = current(digest);
          return used.key
              .flatMap(key -> call.apply(key))
              .onFailure(this::isLost)
              .recoverWithUni(() -> {
                forget(used);
                return password
                    .get()
                    .flatMap(now -> current(now).key)
                    .flatMap(key -> call.apply(key));
              });
        });
  }

  private boolean isLost(Throwable failure) {
    return failure instanceof VimFault fault && fault.name().equals(lost);
  }

  private Attempt current(String digest) {
    Attempt outdated;
    Attempt next;
    synchronized (this) {
      if (current != null && current.digest.equals(digest)) {
        return current;
      }
      outdated = current;
      next = new Attempt(digest);
      current = next;
    }
    end(outdated).subscribe().with(_ -> {});
    return next;
  }

  /** Drops a session or a failed login, so the next caller logs in again. */
  private synchronized void forget(Attempt used) {
    if (current == used) {
      current = null;
    }
  }

  /** Ends the session if there is one. */
  Uni<Void> end() {
    Attempt last;
    synchronized (this) {
      last = current;
      current = null;
    }
    return end(last);
  }

  private Uni<Void> end(Attempt last) {
    return last == null
        ? Uni.createFrom().voidItem()
        : last.key.flatMap(key -> logout.apply(key)).onFailure().recoverWithNull();
  }
}
