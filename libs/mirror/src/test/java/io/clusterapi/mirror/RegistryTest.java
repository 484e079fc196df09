package io.clusterapi.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryTest {
  @Test
  void sendsThePasswordOfTheMomentAndAsksOnceForEachSchema(@TempDir Path folder) throws Exception {
    List<String> paths = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String right =
        "Basic " + Base64.getEncoder().encodeToString("me:new".getBytes(StandardCharsets.UTF_8));
    server.createContext(
        "/",
        call -> {
          paths.add(call.getRequestURI().getPath());
          boolean known = right.equals(call.getRequestHeaders().getFirst("Authorization"));
          byte[] body =
              (known ? "{\"id\":7}" : "{\"message\":\"Unauthorized\"}")
                  .getBytes(StandardCharsets.UTF_8);
          call.sendResponseHeaders(known ? 200 : 401, body.length);
          call.getResponseBody().write(body);
          call.close();
        });
    server.start();
    try {
      Path password = Files.writeString(folder.resolve("password"), "old\n");
      String address = "http://127.0.0.1:" + server.getAddress().getPort();
      Registry registry =
          new Registry(
              new MirrorSettings(
                  address, Optional.of("me"), Optional.of(password), Optional.empty(), List.of()));
      Schema schema = Schema.create(Schema.Type.STRING);

      assertThatThrownBy(() -> registry.register("t", schema))
          .hasMessageEndingWith("answered 401 for the subject t-value: Unauthorized");
      Files.writeString(password, "new\n");
      assertThat(registry.register("t", schema)).isEqualTo(7);
      assertThat(registry.register("t", schema)).isEqualTo(7);
      assertThat(paths).hasSize(2).containsOnly("/subjects/t-value/versions");
    } finally {
      server.stop(0);
    }
  }
}
