package io.clusterapi.gateway.page;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Serves {@code page/index.html} at {@code /} to browsers, and all other files at {@code /page/}.
 * If the build includes the manual's site in {@code page/manual}, it is served at {@code /manual/}.
 */
public final class PageFiles {
  /**
   * Allows the page's own files and API, and no markup from strings but that of Lit's templates.
   */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " font-src 'self'; connect-src 'self'; form-action 'none'; base-uri 'none';"
          + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html";

  private static final String PREFIX = "/page/";
  private static final String MANUAL = "manual/";
  private static final String BUILD_MODULE = "model/build.js";
  private static final String NO_MANUAL =
      "This build of the gateway does not include the manual. Read docs/README.md in the package"
          + " or the checkout. To include the manual, run deploy/manual/build before you build.\n";
  private static final int MAX_NAME = 200;

  /** No segment begins with a dot, so no name leaves the folder. */
  private static final Pattern NAME = Pattern.compile("[\\w-][\\w.-]*(/[\\w-][\\w.-]*)*");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "mjs", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "json", "application/json",
          "txt", "text/plain; charset=utf-8",
          "png", "image/png",
          "ico", "image/x-icon",
          "woff2", "font/woff2");

  private final Vertx vertx;
  private final Optional<Path> folder;
  private final boolean hasManual;
  private final Map<String, PageFile> cached = new ConcurrentHashMap<>();

  /**
   * @param folder its files take the place of those in the jar, and are read for each request
   * @throws IllegalStateException if the folder does not exist
   */
  public PageFiles(Vertx vertx, Optional<Path> folder) {
    this(vertx, folder, PageFiles.class.getResource(PREFIX + MANUAL + "index.html") != null);
  }

  PageFiles(Vertx vertx, Optional<Path> folder, boolean jarHasManual) {
    if (folder.isPresent() && !Files.isDirectory(folder.get())) {
      throw new IllegalStateException(
          "capi.page.folder: expected a directory with the web UI's files, found no directory "
              + folder.get());
    }
    this.vertx = vertx;
    this.folder = folder;
    this.hasManual = jarHasManual || findOverride(MANUAL + "index.html").isPresent();
  }

  public void mount(Router router) {
    router.route("/").method(HttpMethod.GET).method(HttpMethod.HEAD).handler(this::serveIndex);
    router
        .route(PREFIX + "*")
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(context -> serve(context, context.normalizedPath().replaceFirst("^/page/?", "")));
    router
        .route("/" + MANUAL + "*")
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(this::serveManual);
  }

  private void serveManual(RoutingContext context) {
    String name = context.normalizedPath().substring(1);
    if (!hasManual) {
      context
          .response()
          .setStatusCode(404)
          .putHeader("Content-Type", TYPES.get("txt"))
          .end(NO_MANUAL);
    } else if (name.startsWith(MANUAL)) {
      serve(context, name.endsWith("/") ? name + "index.html" : name);
    } else {
      // The site's links are relative, so its address needs the final slash.
      context.redirect("/" + MANUAL);
    }
  }

  /** Clients of the API do not ask for HTML. For them, nothing is at {@code /}. */
  private void serveIndex(RoutingContext context) {
    if (hasInHeader(context.request(), "Accept", "text/html")) {
      serve(context, "index.html");
    } else {
      context.next();
    }
  }

  private void serve(RoutingContext context, String name) {
    String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    if (type == null || name.length() > MAX_NAME || !NAME.matcher(name).matches()) {
      context.next();
      return;
    }
    PageFile known = cached.get(name);
    Future<Optional<PageFile>> file =
        known != null
            ? Future.succeededFuture(Optional.of(known))
            : vertx.executeBlocking(() -> load(name, type), false);
    file.onFailure(context::fail)
        .onSuccess(
            found -> found.ifPresentOrElse(there -> send(context.request(), there), context::next));
  }

  private Optional<PageFile> load(String name, String type) throws IOException {
    if (name.equals(ReasonsModule.NAME)) {
      return Optional.of(
          cached.computeIfAbsent(name, _ -> PageFile.of(type, ReasonsModule.render())));
    }
    if (name.equals(ProvidersModule.NAME)) {
      return Optional.of(
          cached.computeIfAbsent(name, _ -> PageFile.of(type, ProvidersModule.render())));
    }
    if (name.equals(BUILD_MODULE) && hasManual) {
      byte[] module = "export const HAS_MANUAL = true;\n".getBytes(StandardCharsets.UTF_8);
      return Optional.of(cached.computeIfAbsent(name, _ -> PageFile.of(type, module)));
    }
    Optional<Path> override = findOverride(name);
    if (override.isPresent()) {
      return Optional.of(PageFile.of(type, Files.readAllBytes(override.get())));
    }
    try (InputStream in = PageFiles.class.getResourceAsStream(PREFIX + name)) {
      if (in == null) {
        return Optional.empty();
      }
      PageFile file = PageFile.of(type, in.readAllBytes());
      if (folder.isEmpty()) {
        cached.put(name, file);
      }
      return Optional.of(file);
    }
  }

  private Optional<Path> findOverride(String name) {
    return folder.map(root -> root.resolve(name)).filter(Files::isRegularFile);
  }

  private static void send(HttpServerRequest request, PageFile file) {
    HttpServerResponse response =
        request
            .response()
            .putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
            .putHeader("X-Content-Type-Options", "nosniff")
            .putHeader("Referrer-Policy", "no-referrer")
            .putHeader("Cross-Origin-Opener-Policy", "same-origin")
            .putHeader("Cross-Origin-Resource-Policy", "same-origin")
            .putHeader("Cache-Control", "no-cache")
            .putHeader("Vary", "Accept, Accept-Encoding")
            .putHeader("ETag", file.tag());
    if (hasInHeader(request, "If-None-Match", file.tag())) {
      response.setStatusCode(304).end();
      return;
    }
    response.putHeader("Content-Type", file.type());
    if (hasInHeader(request, "Accept-Encoding", "gzip")) {
      response.putHeader("Content-Encoding", "gzip").end(Buffer.buffer(file.gzipped()));
    } else {
      response.end(Buffer.buffer(file.plain()));
    }
  }

  private static boolean hasInHeader(HttpServerRequest request, String header, String text) {
    return request.headers().getAll(header).stream().anyMatch(value -> value.contains(text));
  }
}
