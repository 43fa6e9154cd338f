package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.base.text.CLexer;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the verdicts of {@code farkas diff} against native runs of all inputs, and against suites.
 */
@InTier(Tier.FAST)
@WithoutLibrarySearch
class DiffOracleTest extends DiffFixture {
  /**
   * Prints a line for each function, with a hash of its effects on each input; 0 if it is
   * undefined.
   */
  private static final String ENUMERATION =
      """
      #include <setjmp.h>
      #include <signal.h>
      #include <stdio.h>
      #include "unit.c"
      int g;
      static unsigned long long hash;
      static sigjmp_buf back;
      void emit(int v) { hash = (hash ^ hash >> 29 ^ (unsigned) v) * 0x9e3779b97f4a7c15ull + 1; }
      static void trapped(int number) { siglongjmp(back, 1); }
      int main(void) {
        int (*all[])PARAMETERS = {NAMES};
        signal(SIGILL, trapped);
        for (unsigned f = 0; f < sizeof all / sizeof *all; f++, puts("")) {
          for (int bits = 0; bits < 1024; bits++) {
            g = bits >> 8;
            hash = 0x243f6a8885a308d3ull;
            if (sigsetjmp(back, 1)) hash = 0; else { emit(all[f](bits & 15, bits >> 4 & 15)); emit(g); }
            printf("%llx ", hash);
          }
        }
      }
      """;

  private static final Map<String, String> MUTATIONS =
      Map.of(
          " < ", " <= ", " > ", " >= ", " >= ", " > ", " <= ", " < ", " == ", " != ", " != ",
          " == ", " && ", " || ", " || ", " && ", " + ", " - ", "++", "--");

  @Test
  void aFewGeneratedPairs() throws IOException {
    compare(0, 20);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 40);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @InTier(Tier.ALL)
  void twoThousandGeneratedPairs(int seed) throws IOException {
    compare(seed, 50);
  }

  private void compare(int seed, int count) throws IOException {
    List<String> names = IntStream.range(0, count).mapToObj(i -> "f" + i).toList();
    List<String> texts = names.stream().map(new GeneratedChanges(seed)::function).toList();
    file("unit.c", GeneratedChanges.DECLARATIONS + String.join("", texts));
    Files.writeString(
        folder.resolve("all.c"),
        ENUMERATION
            .replace("PARAMETERS", GeneratedChanges.PARAMETERS)
            .replace("NAMES", String.join(", ", names)));
    List<String[]> before = enumerated("old");
    List<String[]> after = enumerated("new");

    assertThat(diff("--budget=300ms", "--library=" + (seed % 2 == 0 ? "on" : "off")))
        .as(said())
        .isOne();

    Map<String, String> verdicts = verdicts();
    assertThat(verdicts).containsOnlyKeys(names).containsValue("same");
    assertThat(verdicts.values()).containsAnyOf("result", "memory", "calls");
    for (int f = 0; f < count; f++) {
      String[] was = before.get(f);
      String[] now = after.get(f);
      List<String> changed =
          IntStream.range(0, was.length)
              .filter(i -> !was[i].equals(now[i]))
              .mapToObj(i -> was[i])
              .distinct()
              .toList();
      String verdict = verdicts.get(names.get(f));
      switch (verdict) {
        case "same" -> assertThat(changed).as("same: %s", texts.get(f)).isSubsetOf("0");
        case "fixed-fault" -> assertThat(changed).as("fixed: %s", texts.get(f)).contains("0");
        case "open" -> {}
        default ->
            assertThat(changed).as("%s: %s", verdict, texts.get(f)).anyMatch(it -> !it.equals("0"));
      }
    }
    System.out.println(
        "verdicts: "
            + verdicts.values().stream()
                .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting())));
  }

  private List<String[]> enumerated(String version) {
    ToolRun run =
        shell(
            folder,
            "%s -w -c -fPIE -fsanitize=undefined -fsanitize-trap=undefined -I%s all.c; cc all.o; ./a.out"
                .formatted(ClangTools.unpacked().clang(), version));
    assertThat(run.exitCode()).as(run.output()).isZero();
    return run.output().lines().map(it -> it.split(" ", -1)).toList();
  }

  @ParameterizedTest
  @InTier(Tier.ALL)
  @ValueSource(strings = {"pump/pump.c", "list/queue.c", "strings/setting.c", "stub/thermostat.c"})
  void noKilledMutantIsTheSame(String example) throws IOException {
    Path original = Path.of("../examples", example);
    for (Path each : ProjectFiles.entries(original.getParent())) {
      file(each.getFileName().toString(), Files.readString(each));
    }
    assertThat(farkas("generate", project().toString(), "--out=" + folder.resolve("suite")))
        .as(said())
        .isLessThan(2);
    String text = Files.readString(original);
    int killed = 0;
    for (MatchResult each :
        Pattern.compile(" [<>=!&|+]+ |\\+\\+")
            .matcher(CLexer.masked(text))
            .results()
            .filter(it -> MUTATIONS.containsKey(it.group()))
            .toList()) {
      String mutant =
          text.substring(0, each.start())
              + MUTATIONS.get(each.group())
              + text.substring(each.end());
      Files.writeString(project().resolve(original.getFileName()), mutant);
      if (shell(folder.resolve("suite/tests"), "make clean test").output().contains("not ok")) {
        killed++;
        assertThat(diff("--budget=300ms")).as("%s%s", mutant, said()).isOne();
      }
    }
    assertThat(killed).isPositive();
    System.out.println("killed mutants: " + killed);
  }
}
