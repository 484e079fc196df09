package io.clusterapi.embedded.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * An HTTP and SOCKS5 proxy with a login, on a loopback address. Every tunnel leads to the test's
 * one server, whichever host the client asks for.
 */
public final class TunnelProxy implements AutoCloseable {
  private static final String LOGIN = "plane:hunter2@x";

  private final ServerSocket listener;
  private final CompletableFuture<Void> accepting;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private final List<String> requested = new CopyOnWriteArrayList<>();
  private volatile InetSocketAddress server;

  public TunnelProxy() {
    try {
      listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      // The simulation can schedule only an accept that has a time limit.
      listener.setSoTimeout(Integer.MAX_VALUE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    accepting = CompletableFuture.runAsync(this::accept, threads);
  }

  /** Until this call, the proxy forbids every tunnel. */
  public void leadTo(String host, int port) {
    server = new InetSocketAddress(host, port);
  }

  public String url(String scheme) {
    return scheme + "://127.0.0.1:" + listener.getLocalPort();
  }

  /** The password begins with "hunter2". */
  public String urlWithLogin(String scheme) {
    return url(scheme).replace("//", "//" + LOGIN.replace("@", "%40") + "@");
  }

  /** The {@code HOST:PORT} of each tunnel that a client has asked for. */
  public List<String> requested() {
    return requested;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        clients.add(client);
        threads.execute(() -> serve(client));
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket target = new Socket()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      OutputStream out = client.getOutputStream();
      if (in.readByte() == 5 ? greetSocks(in, out) : greetHttp(in, out)) {
        target.connect(server);
        threads.execute(() -> copy(target, client));
        copy(client, target);
      }
    } catch (IOException _) {
      // The client sees a closed connection.
    }
  }

  private boolean greetHttp(DataInputStream in, OutputStream out) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.readByte());
    }
    requested.add(head.toString().split(" ", 3)[1]);
    boolean known =
        head.indexOf("Basic " + Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8))) > 0;
    int status = !known ? 407 : server == null ? 403 : 200;
    // A careless proxy repeats the login in its answer.
    out.write(
        ("HTTP/1.1 " + status + " " + LOGIN + "\r\nContent-Length: 0\r\n\r\n").getBytes(UTF_8));
    return status == 200;
  }

  private boolean greetSocks(DataInputStream in, OutputStream out) throws IOException {
    in.skipNBytes(in.readUnsignedByte());
    out.write(new byte[] {5, 2});
    in.skipNBytes(1);
    if (!LOGIN.equals(readText(in) + ":" + readText(in))) {
      out.write(new byte[] {1, 1});
      return false;
    }
    out.write(new byte[] {1, 0});
    in.skipNBytes(3);
    String host =
        in.readByte() == 3
            ? readText(in)
            : InetAddress.getByAddress(in.readNBytes(4)).getHostAddress();
    requested.add(host + ":" + in.readUnsignedShort());
    out.write(new byte[] {5, (byte) (server == null ? 2 : 0), 0, 1, 0, 0, 0, 0, 0, 0});
    return server != null;
  }

  private static String readText(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readUnsignedByte()), UTF_8);
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // Either side may end a tunnel.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    // The port takes connections until the waiting thread has left it.
    accepting.join();
    for (Socket client : clients) {
      client.close();
    }
    threads.shutdown();
  }
}
