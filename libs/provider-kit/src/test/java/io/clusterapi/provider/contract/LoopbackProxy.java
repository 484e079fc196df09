package io.clusterapi.provider.contract;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.http.outbound.ProxyEnvironment;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP proxy on a loopback address. It connects every requested host to the test's server. */
public final class LoopbackProxy implements AutoCloseable {
  private static final String END_OF_HEAD = "\r\n\r\n";

  private final Vertx vertx;
  private final int target;
  private final NetServer server;
  private final List<String> heads = new CopyOnWriteArrayList<>();

  /**
   * @param target port of the test's server on 127.0.0.1
   */
  public LoopbackProxy(Vertx vertx, int target) {
    this.vertx = vertx;
    this.target = target;
    this.server =
        vertx
            .createNetServer()
            .connectHandler(this::accept)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  /** Clients that use this proxy for http and https, with a user and a password. */
  public HttpClients clients() {
    String address = "http://user:password@127.0.0.1:" + server.actualPort();
    return new HttpClients(
        ProxyEnvironment.of(Map.of("HTTPS_PROXY", address, "HTTP_PROXY", address))::proxyFor,
        List.of());
  }

  /** Request line and headers of each connection's first request. */
  public List<String> heads() {
    return heads;
  }

  private void accept(NetSocket client) {
    Buffer read = Buffer.buffer();
    client.handler(part -> {
      read.appendBuffer(part);
      if (read.toString().contains(END_OF_HEAD)) {
        client.pause();
        forward(client, read);
      }
    });
  }

  private void forward(NetSocket client, Buffer read) {
    String head = read.toString().split(END_OF_HEAD, 2)[0];
    heads.add(head);
    vertx
        .createNetClient()
        .connect(target, "127.0.0.1")
        .onFailure(_ -> client.close())
        .onSuccess(cloud -> {
          if (head.startsWith("CONNECT ")) {
            client.write("HTTP/1.1 200 Connection established" + END_OF_HEAD);
          } else {
            cloud.write(read);
          }
          client.pipeTo(cloud);
          cloud.pipeTo(client);
        });
  }

  @Override
  public void close() {
    server.close();
  }
}
