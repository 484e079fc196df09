package io.clusterapi.simulation.postgres;

import io.clusterapi.simulation.fault.Faults;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stands between the services and the real server. It waits for each answer while the simulation
 * stands still, so the server's speed changes nothing in a run.
 */
public final class DatabaseProxy {
  private static final long LOOK_AT_LOCKS_MILLIS = 200;

  private final Database database;
  private final Faults faults;
  private final Selector selector;
  private final ServerSocketChannel listener;
  private final List<Session> sessions = new ArrayList<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(65_536);

  private DatabaseProxy(Database database, Faults faults, int port) throws IOException {
    this.database = database;
    this.faults = faults;
    this.selector = Selector.open();
    this.listener = ServerSocketChannel.open();
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 200);
    listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
  }

  /** Serves the port until the calling thread's process ends. */
  public static void start(Database database, Faults faults, int port) throws IOException {
    DatabaseProxy proxy = new DatabaseProxy(database, faults, port);
    VirtualProcess process = VirtualProcess.current();
    process.whenEnded(() -> proxy.sessions.forEach(Session::close));
    process.start("database-proxy", proxy::run);
  }

  private void run() {
    try {
      while (selector.isOpen()) {
        selector.select(millisToWait());
        acceptAll();
        for (Session session : List.copyOf(sessions)) {
          serve(session);
        }
        sessions.removeIf(session -> !session.isOpen());
        selector.selectedKeys().clear();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Zero stands for no limit. */
  private long millisToWait() {
    long wait = Long.MAX_VALUE;
    for (Session session : sessions) {
      if (session.hasRequest()) {
        wait = Math.min(wait, TimeUnit.NANOSECONDS.toMillis(session.dueAt() - System.nanoTime()));
      } else if (session.waitsForALock()) {
        wait = Math.min(wait, LOOK_AT_LOCKS_MILLIS);
      }
    }
    return wait == Long.MAX_VALUE ? 0 : Math.max(1, wait);
  }

  private void acceptAll() throws IOException {
    if (!selector.selectedKeys().contains(listener.keyFor(selector))) {
      return;
    }
    for (SocketChannel client = listener.accept(); client != null; client = listener.accept()) {
      SelectionKey key = client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      sessions.add(new Session(database, faults, key));
    }
  }

  private void serve(Session session) {
    try {
      if (selector.selectedKeys().contains(session.key())) {
        session.flush();
        session.read(buffer);
      }
      if (session.isOpen() && session.hasRequest() && session.dueAt() <= System.nanoTime()) {
        session.forward();
      } else if (session.isOpen() && session.waitsForALock()) {
        session.resume();
      }
    } catch (IOException _) {
      session.close();
    }
  }
}
