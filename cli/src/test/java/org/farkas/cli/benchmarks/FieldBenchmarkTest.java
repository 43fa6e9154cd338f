package org.farkas.cli.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;
import static org.farkas.cli.fixtures.Programs.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code benchmarks/benchmark field} on a project whose figures can be counted by hand. */
@InTier(Tier.ALL)
class FieldBenchmarkTest {
  /** Five targets, four branches and three mutants; the second comparison is never true. */
  private static final String SOURCE =
      """
      int same(unsigned char a, unsigned char b) {
        if (a != b) return a;
        if (a != b) return b;
        return 7;
      }
      """;

  @TempDir Path folder;

  @BeforeEach
  void prepare() throws Exception {
    String tools = "bwrap --unshare-all --ro-bind / / clang-19 --version && llvm-cov-19 --version";
    Tools.require(
        run(folder, "sh", "-c", tools + " && echo usable || true").contains("usable"),
        "a working bubblewrap, clang-19 and llvm-19");
    Path project = Files.createDirectories(folder.resolve("acme/same"));
    Files.writeString(project.resolve("same.c"), SOURCE);
    Files.writeString(
        project.resolve("compile_commands.json"),
        """
        [{"directory": ".", "file": "same.c", "arguments": ["gcc", "-c", "same.c"]}]
        """);
    run(project, "sh", "-c", "git init -q && git add .");
    String tree = run(project, "git", "write-tree").strip();
    String entry =
        """
        {"repository": "acme/same", "commit": "%s", "language": "c", "set": "%s",
         "embedded": true, "sources": ["."], "files": ["same.c"]}
        """;
    Files.writeString(
        folder.resolve("field.json"),
        "[" + entry.formatted(tree, "work") + "," + entry.formatted(tree, "blind") + "]");
  }

  @Test
  void aSuiteIsMeasuredWithoutFarkas() throws Exception {
    assertThat(field("work", withoutLibrarySearch()))
        .contains(
            "| acme/same | 5 of 5 | 0 of 1 | 3 of 4 | 3 of 3 | 3 of 3 | 1 of 1 |",
            "| all proofs | 1 | 0 | 0 |");
  }

  @Test
  void testsOnABoardAreCountedAndALostRunIsZero() throws Exception {
    assertThat(field("work", CHECKOUT.resolve("farkas"), "--board=cortex-m3"))
        .containsPattern("acme/same . 1 of 1 . (\\d+) . \\1 \\(100.0 %\\) . 0 . 0 . 0 . 4 of 4 ");
    assertThat(field("blind", Path.of("/bin/false"), "--board=cortex-m3"))
        .contains("| sum | 0 of 1 | 0 |", ": 0.0 % passed")
        .doesNotContain("acme");
  }

  @Test
  void aCrashCountsAsZeroAndTheBlindSetShowsOnlyTotals() throws Exception {
    assertThat(field("blind", Path.of("/bin/false")))
        .contains("| sum | 0 of 5 | 1 of 1 | 0 of 4 | 0 of 3 | – | 0 of 1 |")
        .doesNotContain("acme");
  }

  @Test
  void theKeptFolderListsSurvivorsAndSanitizerErrors() throws Exception {
    Path tests = Files.createDirectories(folder.resolve("delivered/tests"));
    Files.writeString(
        tests.resolve("weak.c"),
        """
        #include "%s"
        int main(void) { int most = 2147483647; most += same(1, 1); return same(1, 2) != 1; }
        """
            .formatted(folder.resolve("acme/same/same.c").toRealPath()));
    Files.writeString(
        tests.resolve("Makefile"), "weak:\n\t$(CC) $(CFLAGS) weak.c $(LDFLAGS) -o $@\n");
    Files.writeString(
        tests.resolveSibling("project.json"),
        "{\"files\": [{\"file\": \"same.c\", \"suite\": \"tests/weak.c\"}]}");
    Path launcher = script("for last; do :; done; cp -R ../../delivered \"${last#--out=}\"");
    assertThat(field("work", launcher, "--keep=kept")).contains("| 1 of 3 | 1 of 3 | 0 of 1 |");
    assertThat(Files.readAllLines(folder.resolve("kept/acme/same/survivors.txt")))
        .map(line -> line.substring(line.indexOf("same.c")))
        .containsExactly(
            "same.c:3: `!=` to `==` at column 9: if (a != b) return b;",
            "same.c:4: `7` to `8` at column 10: return 7;");
    assertThat(folder.resolve("kept/acme/same/sanitizers-weak.c.txt"))
        .content()
        .contains("signed integer overflow");
  }

  /** The launcher reports fixed findings, and copies the file that it gets. */
  @Test
  void anUndoneFixIsFoundOnlyByRankOneOfItsKindInItsFunction() throws Exception {
    Path project = folder.resolve("acme/same");
    String commit = "git add . && git -c user.name=a -c user.email=a@b commit -qm a";
    String faulty = "static int get(int *p) {\n  return *p;\n}\nint use() { return get(0); }\n";
    Files.writeString(project.resolve("same.c"), faulty);
    run(project, "sh", "-c", commit);
    Files.writeString(project.resolve("same.c"), SOURCE);
    run(project, "sh", "-c", commit);
    Files.writeString(
        folder.resolve("fixes.json"),
        """
        [{"repository": "acme/same", "commit": "HEAD", "file": "same.c", "functions": ["get"],
          "kind": "NULL_POINTER"}]
        """);
    String findings =
        """
        {"findings": [
          {"file": "same.c", "line": 4, "rank": 1, "kind": "null pointer dereference"},
          {"file": "same.c", "line": 2, "rank": 1, "kind": "signed integer overflow"},
          {"file": "same.c", "line": 2, "rank": %d, "kind": "null pointer dereference"}]}
        """;
    Path launcher =
        script(
            "echo \"$*\" | cat - same.c >'%1$s/seen'; mkdir ../out; cp '%1$s/project.json' ../out"
                .formatted(folder));
    Files.writeString(folder.resolve("project.json"), findings.formatted(3));
    assertThat(field("work", launcher, "--fixes", "--callees=real"))
        .contains("| `get` | no | 3 | same.c:2: null pointer dereference |", "0 of 1 faults");
    assertThat(folder.resolve("seen")).content().contains("--callees=real", faulty);
    assertThat(project.resolve("same.c")).hasContent(SOURCE);
    Files.writeString(folder.resolve("project.json"), findings.formatted(1));
    assertThat(field("work", launcher, "--fixes")).contains("| `get` | yes | 1 |", "1 of 1 faults");
  }

  /** The test covers the entry and two of the four outcomes; one is left and one is infeasible. */
  @Test
  void existingTestsLeaveOneTestToGenerate() throws Exception {
    ownTests("return same(1, 1) != 7;");
    Path baseline = Files.createDirectories(folder.resolve("baseline/acme/same/out"));
    Files.writeString(baseline.resolveSibling("generate.txt"), "");
    Files.writeString(baseline.resolve("project.json"), "{\"files\": [{\"tests\": 4}]}");
    Path farkas = withoutLibrarySearch();
    assertThat(field("work", farkas, "--existing", "--baseline=baseline", "--strengthen=off"))
        .containsPattern("acme/same . 3 of 5 . 5 of 5 . 1 of 4 . [\\d.]+ s / [\\d.]+ s")
        .contains("| acme/same | 2 of 4 | 2 of 4 | 4 | 0 |");
    assertThat(folder.resolve("acme/same/tests")).doesNotExist();
  }

  /** The launcher delivers a proof without --existing, and with it a test that may reach that. */
  @Test
  void aProofThatAnExistingTestContradictsFailsTheRun() throws Exception {
    ownTests("return 0;");
    Path module = Files.createDirectories(folder.resolve("delivered/modules/same"));
    String target =
        """
        {"key": "same.c:same:d%d.c0.true", "file": "same.c", "line": 3, "text": "a != b",
         "outcome": "true", "verdict": "infeasible", "byExistingTests": true, "tests": ["check"]}
        """;
    Files.writeString(
        folder.resolve("delivered/project.json"),
        "{\"files\": [{\"gaps\": [%s, %s]}]}".formatted(target.formatted(1), target.formatted(2)));
    Files.writeString(module.resolve("result.json"), "{\"items\": [" + target.formatted(1) + "]}");
    script("for last; do :; done; cp -R ../../delivered \"${last#--out=}\"");
    String command =
        "\"$0\" field --folder=. --manifest=field.json --launcher=launcher --existing"
            + " --skip=plain,llvm-cov; echo exit $?";

    assertThat(run(folder, "sh", "-c", command, CHECKOUT + "/benchmarks/benchmark"))
        .contains("| all proofs | 2 | 2 | 1 |", "exit 1")
        .containsOnlyOnce("is proved infeasible, but 'check' reaches it");
  }

  @Test
  void aCrashWithExistingTestsCountsAsZero() throws Exception {
    ownTests("return 0;");
    assertThat(field("blind", Path.of("/bin/false"), "--existing"))
        .contains("| sum | 0 of 5 | 0 of 5 | – | – |")
        .doesNotContain("acme");
  }

  /** The test makes one more call in the build for llvm-cov, which nothing can explain. */
  @Test
  void eachDifferenceFromLlvmCovHasACause() throws Exception {
    Path project = folder.resolve("acme/same");
    Files.writeString(
        project.resolve("same.c"),
        """
        #include <assert.h>
        #define BOTH(a, b) ((a) && (b))
        #define SIGN(name) int name(int a) { return a < 0 ? -1 : 1; }
        #define EXPECT(a, value) (__builtin_expect((a), (value)))
        #define LIKELY(a) EXPECT((a) != 0, 1)
        SIGN(one)
        SIGN(two)
        int same(int a, int b) {
          assert(a >= 0);
          if (!(a > 1) || (b == 5)) return 1;
          if (BOTH(a > 2, b > 2)) return 2;
          if (b > 7 && !(a == 3 && b == 9)) return 3;
          while (LIKELY(a > 2)) { a--; }
          switch (b) { case 1: return 4; }
          return 0;
        }
        int extra(int a) { return a ? 3 : 5; }
        """);
    Path manifest = folder.resolve("field.json");
    String tree = run(project, "sh", "-c", "git add . && git write-tree").strip();
    Files.writeString(manifest, Files.readString(manifest).replaceAll("[0-9a-f]{40}", tree));
    ownTests(
        "same(0, 0); same(2, 1); same(3, 0); same(3, 3); one(1); two(-1);"
            + " if (getenv(\"LLVM_PROFILE_FILE\")) extra(1); return 0;");
    Path launcher =
        script(
            """
            shift
            for word; do shift; [ "$word" = --existing ] || set -- "$@" "$word"; done
            exec '%s/farkas' measure "$@"
            """
                .formatted(CHECKOUT));
    assertThat(field("blind", launcher, "--existing", "--skip=plain"))
        .contains(
            "| label not taken | 2 | 0 |",
            "| system macro |",
            "| nested | 0 | 3 |",
            "| unexplained: only llvm-cov covers the outcome | 1 | 0 |")
        .containsOnlyOnce("unexplained:")
        .doesNotContain("same.c", "acme");
  }

  private void ownTests(String body) throws Exception {
    Path project = folder.resolve("acme/same");
    Files.writeString(
        project.resolve("test.c"),
        "#include <stdlib.h>\n#include \"same.c\"\nint main(void) { " + body + " }\n");
    Files.writeString(
        project.resolve("field-tests.properties"), "build=cc test.c -o tests\ntest=./tests\n");
  }

  /** A launcher for the figures that are counted for the suite of one file. */
  private Path withoutLibrarySearch() throws Exception {
    return script(
        """
        [ "$1" != generate ] || set -- "$@" --library=off
        exec '%s/farkas' "$@"
        """
            .formatted(CHECKOUT));
  }

  private Path script(String text) throws Exception {
    Path script = Files.writeString(folder.resolve("launcher"), "#!/bin/sh\n" + text + "\n");
    run(folder, "chmod", "+x", script.toString());
    return script;
  }

  private String field(String set, Path launcher, String... options) throws Exception {
    List<String> words =
        new ArrayList<>(
            List.of(
                CHECKOUT + "/benchmarks/benchmark",
                "field",
                "--language=c",
                "--folder=.",
                "--manifest=field.json",
                "--set=" + set,
                "--launcher=" + launcher));
    words.addAll(List.of(options));
    return run(folder, words.toArray(String[]::new));
  }
}
