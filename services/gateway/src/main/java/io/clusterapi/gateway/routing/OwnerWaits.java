package io.clusterapi.gateway.routing;

import io.clusterapi.model.Owner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Holds requests while their owner restarts.
 *
 * <p>A request goes out only after a probe has shown that a process of its owner serves. The
 * request itself cannot find that out: if its connection breaks, nobody knows whether the owner has
 * run it. So no request is ever sent twice, and its body stays unread while it waits.
 *
 * <p>While an owner is absent, one probe at a time asks for all its requests.
 */
public final class OwnerWaits {
  private static final Logger LOG = Logger.getLogger(OwnerWaits.class);

  /**
   * How long an absence counts as a restart. Later requests do not wait, so a client that tries
   * again does not wait again. clusterctl and a host's API server give up after 60 s.
   */
  public static final Duration RESTART = Duration.ofSeconds(45);

  /** After this time without a request, the probes end, and the next absence is a new one. */
  private static final Duration MEMORY = Duration.ofMinutes(2);

  static final Duration FIRST_PROBE_LIMIT = Duration.ofSeconds(2);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(5);
  private static final long PAUSE_MILLIS = 200;
  private static final long LATER_PAUSE_MILLIS = 2_000;

  /** Room for 1,000 requests without a body. */
  private static final long ROOM_BYTES = 32_000 << 10;

  /** What a connection and the headers take. */
  private static final long REQUEST_BYTES = 32 << 10;

  /** Asks a service whether it serves. */
  @FunctionalInterface
  interface Probe {
    /** Fails unless a process of the owner, at any of its addresses, answers within the limit. */
    Future<Void> ask(Owner owner, Duration limit);
  }

  /**
   * A request that may wait.
   *
   * @param user the name under which it takes its share of the room
   * @param bytes the part of its body that the gateway holds meanwhile
   * @param limit the longest wait that its client wants
   * @param gone completes when its client has left
   */
  public record Caller(String user, long bytes, Duration limit, Future<Void> gone) {}

  private static final class Absence {
    final long since;
    long lastRequest;

    Absence(long since) {
      this.since = since;
    }
  }

  private static final class Waiter {
    final Owner owner;
    final Context context;
    final Promise<Void> outcome = Promise.promise();

    Waiter(Owner owner, Context context) {
      this.owner = owner;
      this.context = context;
    }

    void release() {
      context.runOnContext(_ -> outcome.tryComplete());
    }

    void refuse() {
      context.runOnContext(_ -> outcome.tryFail(Outages.unreachable(owner)));
    }
  }

  private final Vertx vertx;
  private final Probe probe;
  private final LongSupplier nanos;
  private final Map<Owner, Absence> absences = new HashMap<>();
  private final WaitingRoom<Waiter> room = new WaitingRoom<>(ROOM_BYTES);

  OwnerWaits(Vertx vertx, Probe probe, LongSupplier nanos) {
    this.vertx = vertx;
    this.probe = probe;
    this.nanos = nanos;
  }

  /**
   * Completes when the request may be sent: its owner serves, or has been absent for too long.
   *
   * @return fails with 503 if the request has waited in vain, finds no room, or its client has left
   */
  public Future<Void> await(Owner owner, Caller caller) {
    Waiter waiter = new Waiter(owner, vertx.getOrCreateContext());
    if (!enterIfAbsent(waiter, caller)) {
      probe
          .ask(owner, FIRST_PROBE_LIMIT)
          .onSuccess(_ -> waiter.outcome.tryComplete())
          .onFailure(_ -> noteAbsenceAndEnter(waiter, caller));
    }
    caller.gone().onComplete(_ -> giveUp(waiter));
    return waiter.outcome.future();
  }

  /** The number of requests that wait. */
  public synchronized int waiting() {
    return room.size();
  }

  private synchronized void noteAbsenceAndEnter(Waiter waiter, Caller caller) {
    Owner owner = waiter.owner;
    if (absences.putIfAbsent(owner, new Absence(nanos.getAsLong())) == null) {
      LOG.infof(
          "%s does not answer; requests for this service wait until it answers again",
          owner.service());
      vertx.setTimer(PAUSE_MILLIS, _ -> probeAgain(owner));
    }
    enterIfAbsent(waiter, caller);
  }

  private synchronized boolean enterIfAbsent(Waiter waiter, Caller caller) {
    Absence absence = absences.get(waiter.owner);
    if (absence == null) {
      return false;
    }
    absence.lastRequest = nanos.getAsLong();
    Duration left = timeLeft(absence);
    if (left.isNegative()) {
      // The request finds out for itself, and gets the answer of a long outage.
      waiter.release();
    } else if (!caller.gone().isComplete()) {
      long millis = Math.min(left.toMillis(), caller.limit().toMillis());
      long timer = vertx.setTimer(Math.max(1, millis), _ -> giveUp(waiter));
      waiter.outcome.future().onComplete(_ -> vertx.cancelTimer(timer));
      room.enter(waiter, caller.user(), REQUEST_BYTES + caller.bytes()).forEach(Waiter::refuse);
    }
    return true;
  }

  private void giveUp(Waiter waiter) {
    if (!waiter.outcome.future().isComplete()) {
      synchronized (this) {
        room.leave(waiter);
      }
      waiter.refuse();
    }
  }

  private void probeAgain(Owner owner) {
    probe
        .ask(owner, PROBE_LIMIT)
        .onSuccess(_ -> endAbsence(owner))
        .onFailure(_ -> probeLater(owner));
  }

  private synchronized void endAbsence(Owner owner) {
    absences.remove(owner);
    List<Waiter> waited = room.leaveAll(waiter -> waiter.owner.equals(owner));
    LOG.infof("%s answers again; %d requests have waited for it", owner.service(), waited.size());
    waited.forEach(Waiter::release);
  }

  private synchronized void probeLater(Owner owner) {
    Absence absence = absences.get(owner);
    if (nanos.getAsLong() - absence.lastRequest > MEMORY.toNanos()) {
      absences.remove(owner);
    } else {
      vertx.setTimer(
          timeLeft(absence).isNegative() ? LATER_PAUSE_MILLIS : PAUSE_MILLIS,
          _ -> probeAgain(owner));
    }
  }

  private Duration timeLeft(Absence absence) {
    return RESTART.minusNanos(nanos.getAsLong() - absence.since);
  }
}
