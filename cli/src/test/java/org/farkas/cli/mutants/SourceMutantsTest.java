package org.farkas.cli.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For 200 seeded mutants of the examples, {@code generate} reports a failing test exactly if {@code
 * make test} fails. Each example is generated and built once, and each mutant gets a copy.
 */
@WithoutLibrarySearch
class SourceMutantsTest extends ProjectFixture {
  private static final Path EXAMPLES = Path.of("../examples").toAbsolutePath().normalize();
  private static final long SEED = 20_261_229;
  private static final int MUTANTS = 200;

  /** C++ takes ten times as long for each mutant. */
  private static final int MUTANTS_OF_CPP = 5;

  private static final String CPP_SOURCE = "heater/src/heater.cpp";
  private static final List<String> C_SOURCES =
      List.of(
          "charger/src/charger.c",
          "charger/src/command.c",
          "greenhouse/src/climate.c",
          "greenhouse/src/frame.c",
          "greenhouse/src/sensor.c",
          "list/queue.c",
          "pump/pump.c",
          "strings/setting.c",
          "stub/thermostat.c");

  private static final Map<String, String> OPERATORS =
      Map.of(
          "<", "<=", "<=", "<", ">", ">=", ">=", ">", "==", "!=", "!=", "==", "&&", "||", "||",
          "&&", "+", "-", "+=", "-=");

  /** Group 1 is what a mutant changes. The alternatives before it skip what must stay. */
  private static final Pattern PLACE =
      Pattern.compile(
          "(?s:/\\*.*?\\*/)|//.*|#include.*|case .*?:|\"[^\"]*\"|'[^']*'"
              + "|((?<= )(?:[<>]=?|[=!]=|&&|\\|\\||\\+=?)(?= )|(?<![\\w.])\\d+(?![\\w.]))");

  private static final String MAKE = "make -C farkas-out/tests test CFLAGS=-DFARKAS_SECONDS=10";

  @TempDir static Path generated;

  record Mutant(String source, int offset, String from, String to) {}

  static Stream<Mutant> mutants() throws IOException {
    return Stream.concat(
        draw(C_SOURCES, MUTANTS - MUTANTS_OF_CPP), draw(List.of(CPP_SOURCE), MUTANTS_OF_CPP));
  }

  private static Stream<Mutant> draw(List<String> sources, int count) throws IOException {
    List<Mutant> all = new ArrayList<>();
    for (String source : sources) {
      String text = Files.readString(EXAMPLES.resolve(source));
      for (MatchResult place : PLACE.matcher(text).results().toList()) {
        String from = place.group(1);
        if (from != null && OPERATORS.containsKey(from)) {
          all.add(new Mutant(source, place.start(), from, OPERATORS.get(from)));
        } else if (from != null) {
          all.add(new Mutant(source, place.start(), from, "(" + from + " + 1)"));
          all.add(new Mutant(source, place.start(), from, "(" + from + " + 2)"));
        }
      }
    }
    Collections.shuffle(all, new Random(SEED));
    return all.subList(0, count).stream();
  }

  @ParameterizedTest
  @Sampled(every = 50)
  @MethodSource("mutants")
  void generateReportsAFailingTestExactlyIfMakeFails(Mutant mutant) throws Exception {
    String name = mutant.source().substring(mutant.source().indexOf('/') + 1);
    checkOut(mutant.source(), name);
    String suites = "cat farkas-out/tests/test_*.c* | ";
    assertThat(shell(suites + "cksum > ../suites.txt")).isZero();
    file(
        name,
        new StringBuilder(text(name))
            .replace(mutant.offset(), mutant.offset() + mutant.from().length(), mutant.to())
            .toString());

    boolean makeFails = shell(MAKE) != 0;
    int code = run(root().resolve(name), "--budget=20ms", "--strengthen=off", "--format=none");

    assertThat(project().get("failures")).as(said()).isEmpty();
    List<String> changes = project().findValuesAsText("difference");
    assertThat(changes.stream().anyMatch(each -> !each.startsWith("dropped: ")))
        .as(said())
        .isEqualTo(makeFails);
    if (makeFails) {
      assertThat(code).as(said()).isOne();
      assertThat(shell(suites + "cksum | cmp - ../suites.txt")).isZero();
    }
  }

  /** Makes the project a copy of an example, with the passing suite of one of its files. */
  private void checkOut(String source, String name) throws Exception {
    Files.createDirectories(root());
    Path saved = generated.resolve(source);
    if (Files.exists(saved)) {
      assertThat(shell("cp -a '%s'/. .".formatted(saved))).isZero();
      return;
    }
    Path example = EXAMPLES.resolve(Path.of(source).getName(0));
    assertThat(shell("cp -r '%s'/. . && rm -rf farkas-out".formatted(example))).isZero();
    assertThat(run(root().resolve(name), "--budget=300ms", "--format=none"))
        .as(said())
        .isLessThan(2);
    assertThat(shell(MAKE)).isZero();
    assertThat(shell("mkdir -p '%1$s' && cp -a . '%1$s'".formatted(saved))).isZero();
  }
}
