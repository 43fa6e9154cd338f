package org.farkas.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.Programs;
import org.farkas.cli.manual.ManualPage.Block;
import org.farkas.cli.manual.ManualPage.Step;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the blocks of each page of {@link ManualPage#withCommands} in order, next to a copy of
 * {@code examples}. {@code -Dfarkas.page=WORD} selects the pages whose path contains the word.
 *
 * <p>In a {@code console} block, a line that starts with {@code $} is a command for {@code sh}, and
 * the lines after it are its standard output. A line {@code ...} stands for any text. Durations and
 * white space are not compared. A command must exit with 0 unless {@code echo $?} follows it.
 *
 * <p>A block whose first line is {@code # PATH} or {@code // PATH} is written to that file.
 */
@InTier(Tier.GATE)
class ManualTest {
  private static final Pattern DURATION = Pattern.compile("\\b(\\d+ min )?\\d+(\\.\\d)? m?s\\b");
  private static final String SHOW_STATUS = "echo $?";

  /** Starts the jar that {@code ./test} has built, and makes searches repeatable. */
  private static final String LAUNCHER =
      """
      #!/usr/bin/env bash
      if [ "$1" = generate ] && [[ " $* " != *" --deterministic "* ]]; then
        set -- generate --deterministic "${@:2}"
      fi
      FARKAS_NO_BUILD=1 exec "$MANUAL_CHECKOUT/farkas" "$@"
      """;

  /** Several pages start with it. */
  private static final String FIRST_RUN = "farkas generate examples/greenhouse";

  private record Result(int status, String output, String errors) {}

  private static Result firstRun;

  /** Holds the output folder of {@link #firstRun}. */
  @TempDir static Path shared;

  @TempDir Path folder;
  @TempDir Path tools;

  @BeforeEach
  void install() throws Exception {
    Programs.run(folder, "cp", "-r", CHECKOUT + "/examples", ".");
    Path launcher = Files.writeString(tools.resolve("farkas"), LAUNCHER);
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  static List<String> pages() throws IOException {
    String word = System.getProperty("farkas.page", "");
    return ManualPage.withCommands().stream().filter(name -> name.contains(word)).toList();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyCommandPrintsWhatThePageShows(String name) throws Exception {
    ManualPage page = ManualPage.read(name);
    assertThat(page.blocks()).flatMap(Block::steps).as(name).isNotEmpty();
    follow(page);
  }

  @Test
  void theReadmeShowsRealRows() throws Exception {
    Block shown = ManualPage.read("README.md").blocks().getFirst();

    assertThat(run("cd examples/kiln && farkas generate . --deterministic --install").status())
        .isZero();

    assertThat(shown.text()).startsWith("ROW(");
    assertThat(run("cat examples/kiln/tests/test_kiln_rows.c").output().replaceAll("\\s+", " "))
        .contains(shown.text().lines().map(it -> it.replaceAll("\\s+", " ")).toList());
  }

  @Test
  void theFarkasCommandsOfEachCiJobWriteTheFilesThatItPublishes() throws Exception {
    List<Block> jobs = ManualPage.read(ManualPage.CI_PAGE).ciJobs();
    assertThat(jobs).isNotEmpty();
    assertThat(run("cd examples/greenhouse && farkas generate .").status()).isZero();
    for (Block job : jobs) {
      for (String command : matches("(?m)(?<=[ /])farkas [a-z].*", job.text())) {
        Result result = run("cd examples/greenhouse && " + command);
        assertThat(result.status()).as("%s: %s", command, result).isZero();
      }
      for (String file : matches("farkas-out/[\\w./-]+", job.text())) {
        assertThat(folder.resolve("examples/greenhouse").resolve(file)).exists();
      }
    }
  }

  private static List<String> matches(String regex, String text) {
    List<String> found =
        Pattern.compile(regex).matcher(text).results().map(MatchResult::group).toList();
    assertThat(found).as("%s in%n%s", regex, text).isNotEmpty();
    return found;
  }

  @Test
  void aPageWritesItsFilesInOrderAndMustShowEveryFailure() throws Exception {
    String file = "```c\n// src/a.c\nint a;\n```\n";
    String read = "```console\n$ grep -n 'int a' src/a.c\n2:int a;\n```\n";
    assertThatThrownBy(() -> follow(new ManualPage("early", read + file)))
        .hasMessageContaining("No such file");
    follow(new ManualPage("in order", file + read));
    follow(new ManualPage("shown", "```console\n$ false\n$ echo $?\n1\n```\n"));
    for (String hidden : List.of("$ false\n", "$ false\n$ true\n")) {
      assertThatThrownBy(() -> follow(new ManualPage("hidden", "```console\n" + hidden + "```\n")))
          .hasMessageContaining("exit code");
    }
  }

  @Test
  void onlyDurationsSpacingAndMarkedOmissionsMayDiffer() {
    String printed = "f: 1.5 s\n  3 of 4 targets\ndone\n";
    assertThat(shows("f: 850 ms\n3 of 4\n  targets\n...\n", printed)).isTrue();
    assertThat(shows("f: 1.5 s\n4 of 4 targets\ndone\n", printed)).isFalse();
    assertThat(shows("f: 1.5 s\n3 of 4 targets\n", printed)).isFalse();
    assertThat(shows("", printed)).isFalse();
  }

  private void follow(ManualPage page) throws IOException, InterruptedException {
    Result last = new Result(0, "", "");
    String context = "";
    for (Block block : page.blocks()) {
      Optional<Path> file = block.file().map(folder::resolve);
      if (file.isPresent()) {
        Files.createDirectories(file.get().getParent());
        Files.writeString(file.get(), block.text());
      }
      for (Step step : block.steps()) {
        String command = step.command().replaceFirst("^\\./farkas ", "farkas ");
        if (command.equals(SHOW_STATUS)) {
          last = new Result(0, String.valueOf(last.status()), "");
        } else {
          assertThat(last.status()).as("exit code in %s", context).isZero();
          last = command.equals(FIRST_RUN) && isUntouched() ? shareFirstRun() : run(command);
        }
        context =
            "%s: %s%nprints%n%s%nand on standard error%n%s"
                .formatted(page.name(), command, last.output(), last.errors());
        assertThat(last.errors()).as("%s", context).doesNotContain("[step-failed]");
        // Progress lines come first, and their number depends on the load.
        String progress = command.startsWith("farkas ") ? "...\n" : "";
        assertThat(shows(progress + step.output(), last.output()))
            .as("%s%nbut the page has%n%s", context, step.output())
            .isTrue();
      }
    }
    assertThat(last.status()).as("exit code in %s", context).isZero();
  }

  private boolean isUntouched() throws IOException, InterruptedException {
    String check = "test \"$(ls -A)\" = examples && diff -r examples \"$MANUAL_CHECKOUT/examples\"";
    return run(check).status() == 0;
  }

  private Result shareFirstRun() throws IOException, InterruptedException {
    if (firstRun == null) {
      Result result = run(FIRST_RUN);
      Programs.run(folder, "cp", "-a", "farkas-out", shared.toString());
      firstRun = result;
    } else {
      Programs.run(shared, "cp", "-a", "farkas-out", folder.toString());
    }
    return firstRun;
  }

  private static boolean shows(String page, String printed) {
    String pattern =
        Stream.of(page.split("(?m)^ *\\.\\.\\.$", -1))
            .map(part -> Pattern.quote(comparable(part)))
            .collect(Collectors.joining(".*"));
    return comparable(printed).matches(pattern);
  }

  private static String comparable(String text) {
    return DURATION.matcher(text).replaceAll("TIME").replaceAll("\\s+", "");
  }

  private Result run(String command) throws IOException, InterruptedException {
    Path output = tools.resolve("output");
    Path errors = tools.resolve("errors");
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command)
            .directory(folder.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    Map<String, String> environment = shell.environment();
    environment.put("PATH", tools + ":" + System.getenv("PATH"));
    environment.put("MANUAL_CHECKOUT", CHECKOUT.toString());

    Process process = shell.start();
    try {
      process.getOutputStream().close();
      assertThat(process.waitFor(CountedWork.HANG_GUARD_MILLIS, TimeUnit.MILLISECONDS))
          .as("%s ends", command)
          .isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return new Result(process.exitValue(), withoutFolder(output), withoutFolder(errors));
  }

  private String withoutFolder(Path printed) throws IOException {
    return Files.readString(printed).replace(folder.toRealPath() + "/", "");
  }
}
