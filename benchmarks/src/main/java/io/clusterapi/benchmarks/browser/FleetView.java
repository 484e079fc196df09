package io.clusterapi.benchmarks.browser;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * The page's fleet in a browser. Times are taken in the page, after the frame that shows a change.
 */
public final class FleetView implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Notes when the list is drawn, and when each row first shows each number of machines. */
  private static final String OBSERVER =
      """
      window.wanted = {};
      const afterFrame = (then) => setTimeout(then);
      window.listed = new Promise((resolve) => new MutationObserver(() => {
        if (document.querySelector("[data-clusters]")) afterFrame(() => resolve(performance.now()));
        for (const row of document.querySelectorAll("[data-cluster]")) {
          const number = Number(row.querySelector(".machines").textContent.split("/")[1]);
          const seen = (wanted[row.dataset.cluster] ??= []);
          if (seen.at(-1)?.number !== number) {
            const entry = { number };
            seen.push(entry);
            afterFrame(() => (entry.at = Date.now()));
          }
        }
      }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true }));
      """;

  private final Chromium chromium = Chromium.start();
  private final ChromeDriver driver = chromium.driver();

  public FleetView() {
    driver.manage().timeouts().scriptTimeout(PATIENCE);
    // The page draws in an animation frame, so a timer that its changes set runs after that frame.
    driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", OBSERVER));
  }

  /**
   * Opens a sign-in link with an empty cache, and returns the milliseconds until the fleet is
   * drawn.
   */
  public double open(String link, int clusters) {
    driver.get("about:blank");
    driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
    driver.get(link);
    Number drawn = (Number) driver.executeScript("return window.listed");
    Object shown =
        driver.executeScript("return document.querySelector('[data-clusters]').dataset.clusters");
    if (Integer.parseInt(String.valueOf(shown)) < clusters) {
      throw new IllegalStateException("The page shows " + shown + " of " + clusters + " clusters.");
    }
    return drawn.doubleValue();
  }

  /** {@code NAMESPACE/NAME} of the rows that are in the window. */
  public List<String> visibleClusters() {
    String script =
        """
        return [...document.querySelectorAll("[data-cluster]")]
          .filter((row) => row.getBoundingClientRect().bottom < innerHeight)
          .map((row) => row.dataset.cluster)
        """;
    return ((List<?>) driver.executeScript(script)).stream().map(String::valueOf).toList();
  }

  /**
   * Waits until a row has shown at least this many wanted machines, and returns that epoch time.
   */
  public long awaitShown(String cluster, int machines) {
    String script =
        """
        const [cluster, number, done] = arguments;
        const look = () => {
          const at = wanted[cluster].find((entry) => entry.number >= number)?.at;
          at ? done(at) : setTimeout(look, 50);
        };
        look();
        """;
    return ((Number) driver.executeAsyncScript(script, cluster, machines)).longValue();
  }

  @Override
  public void close() {
    chromium.close();
  }
}
