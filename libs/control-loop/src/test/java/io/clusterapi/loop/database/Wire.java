package io.clusterapi.loop.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP relay to a server. It can fall silent and close nothing, as a lost host does. */
final class Wire implements AutoCloseable {
  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
  private volatile boolean silent;

  /**
   * @param port 0 for any
   */
  Wire(int port, String serverHost, int serverPort) throws IOException {
    listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        sockets.add(client);
        if (!silent) {
          Socket server = new Socket(serverHost, serverPort);
          sockets.add(server);
          start(() -> copy(client, server));
          start(() -> copy(server, client));
        }
      }
    });
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Silences the open connections for ever, and new ones until {@link #answerNewConnections}. */
  void fallSilent() {
    silent = true;
    silenced.addAll(sockets);
  }

  void answerNewConnections() {
    silent = false;
  }

  private void copy(Socket from, Socket to) throws IOException {
    byte[] bytes = new byte[8192];
    for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
      if (!silenced.contains(from)) {
        to.getOutputStream().write(bytes, 0, count);
      }
    }
    if (!silenced.contains(from)) {
      to.close();
    }
  }

  private interface Task {
    void run() throws IOException;
  }

  private static void start(Task task) {
    Thread thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (IOException _) {
            // A closed socket ends its thread.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
