package org.farkas.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Modules;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows the steps of each file in {@code src/test/resources/project-cases}. See "Cases" in
 * docs/internals/development.md.
 */
class ProjectCasesTest extends ProjectFixture {
  private static Stream<Named<CaseArchive>> cases(Tier tier) throws IOException {
    return Modules.files("cli", "src/test/resources/project-cases").stream()
        .filter(
            it ->
                Pattern.compile(System.getProperty("farkas.case", ""))
                    .matcher(it.toString())
                    .find())
        .sorted()
        .map(
            it ->
                Named.of(
                    it.getFileName().toString(),
                    CaseArchive.parse(ProjectFiles.text(it, StandardCharsets.UTF_8))))
        .filter(it -> it.getPayload().head().contains("tier: all") == (tier == Tier.ALL));
  }

  static Stream<Named<CaseArchive>> gateCases() throws IOException {
    return cases(Tier.GATE);
  }

  static Stream<Named<CaseArchive>> slowCases() throws IOException {
    return cases(Tier.ALL);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("gateCases")
  void gate(CaseArchive each) throws Exception {
    follow(each);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("slowCases")
  @InTier(Tier.ALL)
  void slow(CaseArchive each) throws Exception {
    follow(each);
  }

  private void follow(CaseArchive archive) throws Exception {
    archive.writeTo(root());
    for (String line :
        archive.head().stream().filter(it -> !it.matches("#.*|tier: all|")).toList()) {
      String[] step = line.split(": ", 2);
      String words = said().replace(root() + "/", "").replaceAll("\\s+", " ");
      switch (step[0]) {
        case "needs" -> Tools.require(step[1].split(" ", -1));
        case "jdk" -> runMavenOn(step[1]);
        case "says" -> assertThat(words).contains(step[1]);
        case "omits" -> assertThat(words).doesNotContain(step[1]);
        case "shell" ->
            assertThat(shell(step[1]))
                .as("%s%n%s", line, Files.readString(folder.resolve("shell.txt")))
                .isZero();
        case "exit 0", "exit 0 with gaps", "exit 1", "exit 2" -> {
          int code = farkasInRealTime(arguments(step[1]));
          assertThat(code == ZERO_WITH_GAPS ? "exit 0 with gaps" : "exit " + code)
              .as("%s%n%s", line, said())
              .isEqualTo(step[0]);
        }
        default -> throw new IllegalArgumentException("unknown step: " + line);
      }
    }
  }

  /** The command runs in this process, so paths that start with a dot are made absolute. */
  private List<String> arguments(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.replaceAll(it -> it.startsWith(".") ? root().resolve(it).normalize().toString() : it);
    if (words.getFirst().matches("generate|check|diff") && !words.contains("--out")) {
      words.add(1, "--out=" + output());
    }
    return words;
  }

  /** Maven would otherwise run on the JDK of this test. */
  private void runMavenOn(String release) throws IOException {
    Optional<Path> jdk =
        ProjectFiles.subfolders(Path.of("/usr/lib/jvm")).stream()
            .filter(
                it ->
                    it.toString().contains("-" + release + "-")
                        && Files.exists(it.resolve("bin/javac")))
            .findFirst();
    Tools.require(jdk.isPresent(), "JDK " + release);

    file("mvnw", "#!/bin/sh\nJAVA_HOME=%s exec mvn \"$@\"\n".formatted(jdk.orElseThrow()));
  }
}
