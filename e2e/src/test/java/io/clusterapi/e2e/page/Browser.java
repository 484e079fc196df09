package io.clusterapi.e2e.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.e2e.stack.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A user of the page. Each act waits until the page offers it. */
public final class Browser implements AutoCloseable {
  private final Chromium chromium;
  private final ChromeDriver driver;
  private final URI gateway;

  public Browser(URI gateway, Path downloads) {
    this.gateway = gateway;
    chromium = Chromium.start(gateway.getHost());
    driver = chromium.driver();
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    resize(1360, 1400);
  }

  /** Goes to an address. Within the page, only the fragment changes and nothing is loaded. */
  public void open(String address) {
    driver.get(gateway.resolve(address).toString());
  }

  public String address() {
    return driver.getCurrentUrl();
  }

  void resize(int width, int height) {
    chromium.resize(width, height);
  }

  /** Clicks the last button or link with this text, which is the dialog's if one is open. */
  public void click(String text) {
    String path = "(//*[self::button or self::a][normalize-space()='%s'])[last()]".formatted(text);
    await(() -> {
      WebElement element = driver.findElement(By.xpath(path));
      assertThat(element.isEnabled()).as("%s is enabled", text).isTrue();
      element.click();
    });
  }

  void clickOn(String selector) {
    await(() -> find(selector).click());
  }

  /** Replaces the text of the input for a field of the form. */
  void fill(String field, String text) {
    type("[data-field='%s'] :is(input, textarea)".formatted(field), text);
  }

  public void type(String selector, String text) {
    await(() -> find(selector).sendKeys(Keys.chord(Keys.CONTROL, "a"), text));
  }

  void choose(String field, String option) {
    String path = "//*[@data-field='%s']//option[.='%s']".formatted(field, option);
    await(() -> driver.findElement(By.xpath(path)).click());
  }

  /** Presses keys, wherever the focus is. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  /** The text of each element that fits, as the user reads it. */
  List<String> texts(String selector) {
    Object found =
        run(
            "return [...document.querySelectorAll(arguments[0])]"
                + ".map(element => element.innerText.replace(/\\s+/g, ' ').trim())",
            selector);
    return ((List<?>) found).stream().map(String::valueOf).toList();
  }

  /** Waits until one element that fits has all these texts. */
  public void sees(String selector, String... texts) {
    await(() ->
        assertThat(texts(selector))
            .as(selector)
            .anySatisfy(text -> assertThat(text).contains(texts)));
  }

  void seesCount(String selector, int count) {
    await(() -> assertThat(texts(selector)).as(selector).hasSize(count));
  }

  /** Runs the body of an async function in the page, and returns its result. */
  Object run(String body, Object... arguments) {
    return driver.executeScript("return (async () => {" + body + "\n})()", arguments);
  }

  /** Leaves a picture of the window in the build folder, for people to look at. */
  void capture(String name) throws IOException {
    Files.write(Path.of("target", name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
  }

  /** The console's warnings and errors since the last call. Violations of the policy are there. */
  List<String> takeConsole() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .toList();
  }

  void await(ThrowingRunnable assertion) {
    Awaitility.await()
        .atMost(Settings.patience())
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .ignoreExceptionsInstanceOf(WebDriverException.class)
        .untilAsserted(assertion);
  }

  private WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  @Override
  public void close() {
    chromium.close();
  }
}
