package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.ScriptTimeoutException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A Chromium without a window. Waits for what it shows, not for time to pass. */
final class Browser implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int MOST_LOADS = 10;

  /** Calls back when the first element that matches a selector contains a text. */
  private static final String AWAIT = """
      const [selector, text, done] = arguments;
      const check = () => {
        const found = document.querySelector(selector);
        if (found && found.textContent.includes(text)) {
          changes.disconnect();
          done(found.textContent);
        }
      };
      const changes = new MutationObserver(check);
      changes.observe(document, {subtree: true, childList: true, characterData: true, attributes: true});
      check();""";

  /** It warns of each Chromium that is newer than itself. */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  private final ChromeDriver driver;

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  /** Skips the test if this machine has no Chromium. */
  static void assumeInstalled() {
    assumeTrue(onPath("chromium").isPresent() && onPath("chromedriver").isPresent(),
        "chromium or chromedriver is not on the PATH; Debian has them in the package chromium-driver");
  }

  static Browser start(Path profile) {
    SELENIUM.setLevel(Level.SEVERE);
    ChromeOptions options = new ChromeOptions().setBinary(onPath("chromium").orElseThrow());
    options.addArguments("--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
        "--disable-background-networking", "--disable-component-update", "--user-data-dir=" + profile);
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root otherwise
    }
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
    ChromeDriver driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(
        onPath("chromedriver").orElseThrow()).usingAnyFreePort().build(), options);
    driver.manage().timeouts().scriptTimeout(DEADLINE);
    return new Browser(driver);
  }

  private static Optional<File> onPath(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> new File(folder, program)).filter(File::canExecute).findFirst();
  }

  /**
   * Loads a page until its heading is there: Chromium gives up all transfers when the machine's network changes, and
   * other tests make and remove network interfaces.
   */
  void open(String address) {
    for (int loads = 1;; loads++) {
      driver.get("about:blank"); // otherwise a new address after '#' loads nothing
      driver.get(address);
      driver.manage().timeouts().scriptTimeout(Duration.ofSeconds(5));
      try {
        driver.executeAsyncScript(AWAIT, "h1", "");
        return;
      } catch (ScriptTimeoutException e) {
        if (loads == MOST_LOADS) {
          throw e;
        }
      } finally {
        driver.manage().timeouts().scriptTimeout(DEADLINE);
      }
    }
  }

  void reload() {
    driver.navigate().refresh();
  }

  /** Waits until the first element that matches contains a text. @return all of its text */
  String await(String selector, String text) {
    try {
      return (String) driver.executeAsyncScript(AWAIT, selector, text);
    } catch (ScriptTimeoutException e) {
      throw new AssertionError("'" + selector + "' does not say '" + text + "'. The page says:\n" + text("body"), e);
    }
  }

  String awaitHeading(String text) {
    return await("h1", text);
  }

  /** Waits until no element matches. */
  void awaitNo(String selector) {
    await("body:not(:has(" + selector + "))", "");
  }

  String text(String selector) {
    return driver.findElement(By.cssSelector(selector)).getText();
  }

  List<String> texts(String selector) {
    return driver.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
  }

  boolean has(String selector) {
    return !driver.findElements(By.cssSelector(selector)).isEmpty();
  }

  /** Found in one step: the page may replace its buttons at any time. */
  WebElement button(String label) {
    Object button = run("""
        return [...document.querySelectorAll('button')].findLast(
            button => button.checkVisibility() && button.innerText.trim() === arguments[0])""", label);
    if (button == null) {
      throw new AssertionError("there is no button '" + label + "', but:\n" + text("body"));
    }
    return (WebElement) button;
  }

  WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  /** Waits until a list has the option, and chooses it. */
  void choose(String list, String option) {
    await(list, option);
    run("""
        const select = document.querySelector(arguments[0]);
        [...select.options].find(option => option.text === arguments[1]).selected = true;
        select.dispatchEvent(new Event('change'));""", list, option);
  }

  /** Types on the keyboard, wherever the focus is. */
  void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  String focused() {
    return driver.switchTo().activeElement().getText();
  }

  Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  void resize(int width, int height) {
    driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  void prefer(String colorScheme) {
    driver.executeCdpCommand("Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme))));
  }

  /** Saves what it shows in {@code target/pictures}, because no assertion notices a page that looks bad. */
  void picture(String name) throws IOException {
    Files.write(Files.createDirectories(Path.of("target/pictures")).resolve(name + ".png"),
        driver.getScreenshotAs(OutputType.BYTES));
  }

  /** What was written to the console since the last time. */
  List<String> console() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage)
        .filter(message -> !message.contains("ERR_NETWORK_CHANGED")).toList();
  }

  /** Fails if axe-core finds something that a person with a disability stumbles over. */
  void assertAccessible(String what) throws IOException {
    try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
      driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
    }
    Object violations = driver.executeAsyncScript("""
        const done = arguments[arguments.length - 1];
        axe.run(document).then(({violations}) => done(violations.map(({id, help, nodes}) =>
            `${id}: ${help}: ${nodes.map(({html}) => html).join(' ')}`)), error => done([String(error)]));""");
    assertThat((List<?>) violations).as(what).isEmpty();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
