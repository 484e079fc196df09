package io.clusterapi.e2e;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The program of a Pod: answers every request on port 8080 of the address it is given. */
public final class Shop {
  private Shop() {}

  public static void main(String[] arguments) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(arguments[0], 8080), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    // As any server behind a Service must, it answers until its endpoint has been removed.
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> LockSupport.parkNanos(Duration.ofSeconds(1).toNanos())));
  }
}
