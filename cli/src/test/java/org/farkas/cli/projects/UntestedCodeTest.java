package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Code that a project run does not test is counted and named, and fails a requirement. */
@WithoutLibrarySearch
class UntestedCodeTest extends ProjectFixture {
  private static final String SIGN = "int sign(int x) { return x < 0 ? -1 : 1; }\n";

  private List<String> untested(String member) throws IOException {
    return project().get("untested").findValuesAsText(member);
  }

  @Test
  @InTier(Tier.ALL)
  void templatesThatNothingInstantiatesHaveOpenTargets() throws IOException {
    file(
        "queue.hpp",
        """
        inline int capacity() { return 2; }
        template <class T> struct Queue {
          bool put(T) { if (size == 2) return false; ++size; return true; }
          int size = 0;
        };
        template <class T> T unused(T x) { return x; }
        """);
    file("queue.cpp", "#include \"queue.hpp\"\n");
    String[] options = {
      "--framework", "plain", "--require", "mcdc=10", "--format", "junit,lcov,cobertura,sarif"
    };

    for (int i = 0; i < 2; i++) {
      assertThat(run(options)).as(said()).isEqualTo(1);
      assertThat(untested("function")).containsExactly("Queue::put", "unused");
      assertThat(project().at("/targets/total").asInt()).isEqualTo(5);
      assertThat(project().at("/targets/open").asInt()).isEqualTo(4);
      assertThat(out.toString())
          .contains("20.0 % of all targets", "queue.hpp:3: Queue::put, unused: no tested function")
          .contains("reached 20.00 %: not met, because some code is not tested");
    }
    assertThat(searched()).isEmpty();
    assertThat(text("farkas-out/report/index.html"))
        .contains("<strong>20.0 %</strong>", "<td>Queue::put</td>");
    assertThat(text("farkas-out/report/junit.xml")).contains("not tested: no tested function");
    assertThat(text("farkas-out/report/findings.sarif")).contains("Queue::put");
    assertThat(text("farkas-out/report/coverage.info"))
        .contains("FNDA:0,Queue::put", "BRF:4", "BRH:0");
    assertThat(text("farkas-out/report/cobertura.xml"))
        .contains("lines-valid=\"3\"", "lines-covered=\"1\"");

    // Older versions stored no list of what a module leaves out.
    Files.delete(output().resolve("modules/queue/scope.json"));
    file("farkas.yaml", "justify: [{function: 'Queue::put', reason: tested by hand}]\n");
    assertThat(run(options)).as(said()).isEqualTo(1);
    assertThat(untested("function")).hasSize(2);
    assertThat(project().at("/requirements/0/reached").asInt()).isEqualTo(50);

    file("farkas.yaml", "justify: [{file: queue.hpp, reason: tested by hand}]\n");
    assertThat(run(options)).as(said()).isZero();
    assertThat(project().at("/targets/justified").asInt()).isEqualTo(4);
  }

  @Test
  @InTier(Tier.ALL)
  void theConfigurationNamesCppFunctionsAsTheSourceDoes() throws IOException {
    file(
        "a.cpp",
        """
        template <class T> struct Box;
        template <class T> struct Box<T *> { ~Box() {} };
        template <class T> T twice(T x) { return x + x; }
        template <class T> T twice(T x, T y) { return x + y; }
        struct Meter { int level(int x) { return x > 5 ? 1 : 0; } };
        """);
    file(
        "farkas.yaml",
        """
        files: {a.cpp: {functions: {'Meter::level': {range: {x: 0..5}}}}}
        justify:
          - {function: twice, reason: unused}
          - {function: 'Box::~Box', reason: unused}
        """);

    assertThat(run("--framework", "plain", "--require", "mcdc=100")).as(said()).isZero();

    assertThat(project().at("/targets/infeasible").asInt()).isEqualTo(1);
    assertThat(project().at("/targets/justified").asInt()).isEqualTo(3);
  }

  @Test
  void aFailedFileAndAHeaderThatNothingIncludesMustBeExcludedOrJustified() throws IOException {
    file("a.c", SIGN);
    file("old/broken.c", "int f( {\n");
    file("include/<b>.h", "static inline int twice(int x) { return 2 * x; }\n");

    assertThat(run("--require", "mcdc=1")).as(said()).isEqualTo(2);
    assertThat(untested("file")).containsExactly("include/<b>.h", "old/broken.c");
    assertThat(out.toString()).contains("at most 60.0 %", "not met").doesNotContain("100.0");
    assertThat(text("farkas-out/report/index.html"))
        .contains("at most 60.0 %", "include/&lt;b&gt;.h");

    file("farkas.yaml", "justify: [{file: old, reason: needs the vendor's compiler}]\n");
    assertThat(run()).as(said()).isEqualTo(1);
    assertThat(run("--require", "mcdc=100", "--exclude", "include")).as(said()).isZero();
    assertThat(out.toString()).contains("old/broken.c: needs the vendor's compiler");
  }

  @Test
  @InTier(Tier.ALL)
  void lambdasAndDecisionsWithoutTargetsAreNamed() throws IOException {
    file(
        "a.cpp",
        """
        int (*const table[])(int) = {[](int x) { return x > 1 ? 1 : 0; }};
        struct Hooks { void (*none)() = [] {}; int (*one)() = [] { return 1; }; };
        int other(int x) { return x ?: 3; }
        int kept(int x) { static const auto f = [](int y) { return y < 0 ? 1 : 2; }; return f(x); }
        int local(int x) { return [](int y) { return y < 0 ? 1 : 2; }(x); }
        """);
    file("b.cpp", "int (*hook)(int) = [](int x) { return x > 1 ? 1 : 0; };\n");

    assertThat(run("--framework", "plain", "--require", "mcdc=1")).as(said()).isEqualTo(3);

    assertThat(untested("function")).containsExactly("table", "Hooks::one", "other", "kept");
    assertThat(untested("file")).endsWith("b.cpp");
  }

  @Test
  @InTier(Tier.ALL)
  void unsupportedDecisionsOfExcludedHeadersAreNotMentioned() throws IOException {
    file("vendor.hpp", "inline int orThree(int x) { return x ?: 3; }\n");
    file("a.cpp", "#include \"vendor.hpp\"\nint own(int x) { return x > orThree(1) ? 1 : 0; }\n");

    assertThat(run("--framework", "plain", "--exclude", "vendor.hpp")).as(said()).isZero();

    assertThat(said()).doesNotContain("vendor.hpp");
  }

  @Test
  void aRunWithoutTargetsMeetsNoRequirement() throws IOException {
    file("a.c", "const int table[] = {1};\n");
    file("b.c", "#ifdef OTHER\n" + SIGN + "#endif\n");

    assertThat(run("--require", "mcdc=100")).as(said()).isEqualTo(1);

    assertThat(out.toString()).contains("not met, because the run has no targets");
    assertThat(text("farkas-out/report/index.html"))
        .contains("No targets")
        .doesNotContain("100.0 %");
  }

  @Test
  @InTier(Tier.ALL)
  void aTemplateCountsOnceInTheFileThatCallsItAndRefusedFunctionsAreNamed() throws IOException {
    file(
        "size.hpp",
        """
        template <class T> struct Size { static int of() { return 1; } };
        template <class T> struct Size<T *> { static int of() { return 2; } };
        """);
    file("one.h", "static inline int one(void) { return 1; }\n");
    file(
        "a.cpp",
        """
        #include "size.hpp"
        #include "one.h"
        int main() {}
        struct Row { Row() = delete; virtual ~Row(); };
        int sum(Row) { return 1; }
        """);
    file("c.c", "#include \"one.h\"\n");
    file(
        "b.cpp",
        "#include \"size.hpp\"\nint both() { return Size<int>::of() + Size<int *>::of(); }\n");

    assertThat(run("--framework", "plain", "--require", "mcdc=50")).as(said()).isZero();

    assertThat(said()).contains("reached 83.33 %: met");
    assertThat(untested("function")).containsExactly("sum");
    assertThat(project().at("/targets/total").asInt()).isEqualTo(6);
    assertThat(project().at("/targets/covered").asInt()).isEqualTo(5);
  }
}
