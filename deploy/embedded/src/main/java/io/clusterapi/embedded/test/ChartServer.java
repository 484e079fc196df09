package io.clusterapi.embedded.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Serves the chart "demo" on loopback: as a repository, and with TLS also as a registry with a
 * login.
 */
public final class ChartServer implements AutoCloseable {
  /** User and password in Base64. */
  public static final String LOGIN = "dXNlcjpwYXNz";

  private final HttpServer server;
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, String> redirects = new ConcurrentHashMap<>();
  private final List<String> versions = new ArrayList<>();
  private final List<String> logins = new CopyOnWriteArrayList<>();

  public ChartServer(Optional<SSLContext> tls) throws IOException {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 0);
    server = tls.isEmpty() ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
    tls.ifPresent(
        context -> ((HttpsServer) server).setHttpsConfigurator(new HttpsConfigurator(context)));
    server.createContext("/", this::answer);
    server.start();
  }

  public String url(String scheme) {
    return scheme + "://127.0.0.1:" + server.getAddress().getPort();
  }

  /** The header Authorization of each request; "null" for none. */
  public List<String> logins() {
    return logins;
  }

  public void put(String path, String content) {
    files.put(path, content.getBytes(UTF_8));
  }

  public void redirect(String path, String to) {
    redirects.put(path, to);
  }

  /** Returns the path of the chart's blob in the registry. */
  public String publish(String version, String template)
      throws IOException, GeneralSecurityException {
    return publish("demo", version, template);
  }

  /**
   * @param name the name in its Chart.yaml
   */
  public String publish(String name, String version, String template)
      throws IOException, GeneralSecurityException {
    byte[] archive =
        pack(
            Map.of(
                "demo/Chart.yaml",
                ("apiVersion: v2\nname: " + name + "\nversion: " + version).getBytes(UTF_8),
                "demo/templates/all.yaml",
                template.getBytes(UTF_8)));
    String digest =
        "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    versions.add(version);
    files.put("/demo-" + version + ".tgz", archive);
    files.put("/v2/demo/blobs/" + digest, archive);
    put(
        "/v2/demo/manifests/" + version,
        "{\"layers\":[{\"mediaType\":\"application/vnd.cncf.helm.chart.content.v1.tar+gzip\",\"digest\":\""
            + digest
            + "\"}]}");
    put("/v2/demo/tags/list", "{\"tags\":[\"" + String.join("\",\"", versions) + "\"]}");
    put("/token", "{\"token\":\"granted\"}");
    put(
        "/index.yaml",
        "entries:\n  other: [{version: 9.0.0}]\n  demo: "
            + versions.stream()
                .map(
                    "{urls: [demo-%1$s.tgz], version: %1$s, dependencies: [{version: 8.0.0}]}"
                        ::formatted)
                .toList());
    return "/v2/demo/blobs/" + digest;
  }

  public static byte[] pack(Map<String, byte[]> contents) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(packed))) {
      for (Map.Entry<String, byte[]> file : contents.entrySet()) {
        TarArchiveEntry entry = new TarArchiveEntry(file.getKey());
        entry.setSize(file.getValue().length);
        tar.putArchiveEntry(entry);
        tar.write(file.getValue());
        tar.closeArchiveEntry();
      }
    }
    return packed.toByteArray();
  }

  private void answer(HttpExchange call) throws IOException {
    String path = call.getRequestURI().getPath();
    String login = String.valueOf(call.getRequestHeaders().getFirst("Authorization"));
    logins.add(login);
    try (call) {
      if (path.equals("/token")
          ? !login.equals("Basic " + LOGIN)
          : (path.startsWith("/v2/") && !login.equals("Bearer granted"))) {
        call.getResponseHeaders()
            .add(
                "WWW-Authenticate",
                "Bearer realm=\"" + url("https") + "/token\",scope=\"repository:demo:pull\"");
        call.sendResponseHeaders(401, -1);
      } else if (redirects.containsKey(path)) {
        call.getResponseHeaders().add("Location", redirects.get(path));
        call.sendResponseHeaders(307, -1);
      } else {
        call.sendResponseHeaders(files.containsKey(path) ? 200 : 404, 0);
        call.getResponseBody().write(files.getOrDefault(path, new byte[0]));
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
