package io.clusterapi.loop.contact;

import io.clusterapi.failure.Contact;
import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.loop.leadership.Announcements;
import io.clusterapi.loop.leadership.Locks;
import io.clusterapi.loop.leadership.Ownership;
import io.quarkus.arc.All;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Makes a process give up its work when it lacks a peer that another process of its service
 * reaches. It still reaches PostgreSQL, so it would keep its locks for ever. A leader ends, and an
 * active replica leaves its consumer group until it reaches the peer again. While the peer is away
 * for all, nobody gives anything up.
 */
@Singleton
public class Isolation implements HealthIndicator {
  private static final Logger LOG = Logger.getLogger(Isolation.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final Locks locks;
  private final Ownership ownership;
  private final Announcements announcements;
  private final LostPeers peers;
  private final boolean candidate;
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile boolean stopped;

  Isolation(
      @All List<Contact> contacts,
      Locks locks,
      Ownership ownership,
      Announcements announcements,
      @ConfigProperty(name = "capi.leadership.candidate", defaultValue = "true")
          boolean candidate) {
    this.locks = locks;
    this.ownership = ownership;
    this.announcements = announcements;
    this.candidate = candidate;
    this.peers = new LostPeers(contacts, this::tell);
  }

  /** Called when a client of Kafka connects. Only the first call counts. */
  public void start() {
    if (candidate && started.compareAndSet(false, true)) {
      Thread thread = new Thread(this::run, "capi-isolation");
      thread.setDaemon(true);
      thread.setContextClassLoader(Isolation.class.getClassLoader());
      thread.start();
    }
  }

  void stop(@Observes ShutdownEvent event) {
    stopped = true;
  }

  /** Whether the other replicas should have the partitions of this one. */
  public boolean standsAside() {
    return peers.isCutOff();
  }

  @Override
  public Optional<Trouble> trouble() {
    return peers.trouble();
  }

  private void run() {
    LockSupport.parkNanos(PAUSE.toNanos());
    while (!stopped) {
      try {
        step();
      } catch (RuntimeException e) {
        LOG.error("this process could not check its connections to other services; retrying", e);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void step() {
    // Nobody needs the answer of a leader that owns all: the others have no work to give up.
    if (!locks.isInOffice() || ownership.isDivided()) {
      announcements.listenToReplicas(peers::hear);
    }
    boolean stoodAside = standsAside();
    peers.round().filter(_ -> !stopped).ifPresent(peer -> giveUp(peer, stoodAside));
  }

  private void giveUp(String peer, boolean stoodAside) {
    String reason =
        "this process cannot reach %s, but another process of the same service can".formatted(peer);
    if (locks.isInOffice()) {
      var unused = ownership.superseded(reason);
    } else if (!stoodAside) {
      LOG.warnf("%s; the other processes of this service will reconcile the clusters", reason);
    }
  }

  /** A leader that owns all needs no connection to listen on until it has a question. */
  private void tell(String message) {
    announcements.listenToReplicas(peers::hear);
    announcements.tellReplicas(message);
  }
}
