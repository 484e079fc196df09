package io.clusterapi.simulator.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Admits the local connections of certain users, like PostgreSQL's peer authentication. The
 * simulated clouds accept any credentials, and their clients cannot send others. Needs Linux.
 */
public final class PeerUsers implements Predicate<HttpConnection> {
  private static final Path PROCESS = Path.of("/proc/self");

  /** A closed socket is listed as root's, so only this state counts. */
  private static final String ESTABLISHED = "01";

  /** The kernel may skip a line while other sockets come and go. */
  private static final int READS = 3;

  private final Set<String> userIds;
  private final Map<HttpConnection, Boolean> decisions =
      Collections.synchronizedMap(new WeakHashMap<>());

  PeerUsers(Set<String> userIds) {
    this.userIds = userIds;
  }

  /** Admits root and the user of this process. */
  public static PeerUsers ownerAndRoot() {
    try (Stream<String> status = Files.lines(PROCESS.resolve("status"))) {
      Stream<String> own =
          status.filter(line -> line.startsWith("Uid:")).map(line -> line.split("\\s+")[1]);
      return new PeerUsers(Stream.concat(own, Stream.of("0")).collect(Collectors.toSet()));
    } catch (IOException e) {
      throw new IllegalStateException(
          "capi.simulator.owner-only needs the /proc of Linux. Set it to false.", e);
    }
  }

  @Override
  public boolean test(HttpConnection connection) {
    return decisions.computeIfAbsent(
        connection, open -> admits(open.remoteAddress(), open.localAddress()));
  }

  boolean admits(SocketAddress client, SocketAddress server) {
    try {
      for (int read = 0; read < READS; read++) {
        for (boolean ipv6 : List.of(true, false)) {
          Optional<String> user = findUser(client, server, ipv6);
          if (user.isPresent()) {
            return userIds.contains(user.get());
          }
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the table of sockets", e);
    }
  }

  private static Optional<String> findUser(SocketAddress client, SocketAddress server, boolean ipv6)
      throws IOException {
    Path table = PROCESS.resolve(ipv6 ? "net/tcp6" : "net/tcp");
    if (!Files.exists(table)) {
      return Optional.empty();
    }
    String socket = " %s %s %s ".formatted(encode(client, ipv6), encode(server, ipv6), ESTABLISHED);
    try (Stream<String> lines = Files.lines(table)) {
      return lines
          .filter(line -> line.contains(socket))
          .map(line -> line.strip().split("\\s+")[7])
          .findFirst();
    }
  }

  /** The tables have addresses as words in the processor's byte order. */
  private static String encode(SocketAddress address, boolean ipv6) throws IOException {
    byte[] bytes = InetAddress.getByName(address.hostAddress()).getAddress();
    if (ipv6 && bytes.length == 4) {
      bytes = ByteBuffer.allocate(16).putLong(0).putInt(0xffff).put(bytes).array();
    }
    ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    StringBuilder text = new StringBuilder();
    while (words.hasRemaining()) {
      text.append("%08X".formatted(words.getInt()));
    }
    return "%s:%04X".formatted(text, address.port());
  }
}
