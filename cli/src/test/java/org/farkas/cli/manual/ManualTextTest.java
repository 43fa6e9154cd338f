package org.farkas.cli.manual;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.cli.MessageOptionsTest;
import org.farkas.cli.manual.ManualPage.Block;
import org.farkas.cli.manual.ManualPage.Step;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.upgrade.RemovedOptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the pages say without running them. {@link ManualTest} runs their commands. */
@InTier(Tier.FAST)
class ManualTextTest {
  /** Options of compilers and other programs that the manual names alone. */
  private static final Set<String> FOREIGN_OPTIONS =
      Set.of("--coverage", "--sysroot", "--target", "--specs", "--release", "--add-opens");

  private static final Pattern COMMAND_LINE =
      Pattern.compile("(?m)^ *(\\$ |(\\./)?farkas [a-z]|(make|cmake|mvn|gradle|git) |\\./\\w).*");
  private static final Pattern INDENTED_BLOCK = Pattern.compile("\\n\\n( {4}.*\\n)+");
  private static final Pattern PAGE_NAME =
      Pattern.compile("(?<![\\w-])(docs|benchmarks)/[\\w/-]+\\.md\\b");

  private static List<ManualPage> pages;

  @TempDir Path folder;

  @BeforeAll
  static void readPages() throws IOException {
    pages = ManualPage.all(CHECKOUT);
  }

  /** The pages for users. */
  private static List<ManualPage> manual() {
    return pages.stream()
        .filter(page -> page.name().matches("README\\.md|docs/(?!internals/).*"))
        .toList();
  }

  @Test
  void noCommandEscapesTheTests() throws IOException {
    List<String> found = new ArrayList<>();
    for (String name : ManualPage.withCommands()) {
      found.addAll(untestedCommands(ManualPage.read(name)));
    }
    assertThat(found).as("commands outside console blocks").isEmpty();
  }

  @Test
  void aCommandEscapesInAnyBlockButAConsoleBlock() {
    for (String text :
        List.of("Run:\n\n    farkas list .\n", "```sh\nls\n```\n", "```\n$ farkas list .\n```\n")) {
      assertThat(untestedCommands(new ManualPage("page", text))).as(text).hasSize(1);
    }
    assertThat(untestedCommands(new ManualPage("page", "```console\n$ ls\n```\n"))).isEmpty();
  }

  private static List<String> untestedCommands(ManualPage page) {
    List<String> found = new ArrayList<>();
    for (MatchResult block : INDENTED_BLOCK.matcher(page.prose()).results().toList()) {
      found.addAll(commandLines(block.group()));
    }
    for (Block block : page.blocks()) {
      if (block.language().matches("(ba|z)?sh|shell")) {
        block.text().lines().map(line -> line.replaceFirst(" +# .*", "")).forEach(found::add);
      } else if (!block.language().matches("console|yaml") && block.file().isEmpty()) {
        found.addAll(commandLines(block.text()));
      }
    }
    page.blocks().stream()
        .flatMap(block -> block.steps().stream())
        .map(Step::command)
        .forEach(found::remove);
    if (page.name().equals("README.md")) {
      found.remove("./test"); // it runs this test
    } else if (page.name().equals("docs/tutorial.md")) {
      page.script("tar -xzf").lines().forEach(found::remove); // ReleaseArchiveTest
      page.script("git clone").lines().forEach(found::remove); // LauncherLocationTest
    }
    return found.stream().map(command -> page.name() + ": " + command).toList();
  }

  private static List<String> commandLines(String text) {
    return COMMAND_LINE.matcher(text).results().map(line -> line.group().strip()).toList();
  }

  @Test
  void everyYamlBlockIsAValidConfigurationOrACiJob() throws IOException {
    for (ManualPage page : manual()) {
      for (Block block : page.blocks()) {
        if (block.language().matches("ya?ml") && !page.ciJobs().contains(block)) {
          assertThatCode(() -> readConfiguration(block.text()))
              .as("%s:%n%s", page.name(), block.text())
              .doesNotThrowAnyException();
        }
      }
    }
  }

  private void readConfiguration(String text) throws IOException {
    JsonNode top = new YAMLMapper().readTree(text);
    Path project = Files.createTempDirectory(folder, "project");
    for (Map.Entry<String, ?> source : top.path("files").properties()) {
      Path file = project.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, "");
    }
    Path file = Files.writeString(project.resolve(ConfigurationFile.NAME), text);
    RemovedOptions.readConfiguration(file).justifications();
  }

  @Test
  void everyRelativeLinkLeadsToAFileAndAHeading() {
    assertThat(pages)
        .filteredOn(page -> !page.name().startsWith("scripts/release/"))
        .flatMap(page -> page.deadLinks(CHECKOUT))
        .isEmpty();
  }

  @Test
  void aLinkIsDeadWithoutItsFileOrHeading() throws IOException {
    Files.writeString(folder.resolve("b.md"), "## C++ and `x.y`\n# A\n# A\n```sh\n# code\n```\n");
    String text = "[1](b.md#c-and-xy) [2](b.md#a-1) `f[3](x)` [4](b.md#code) [`5`](c.md)";
    assertThat(new ManualPage("a.md", text).deadLinks(folder))
        .containsExactly("a.md: b.md#code", "a.md: c.md");
  }

  /** ReleaseArchiveTest checks the real archive, but not with every commit. */
  @Test
  void thePagesOfTheReleaseArchiveLinkOnlyToWhatItHas() throws IOException {
    String shipped = "LICENSE|[A-Z]+\\.md|(docs|examples)(/.*)?|benchmarks/RESULTS\\.md";
    assertThat(pages)
        .filteredOn(page -> page.name().matches(shipped))
        .flatMap(
            page ->
                page.links().stream()
                    .filter(link -> !page.target(link).toString().matches(shipped))
                    .map(link -> page.name() + ": " + link)
                    .toList())
        .isEmpty();
    String steps = ManualPage.read("scripts/release/readme-install.md").text();
    assertThat(new ManualPage("README.md", steps).deadLinks(CHECKOUT)).isEmpty();
  }

  @Test
  void everyPageThatASourceOrScriptNamesExists() throws IOException {
    List<String> missing = new ArrayList<>();
    for (Path file : ManualPage.sources(CHECKOUT)) {
      String name = CHECKOUT.relativize(file).toString();
      // The recorders of old interfaces read the pages of old commits.
      if (!name.contains("/resources/compatibility/")) {
        PAGE_NAME
            .matcher(Files.readString(file, ISO_8859_1))
            .results()
            .map(MatchResult::group)
            .filter(page -> !Files.exists(CHECKOUT.resolve(page)))
            .forEach(page -> missing.add(name + ": " + page));
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void everyOptionAndCommandThatTheManualNamesExists() throws ReflectiveOperationException {
    List<String> texts = new ArrayList<>();
    for (ManualPage page : manual()) {
      List<String> code = new ArrayList<>(page.codeSpans());
      page.blocks().forEach(block -> block.text().lines().forEach(code::add));
      code.stream()
          .map(line -> line.replaceFirst("^\\s*(\\$ |- (run: )?)?(\\S*/(?=farkas ))?", ""))
          .filter(line -> line.startsWith("--") || line.startsWith("farkas "))
          .map(line -> page.name() + ": " + line.replaceAll("(^| )(--|\\|) .*|'[^']*'", ""))
          .forEach(texts::add);
    }
    Set<String> options = MessageOptionsTest.options();
    options.addAll(FOREIGN_OPTIONS);
    assertThat(MessageOptionsTest.unknown(texts, MessageOptionsTest.OPTION, options)).isEmpty();
    assertThat(
            MessageOptionsTest.unknown(
                texts, MessageOptionsTest.COMMAND, MessageOptionsTest.commands()))
        .isEmpty();
  }
}
