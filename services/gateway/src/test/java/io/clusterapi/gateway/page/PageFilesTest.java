package io.clusterapi.gateway.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.http.WholeAnswer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageFilesTest {
  @TempDir static Path folder;
  private static Vertx vertx;
  private static HttpClient client;
  private static Path page;
  private static int port;

  @BeforeAll
  static void start() throws IOException {
    page = Files.createDirectory(folder.resolve("page"));
    Files.writeString(page.resolve("index.html"), "<title>page</title>");
    Files.writeString(folder.resolve("outside.json"), "{}");
    Files.writeString(
        Files.createDirectory(page.resolve("manual")).resolve("index.html"), "Contents");
    vertx = Vertx.vertx();
    client = vertx.createHttpClient();
    port = serve(new PageFiles(vertx, Optional.of(page)));
  }

  private static int serve(PageFiles files) {
    Router router = Router.router(vertx);
    files.mount(router);
    return join(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
        .actualPort();
  }

  @AfterAll
  static void stop() {
    join(vertx.close());
  }

  @Test
  void browsersGetThePageWithItsPolicyAndApiClientsGetNothing() {
    WholeAnswer index = get("/", "Accept", "text/html,*/*;q=0.8");

    assertThat(index.body()).hasToString("<title>page</title>");
    assertThat(index.response().getHeader("Content-Security-Policy"))
        .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for")
        .doesNotContain("unsafe");
    assertThat(index.response().getHeader("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(index.response().getHeader("Referrer-Policy")).isEqualTo("no-referrer");
    assertThat(get("/", "Accept", "application/json, */*").code()).isEqualTo(404);
  }

  @Test
  void aFileOfTheJarIsCompressedAndSentAgainOnlyAfterAChange() throws IOException {
    WholeAnswer packed = get("/page/packaged.js", "Accept-Encoding", "gzip, br");
    String tag = packed.response().getHeader("ETag");

    assertThat(packed.response().getHeader("Content-Type")).startsWith("text/javascript");
    assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body().getBytes())))
        .hasContent("export const from = \"jar\";");
    assertThat(get("/page/packaged.js", "If-None-Match", tag).code()).isEqualTo(304);
    Files.writeString(page.resolve("packaged.js"), "edited");
    assertThat(get("/page/packaged.js", "If-None-Match", tag).body()).hasToString("edited");
  }

  @Test
  void thePageGetsTheFaultsOfTheCatalogue() {
    assertThat(get("/page/model/reasons.js", "Accept", "*/*").body().toString())
        .contains(
            "[\"ImageMissing\",true]", "[\"ProbeFailed\",false]", "FAULT_SUFFIX = \"Failed\"");
  }

  @Test
  void thePageGetsTheProvidersServicesAndParts() {
    assertThat(get("/page/model/providers.js", "Accept", "*/*").body().toString())
        .contains("AWSFargateProfile", "../providers/azure.js");
    assertThat(get("/page/providers/azure.js", "Accept", "*/*").body().toString())
        .contains("AKS cluster");
  }

  @Test
  void theManualIsServedWithThePolicyOfTheWebUi() {
    WholeAnswer contents = get("/manual/", "Accept", "*/*");

    assertThat(contents.body()).hasToString("Contents");
    assertThat(contents.response().getHeader("Content-Security-Policy"))
        .isEqualTo(get("/", "Accept", "text/html").response().getHeader("Content-Security-Policy"));
    assertThat(get("/manual", "Accept", "*/*").response().getHeader("Location"))
        .isEqualTo("/manual/");
    assertThat(get("/page/model/build.js", "Accept", "*/*").body().toString())
        .contains("HAS_MANUAL = true");
  }

  @Test
  void aBuildWithoutTheManualSaysWhereItIsAndOffersNoLinks() {
    int bare = serve(new PageFiles(vertx, Optional.empty(), false));
    WholeAnswer missing = get(bare, "/manual/guide/runbooks.html", "Accept", "text/html");

    assertThat(missing.code()).isEqualTo(404);
    assertThat(missing.body().toString()).contains("docs/README.md", "deploy/manual/build");
    assertThat(get(bare, "/page/model/build.js", "Accept", "*/*").body().toString())
        .contains("HAS_MANUAL = false");
  }

  @Test
  void nothingOutsideThePageIsServed() {
    for (String path :
        List.of(
            "/page/../outside.json",
            "/page/%2e%2e/outside.json",
            "/page/..%2foutside.json",
            "/page/" + folder.resolve("outside.json"),
            "/manual/../../outside.json",
            "/manual/..%2f..%2foutside.json",
            "/manual/missing.html",
            "/page/missing.js",
            "/page/",
            "/page")) {
      assertThat(get(path, "Accept", "*/*").code()).as(path).isEqualTo(404);
    }
    assertThatThrownBy(() -> new PageFiles(vertx, Optional.of(folder.resolve("missing"))))
        .hasMessageStartingWith("capi.page.folder");
  }

  private static WholeAnswer get(String path, String header, String value) {
    return get(port, path, header, value);
  }

  private static WholeAnswer get(int port, String path, String header, String value) {
    RequestOptions options = new RequestOptions().setHost("127.0.0.1").setPort(port).setURI(path);
    return join(WholeAnswer.of(client, options.putHeader(header, value), null));
  }

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
