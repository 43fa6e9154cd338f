package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** {@code --callees auto} and {@code real} link a file function by function. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class LinkedCalleesTest extends ProjectFixture {
  private static final String HEADER =
      """
      typedef struct box box;
      box *box_new(int weight);
      int box_weight(const box *b);
      int clamp(int x);
      int transmit(int x);
      int mode(void);
      """;

  private static final String LIBRARY =
      """
      #include <stdlib.h>
      #include "lib.h"
      struct box { int weight; };
      int port_write(int);
      int only_in_unused_code(void);
      static int current;
      static int twice(int x) { return only_in_unused_code() + x; }
      box *box_new(int weight) { box *b = malloc(sizeof *b); if (b) b->weight = weight; return b; }
      int box_weight(const box *b) { return b->weight; }
      int clamp(int x) { return x < 0 ? 0 : x > 9 ? 9 : x; }
      int transmit(int x) { return port_write(x); }
      int mode(void) { return current; }
      void set_mode(m) int m; { current = twice(m); }
      int main(void) { return 0; }
      """;

  @Test
  void autoLinksConstructorsAndHelpersAndStubsTheRestOfTheirFile() throws Exception {
    file("lib.h", HEADER);
    file("lib.c", LIBRARY);
    file(
        "a.c",
        """
        #include "lib.h"
        int heavy(const box *b) { if (box_weight(b) == 77) return 1; return 0; }
        int send(int x) {
          if (clamp(x) > 9) return 2;
          if (transmit(x) < 0) return -1;
          return mode() == 3 ? 1 : 0;
        }
        """);

    assertThat(run("--callees", "auto", "--include", "a.c", "--strengthen=off"))
        .as(said())
        .isZero();

    assertThat(project().at("/targets/infeasible").asInt()).isOne();
    assertThat(withHeader("farkas-out/tests/test_a.c"))
        .contains("box_new(77)", "int transmit(", "int mode(")
        .doesNotContain("int clamp(", "port_write", "only_in_unused_code");
    moveCheckout();
    assertThat(shell("make -C farkas-out/tests test CFLAGS=-O2")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
  }

  @Test
  void autoGoesBackToAStubWhereOnlyAFailingCalleeReachesATarget() throws Exception {
    file("lib.h", HEADER + "int box_add(box *b);\n");
    file(
        "lib.c",
        LIBRARY
                .replace("int weight; };", "int weight; unsigned count; };")
                .replace("malloc(", "calloc(1, ")
            + "int box_add(box *b) { if (b->count == 1000000) return -1; b->count++; return 0;"
            + " }\n");
    file(
        "a.c",
        """
        #include "lib.h"
        int add(box *b) { if (box_add(b) < 0) return 1; return 0; }
        int limit(int x) { if (clamp(x) > 9) return 2; return 0; }
        """);
    String[] options = {"--callees=auto", "--include=a.c", "--strengthen=off", "--budget=1s"};

    assertThat(run(options)).as(said()).isZero();

    assertThat(said()).contains("these callees are stubs, because tests then cover more: box_add");
    assertThat(project().at("/targets/infeasible").asInt()).isOne();
    assertThat(searched()).containsExactly("add", "limit");
    assertThat(withHeader("farkas-out/tests/test_a.c"))
        .contains("Stub for box_add()")
        .doesNotContain("int clamp(");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();

    assertThat(run(options)).as(said()).isZero();
    assertThat(searched()).isEmpty();

    edit("a.c", "int limit(", "int zero(void) { return 0; }\nint limit(");
    assertThat(run(options)).as(said()).isZero();
    assertThat(searched()).doesNotContain("add");
  }

  @Test
  void aRunWithStubsSuggestsAutoWhereAStubCannotGiveThePointer() throws Exception {
    file("lib.h", "struct box { int a; };\nstruct box *box_same(struct box *b);\n");
    file("lib.c", "#include \"lib.h\"\nstruct box *box_same(struct box *b) { return b; }\n");
    file(
        "a.c",
        "#include \"lib.h\"\nint f(struct box *b) { return b && box_same(b) == b ? 1 : 0; }\n");

    run("--include=a.c", "--strengthen=off", "--budget=1s");
    assertThat(said()).contains("Try --callees auto", "(box_same)");

    assertThat(run("--include=a.c", "--strengthen=off", "--callees=auto", "--accept"))
        .as(said())
        .isZero();
  }

  @Test
  void aVariableThatOnlyUnlinkedFunctionsWriteIsNoConstant() throws Exception {
    file("lib.h", HEADER);
    file("lib.c", LIBRARY);
    file("a.c", "int mode(void);\nint f(void) { if (mode() == 3) return 1; return 0; }\n");

    assertThat(run("--callees", "real", "--include", "a.c", "--strengthen=off"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);

    assertThat(project().at("/targets/infeasible").asInt()).isZero();
    assertThat(said()).contains("initial");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void aFaultInALinkedFileIsNamedFromTheRoot() throws Exception {
    file("src/lib.c", "int share(int n) { return 100 / n; }\nint unused(void) { return 0; }\n");
    file("a.c", "int share(int);\nint f(int x) { return share(x - 4); }\n");
    Path out = folder.resolve("elsewhere");

    farkas(
        "generate",
        root().toString(),
        "--out=" + out,
        "--include=a.c",
        "--callees=auto",
        "--strengthen=off",
        "--all-findings");

    assertThat(said()).contains(" src/lib.c:1:").doesNotContain("../", "not found");
    assertThat(out.resolve("modules/a/result.json"))
        .content()
        .doesNotContain("..src/", "linked/a/..");
  }

  @Test
  void aSingleCppFileIsOfferedTheOptionWith() throws Exception {
    run(file("a.cpp", "int f(int x) { return x; }\n"), "--callees=real", "--strengthen=off");

    assertThat(said()).contains("--callees real finds no other file", "--with");
  }
}
