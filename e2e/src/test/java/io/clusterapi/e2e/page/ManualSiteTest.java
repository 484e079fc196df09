package io.clusterapi.e2e.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.gateway.page.PageFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Builds the manual's site, serves it as the gateway does, and reads it in Chromium. */
@Tag("ci")
class ManualSiteTest {
  private static final String SEARCH = ".search input";

  @TempDir static Path directory;
  private static Path site;
  private static Vertx vertx;
  private static Browser reader;

  @BeforeAll
  static void buildAndServe() throws IOException {
    assumeTrue(Chromium.isInstalled(), Chromium.MISSING);
    site = directory.resolve("manual");
    build(Settings.root(), site, 0);
    vertx = Vertx.vertx();
    Router router = Router.router(vertx);
    new PageFiles(vertx, Optional.of(directory)).mount(router);
    int port =
        join(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1")).actualPort();
    reader = new Browser(URI.create("http://127.0.0.1:" + port), directory);
    reader.resize(1360, 900);
  }

  @AfterAll
  static void stop() {
    if (reader != null) {
      reader.close();
    }
    if (vertx != null) {
      join(vertx.close());
    }
  }

  /** The console reports each request for another host, which the gateway's policy forbids. */
  @AfterEach
  void theConsoleIsSilent() {
    assertThat(reader.takeConsole()).isEmpty();
  }

  /**
   * The questions are older than the site. If one fails, improve the page and keep the question.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          patch nodes monthly                 | guide/patching
          hold rollout unhealthy workload     | guide/workload-checks
          restore management plane new server | guide/disaster-recovery
          share Kafka topic prefix            | guide/shared-kafka
          Keycloak login                      | guide/sign-in
          freeze changes                      | guide/rollouts
          keep volumes delete cluster         | guide/deletion
          drain stuck PodDisruptionBudget     | guide/machines
          AWS IAM permissions                 | guide/aws
          expired certificates                | guide/certificates
          HTTP proxy                          | guide/configuration
          team namespace permissions          | guide/accounts
          roll back Kubernetes upgrade        | guide/undo-upgrade
          memory sizing                       | benchmarks
          dead letter                         | guide/operations
          """)
  void theAnswerIsAmongTheFirstThreeResults(String question, String page) {
    if (!reader.address().endsWith("/manual/")) {
      reader.open("/manual/");
    }
    search(question);

    assertThat(links(".search li a").stream().limit(3)).contains(page + ".html");
  }

  @Test
  void theKeyboardOpensTheSectionOfAMisspelledQuery() throws IOException {
    reader.open("/manual/guide/quickstart.html");
    reader.press("/", "CapiRelayLgs");
    reader.sees(".search li:first-child", "Alert runbooks › CapiRelayLags");
    reader.capture("manual-search");
    reader.press(Keys.ARROW_DOWN, Keys.ENTER);

    reader.sees("h2:target", "CapiRelayLags");
  }

  @Test
  void aQueryStaysTextAndMayFindNothing() {
    reader.open("/manual/");
    search("<img src=x id=injected>");
    reader.seesCount("#injected", 0);

    search("qqqqzzzz");
    reader.sees(".search [role=status]", "No results");
    reader.seesCount(".search li", 0);
  }

  @Test
  void theNavigationListsThePagesOfTheIndexInItsOrder() throws IOException {
    reader.open("/manual/");

    assertThat(links(".md-nav--primary li a:not([href^='#'])").stream().skip(1))
        .hasSizeGreaterThan(50)
        .containsExactlyElementsOf(links("article td:first-child a"));
    reader.capture("manual");
  }

  @Test
  void eachLinkLeadsToAFileAndNothingComesFromAnotherHost() throws IOException {
    Pattern reference = Pattern.compile("<(\\w+)\\b[^>]* (?:href|src)=\"([^\"#]+)");
    List<Path> pages;
    try (Stream<Path> files = Files.walk(site)) {
      pages = files.filter(file -> file.toString().endsWith(".html")).toList();
    }

    assertThat(pages).hasSizeGreaterThan(100);
    for (Path page : pages) {
      assertThat(
              reference
                  .matcher(Files.readString(page))
                  .results()
                  .filter(found ->
                      !(found.group(1).equals("a") && found.group(2).matches("https?://.*")))
                  .map(found -> found.group(2))
                  .filter(target -> !Files.exists(page.resolveSibling(target))))
          .as("missing targets of %s", site.relativize(page))
          .isEmpty();
    }
  }

  @Test
  void aBrokenLinkOrAnchorOrARemoteImageFailsTheBuild(@TempDir Path checkout) throws IOException {
    Path docs = Files.createDirectory(checkout.resolve("docs"));
    Files.writeString(docs.resolve("README.md"), "# Manual\n\n[Task](task.md#steps)\n");
    Files.writeString(docs.resolve("task.md"), "# Task\n\n## Steps\n");
    build(checkout, checkout.resolve("good"), 0);

    Files.writeString(
        docs.resolve("task.md"),
        "# Task\n\n[Gone](gone.md)\n\n![Logo](https://example.com/logo.png)\n");

    assertThat(build(checkout, checkout.resolve("bad"), 1))
        .contains(
            "docs/README.md:3: task.md#steps is broken",
            "docs/task.md:3: gone.md is broken",
            "docs/task.md:5: https://example.com/logo.png is an image on another host");
    assertThat(checkout.resolve("bad")).doesNotExist();
  }

  private static void search(String query) {
    reader.type(SEARCH, query);
    reader.sees(".search [role=status]", "“" + query + "”");
  }

  /** The pages that the matching links lead to, relative to the site. */
  private static List<String> links(String selector) {
    Object paths =
        reader.run(
            "return [...document.querySelectorAll(arguments[0])].map(link => link.pathname)",
            selector);
    return ((List<?>) paths)
        .stream().map(path -> path.toString().replaceFirst("^/manual/", "")).toList();
  }

  private static String build(Path checkout, Path output, int exitCode) throws IOException {
    Path script = Settings.root().resolve("deploy/manual/build").toAbsolutePath();
    Process process =
        new ProcessBuilder(script.toString(), output.toString())
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.onExit().join().exitValue()).as(text).isEqualTo(exitCode);
    return text;
  }

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
