package io.clusterapi.loop.leadership;

import io.clusterapi.loop.database.Database;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jboss.logging.Logger;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Wakes the other replicas of a service by PostgreSQL's notifications. One may get lost: each
 * replica also reads the {@link SharedStatus} every two seconds.
 *
 * <p>A notification follows its commit in a statement of its own. Within the commit, it would hold
 * a lock of the whole server while the log is flushed.
 */
@Singleton
public class Announcements {
  private static final Logger LOG = Logger.getLogger(Announcements.class);
  private static final Duration QUIET = Duration.ofSeconds(5);
  private static final Duration CONNECT_AGAIN = Duration.ofMillis(500);

  private final Database database;
  private final Pool pool;
  private final String channel;

  /** Changes of Secrets, apart from the revisions on the other channel. */
  private final String secretChannel;

  /** The processes ask each other here which peers they reach. */
  private final String contactChannel;

  /** By channel. */
  private final Map<String, Consumer<String>> listeners = new ConcurrentHashMap<>();

  private final AtomicBoolean listening = new AtomicBoolean();
  private long announced;
  private boolean sending;
  private volatile boolean stopped;

  public Announcements(Database database, Pool pool) {
    this.database = database;
    this.pool = pool;
    // A channel's name has at most 63 characters, as a schema's has.
    this.channel =
        "capi " + UUID.nameUUIDFromBytes(database.schema().getBytes(StandardCharsets.UTF_8));
    this.secretChannel = channel + " secrets";
    this.contactChannel = channel + " contacts";
  }

  /** Says that the journal has reached a revision. Calls during a statement share the next one. */
  public void announce(long revision) {
    synchronized (this) {
      if (revision <= announced) {
        return;
      }
      announced = revision;
      if (sending) {
        return;
      }
      sending = true;
    }
    send(revision);
  }

  /** Says that the round has changed. */
  public void announceRound() {
    publish(channel, "", () -> {});
  }

  /** Says that a Secret has changed. */
  public void announceSecret(String source) {
    publish(secretChannel, source, () -> {});
  }

  /** Sends a text to the processes that {@link #listenToReplicas}. */
  public void tellReplicas(String text) {
    publish(contactChannel, text, () -> {});
  }

  /** Passes on what the processes tell each other. It replaces an earlier such listener. */
  public void listenToReplicas(Consumer<String> texts) {
    listeners.put(contactChannel, texts);
    startListening();
  }

  /** Passes on the announcements of all replicas until {@link #stop}. No listener may block. */
  public void listen(LongConsumer revisions, Runnable rounds, Consumer<String> secrets) {
    listeners.put(secretChannel, secrets);
    listeners.put(
        channel,
        text -> {
          if (text.isEmpty()) {
            rounds.run();
          } else {
            revisions.accept(Long.parseLong(text));
          }
        });
    startListening();
  }

  private void startListening() {
    if (listening.compareAndSet(false, true)) {
      Thread thread = new Thread(this::run, "capi-announcements");
      thread.setDaemon(true);
      thread.start();
    }
  }

  public void stop() {
    stopped = true;
  }

  private void send(long revision) {
    publish(
        channel,
        Long.toString(revision),
        () -> {
          long next;
          synchronized (this) {
            next = announced;
            sending = next > revision;
          }
          if (next > revision) {
            send(next);
          }
        });
  }

  private void publish(String on, String text, Runnable then) {
    pool.preparedQuery("select pg_notify($1, $2)")
        .execute(Tuple.of(on, text))
        .subscribe()
        .with(_ -> then.run(), _ -> then.run());
  }

  private void run() {
    while (!stopped) {
      try (Connection connection = database.jdbc().getConnection();
          Statement statement = connection.createStatement()) {
        for (String name : List.of(channel, secretChannel, contactChannel)) {
          statement.execute("listen \"" + name + "\"");
        }
        while (!stopped) {
          PGNotification[] heard =
              connection.unwrap(PGConnection.class).getNotifications((int) QUIET.toMillis());
          if (heard == null || heard.length == 0) {
            // A lost host closes no connection.
            statement.execute(Database.REQUIRE_PRIMARY);
          } else if (!stopped) {
            pass(heard);
          }
        }
      } catch (SQLException | NumberFormatException e) {
        LOG.debugf("no announcements for now: %s", e.getMessage());
        LockSupport.parkNanos(CONNECT_AGAIN.toNanos());
      }
    }
  }

  private void pass(PGNotification[] heard) {
    for (PGNotification notification : heard) {
      listeners.getOrDefault(notification.getName(), _ -> {}).accept(notification.getParameter());
    }
  }
}
