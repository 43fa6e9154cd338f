package org.farkas.cli.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.base.FrontEndPass;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.junit.jupiter.api.Test;

/** What a project run does with too little time, and with more. */
@WithoutLibrarySearch
class ProjectBudgetTest extends ProjectFixture {
  private static final String LOCK =
      "int lock(unsigned key) { if (key * 2654435761u == 123456789) return 1; return 0; }\n";

  @Test
  @Unstrengthened
  void moreTimeGoesOnWithTheOpenTargets() throws IOException {
    file("lock.c", LOCK + "int sign(int x) { return x < 0 ? -1 : 1; }\n");

    assertThat(run("--total-budget=100ms")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(said()).contains("--total-budget");

    assertThat(run("--total-budget=100ms")).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(searched()).isEmpty();

    assertThat(run("--total-budget=10s")).as(said()).isZero();
    assertThat(searched()).containsExactly("lock");
  }

  @Test
  void aBudgetThatCannotPayForCompilingSaysSoAndLeavesFilesToTheNextRun() throws IOException {
    file("a.c", "int a(int x) { return x; }\n");
    file("b.c", "int b(int x) { return x; }\n");
    List<String> command =
        List.of(
            "generate",
            root().toString(),
            "--out=" + output(),
            "--total-budget=1ms",
            "--jobs=1",
            "--library=off");

    assertThat(farkasInRealTime(command)).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(said()).contains("compiling alone takes about", "no time was left to compile it");
    assertThat(searched()).containsExactly("a");

    assertThat(farkasInRealTime(command)).as(said()).isZero();
    assertThat(searched()).containsExactly("b");
  }

  @Test
  @Unstrengthened
  void filesThatAreReadAheadClaimInOrderAndReportTheirErrorsOnce() throws IOException {
    file("shared.h", "static inline int sign(int x) { return x < 0 ? -1 : 1; }\n");
    for (String name : List.of("a", "b", "d")) {
      file(name + ".c", "#include \"shared.h\"\nint " + name + "(int x) { return sign(x); }\n");
    }
    file("c.c", "int c(void) { return missing; }\n");

    assertThat(
            farkasInRealTime(
                List.of(
                    "generate",
                    root().toString(),
                    "--out=" + output(),
                    "--jobs=7",
                    "--library=off")))
        .as(said())
        .isEqualTo(2);

    assertThat(
            said().lines().filter(line -> line.startsWith("farkas:") && line.contains("'missing'")))
        .hasSize(1);
    assertThat(searched()).containsExactlyInAnyOrder("a", "b", "d", "sign");
    assertThat(output().resolve("modules/a/sign")).exists();
    assertThat(FrontEndPass.counts().get(root().resolve("d.c")))
        .containsEntry(FrontEndPass.BITCODE, 1);
  }

  @Test
  void theConstantsOfCallSitesProveTheTargetsOfAHelper() throws IOException {
    file(
        "sum.c",
        """
        static unsigned sum(const unsigned char *bytes, unsigned size, int mode) {
          unsigned total = 0;
          for (unsigned i = 0; i < size; i++) {
            if (mode == 3) total ^= bytes[i];
            total += bytes[i];
          }
          return total;
        }
        unsigned plain(const unsigned char *bytes, unsigned size) { return sum(bytes, size, 1); }
        """);

    assertThat(run()).as(said()).isZero();

    assertThat(output().resolve("modules/sum/plain/certificates/intervals-1.json")).exists();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }
}
