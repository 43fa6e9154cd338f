package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.job.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/** The HTML report in headless Chromium. One test, because the browser takes seconds to start. */
@WithoutLibrarySearch
class ReportBrowserTest extends ReportFixture {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private ChromeDriver browser;

  @BeforeEach
  void start() {
    ChromeOptions options = new ChromeOptions().setBinary("/usr/bin/chromium");
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--window-size=1400,900",
        "--host-resolver-rules=MAP * ~NOTFOUND");
    browser =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(new File("/usr/bin/chromedriver"))
                .build(),
            options);
    browser.manage().timeouts().implicitlyWait(PATIENCE);
  }

  @AfterEach
  void quit() {
    browser.quit();
  }

  @Test
  void aReaderCanFollowEveryVerdictToItsEvidence() throws IOException {
    generateSample("--", "-DLIMIT=4");
    assertThat(farkas("report", output().toString())).as(said()).isZero();
    open(report("index.html"));

    projectPageHasTotalsAndSorts();
    browser.findElement(By.linkText("gate.c")).click();
    awaitPage("/report/source/");
    sourceStaysText();
    aClickShowsTheDecision();
    theKeyboardReachesEveryGap();
    theGraphShowsVerdictsWithoutColour();
    darkModeFollowsTheSystemAndTheButton();
    printShowsAllEvidence();
    aLargeReportShowsItsPartsOnDemand();
    // A failed request for a file or a host is logged, like an error in the script.
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  private void projectPageHasTotalsAndSorts() {
    assertThat(texts(".tiles strong")).containsExactly("14", "1", "1", "2", "1");
    assertThat(one(".headline").getText()).contains("82.3 %", "14 of 17");
    assertThat(texts("#findings + div td")).contains("1", "gate.c:7");
    String names = "#files + div tbody th";
    assertThat(texts(names)).containsExactly(HOSTILE_NAME, "gate.c");
    WebElement byTargets = one("#files + div th:nth-child(3) button");
    byTargets.sendKeys(Keys.ENTER);
    byTargets.sendKeys(Keys.ENTER);
    assertThat(texts(names)).as("16 sorts after 3").containsExactly("gate.c", HOSTILE_NAME);
  }

  private void sourceStaysText() {
    assertThat(browser.getTitle()).startsWith("gate.c");
    assertThat(one("#L1 code").getText()).startsWith("/* </code><script>document.title");
    assertThat(texts("#L4 .mark")).containsExactly("a > 0", "b < 0", "a < 0");
  }

  private void aClickShowsTheDecision() {
    assertThat(texts("aside > section[id]:not(#overview)")).allMatch(String::isEmpty);
    click("#L4 .mark.infeasible");
    assertThat(texts(":target .truth tbody tr"))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("1 T T - true ✓ covered T"),
            row -> assertThat(row).startsWith("2 T F T true ∅ infeasible needs `a < 0` true"),
            row -> assertThat(row).startsWith("3 T F F false ✓ covered T"),
            row -> assertThat(row).startsWith("4 F - - false ✓ covered T"));
    assertThat(texts(":target .pairs tbody tr"))
        .containsExactly(
            "A a > 0 rows 1 and 4 rows 1 and 4",
            "B b < 0 rows 1 and 3 rows 1 and 3",
            "C a < 0 none none");
    assertThat(one(":target .gap").getText())
        .contains("No call of gate reaches", "confirmed by z3", "undefined behaviour");
    assertThat(one(":target .copies .inputs").getText()).matches("(?s)a = -?\\d+\\s+b = .*c = .*");
  }

  private void theKeyboardReachesEveryGap() {
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      press("n");
      seen.add(browser.switchTo().activeElement().getText());
    }
    assertThat(seen.get(0)).contains("not in suite", "division by zero");
    assertThat(seen.get(1)).contains("Finding at line 7", "b = 0");
    assertThat(seen.get(2)).contains("open", "'calls' for the function in farkas.yaml");
    assertThat(seen.get(3)).contains("justified", "see <b>procedure</b> 12 & \"13\"");
    press(Keys.ESCAPE);
    assertThat(browser.switchTo().activeElement().getText()).isEqualTo("calls == 9");
    press(Keys.chord(Keys.SHIFT, Keys.TAB));
    press(Keys.ENTER);
    assertThat(one(":target h2").getText()).isEqualTo("++calls == 3");
  }

  private void theGraphShowsVerdictsWithoutColour() {
    click("#L11 .mark.graph");
    assertThat(texts(":target svg .caption"))
        .containsExactlyInAnyOrder("✗ true", "✓ false", "§ true", "✓ false");
    assertThat(texts(":target svg .block.open text"))
        .containsExactly("14: ++calls == 3", "15: return 1");
    List<String> edges =
        List.of(
            ":target .edge.covered path",
            ":target .edge.open path",
            ":target .edge.justified path");
    assertThat(edges).map(each -> one(each).getCssValue("stroke")).doesNotHaveDuplicates();
    assertThat(edges)
        .map(each -> one(each).getCssValue("stroke-dasharray"))
        .doesNotHaveDuplicates();
    assertThat(Stream.of("covered", "infeasible", "not-in-suite", "open", "justified"))
        .map(
            each ->
                browser.executeScript(
                    "return getComputedStyle(arguments[0], '::after').content",
                    one(".mark." + each)))
        .doesNotHaveDuplicates();
  }

  private void darkModeFollowsTheSystemAndTheButton() {
    String light = background();
    emulate("screen", "dark");
    String dark = background();
    assertThat(dark).isNotEqualTo(light);
    emulate("screen", "light");
    one("#theme").click();
    assertThat(background()).isEqualTo(dark);
    emulate("print", "dark");
    assertThat(background()).isEqualTo(light);
  }

  private void printShowsAllEvidence() throws IOException {
    String hash = ContentHash.ofBytes(Files.readAllBytes(root().resolve("gate.c")));
    List<String> evidence =
        List.of(
            hash, "-DLIMIT=4", "--criterion mcdc", "Farkas " + Version.text(), "confirmed by z3");
    assertThat(one("body").getText())
        .contains(evidence)
        .contains("'calls' for the function in farkas.yaml", "test_gate_");
    open(report("index.html"));
    assertThat(one("body").getText()).contains(evidence);
  }

  private void aLargeReportShowsItsPartsOnDemand() throws IOException {
    String items =
        IntStream.rangeClosed(1, 1_001)
            .mapToObj(
                line ->
                    """
                    {"id": "s%1$d", "function": "f", "kind": "case", "file": "gone.c", "line": %1$d,
                     "text": "</noscript><b>%1$d", "verdict": "open", "reason": "why %1$d."}
                    """
                        .formatted(line))
            .collect(Collectors.joining(","));
    Path large = Files.createDirectories(folder.resolve("large"));
    Files.writeString(large.resolve("result.json"), "{\"format\": 1, \"items\": [" + items + "]}");
    assertThat(farkas("report", large.toString())).as(said()).isZero();
    emulate("screen", "light");
    open(large.resolve("report/index.html"));
    assertThat(one("#gaps ~ div tr:nth-child(51)").getCssValue("display")).isEqualTo("none");
    one("#gaps + input").sendKeys("why 700.");
    one("#gaps ~ div tbody tr:not([hidden]) a").click();
    awaitPage("/report/source/");
    assertThat(one(":target h2").getText()).isEqualTo("</noscript><b>700");
    assertThat(browser.findElements(By.cssSelector(".gap"))).hasSize(1);
    browser.executeScript("dispatchEvent(new Event('beforeprint'))");
    assertThat(browser.executeScript("return document.querySelectorAll('.gap').length"))
        .isEqualTo(1_001L);
  }

  private void open(Path page) {
    browser.get(page.toUri().toString());
    awaitPage(page.toUri().getRawPath());
  }

  /** On a busy machine, ChromeDriver may return from a navigation before the page is there. */
  private void awaitPage(String partOfPath) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!isLoaded(partOfPath)) {
      assertThat(end - System.nanoTime()).as("waiting for %s", partOfPath).isPositive();
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
    awaitFrame();
  }

  private boolean isLoaded(String partOfPath) {
    try {
      return Boolean.TRUE.equals(
          browser.executeScript(
              "return location.pathname.includes(arguments[0]) && document.readyState =="
                  + " 'complete'",
              partOfPath));
    } catch (WebDriverException _) {
      return false; // the new page has replaced the one that ran the script
    }
  }

  private void click(String selector) {
    one(selector).click();
    awaitFrame();
  }

  private void press(CharSequence key) {
    browser.switchTo().activeElement().sendKeys(key);
    awaitFrame();
  }

  /** The page reacts to a new address after the event that caused it. */
  private void awaitFrame() {
    browser.executeAsyncScript("requestAnimationFrame(() => setTimeout(arguments[0]))");
  }

  private void emulate(String medium, String scheme) {
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "media",
            medium,
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  private String background() {
    return one("body").getCssValue("background-color");
  }

  private WebElement one(String selector) {
    return browser.findElement(By.cssSelector(selector));
  }

  private List<String> texts(String selector) {
    return browser.findElements(By.cssSelector(selector)).stream()
        .map(WebElement::getText)
        .toList();
  }
}
