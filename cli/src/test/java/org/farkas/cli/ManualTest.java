package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the {@code console} blocks of a page in order, next to a copy of {@code examples}.
 *
 * <p>A line that starts with {@code $} is a command, and the lines after it are its standard
 * output. A line {@code ...} stands for any text. Durations and white space are not compared. A
 * command must exit with 0 unless {@code echo $?} follows it.
 */
class ManualTest extends CommandLineFixture {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\\n(.*?)^```$");
  private static final Pattern DURATION = Pattern.compile("\\b(\\d+ min )?\\d+(\\.\\d)? m?s\\b");
  private static final String SHOW_STATUS = "echo $?";

  private record Step(String command, String output) {}

  private record Result(int status, String output) {}

  @Override
  boolean strengthens() {
    return true;
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/getting-started.md"})
  void everyCommandPrintsWhatThePageShows(String page) throws Exception {
    String examples = Path.of("../examples").toRealPath().toString();
    assertThat(process("cp", "-r", examples, ".").status()).isZero();
    List<Step> steps = steps(Files.readString(Path.of("..", page)));
    assertThat(steps).hasSizeGreaterThan(2);

    int status = 0;
    for (Step step : steps) {
      Result result;
      if (step.command().equals(SHOW_STATUS)) {
        result = new Result(0, String.valueOf(status));
      } else {
        assertThat(status).as("exit code before: %s%n%s", step.command(), said()).isZero();
        result = run(step.command());
      }
      // Progress lines come first, and their number depends on the load.
      String progress = step.command().startsWith("./farkas ") ? "...\n" : "";
      assertThat(shows(progress + step.output(), result.output()))
          .as(
              "%s%nprints%n%s%nbut the page has%n%s",
              step.command(), result.output(), step.output())
          .isTrue();
      status = result.status();
    }
    assertThat(status).as("exit code of the last command").isZero();
  }

  @Test
  void onlyDurationsSpacingAndMarkedOmissionsMayDiffer() {
    String printed = "f: 1.5 s\n  3 of 4 targets\ndone\n";
    assertThat(shows("f: 850 ms\n3 of 4\n  targets\n...\n", printed)).isTrue();
    assertThat(shows("f: 1.5 s\n4 of 4 targets\ndone\n", printed)).isFalse();
    assertThat(shows("f: 1.5 s\n3 of 4 targets\n", printed)).isFalse();
    assertThat(shows("", printed)).isFalse();
  }

  private static List<Step> steps(String page) {
    List<Step> steps = new ArrayList<>();
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      assertThat(block.group(1)).startsWith("$ ");
      for (String step : block.group(1).substring(2).split("(?m)^\\$ ", -1)) {
        int end = step.indexOf('\n');
        steps.add(new Step(step.substring(0, end), step.substring(end + 1)));
      }
    }
    return steps;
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

  /**
   * Farkas runs in this process, which cannot change its folder, so its paths are made absolute.
   */
  private Result run(String command) throws IOException, InterruptedException {
    if (!command.startsWith("./farkas ")) {
      return process("sh", "-c", command);
    }
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    arguments.removeFirst();
    if (arguments.getFirst().matches("generate|measure") && !arguments.contains("--out")) {
      arguments.addAll(1, List.of("--out", "farkas-out"));
    }
    arguments.replaceAll(
        word ->
            word.matches("\\w+-out") || Files.exists(folder.resolve(word))
                ? folder.resolve(word).toString()
                : word);
    int status = farkas(arguments);
    return new Result(status, out.toString().replace(folder + "/", ""));
  }

  private Result process(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
