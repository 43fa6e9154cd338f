package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** The committed folders of commit ba59f508 keep their tests. See compatibility/README.md. */
class LibraryFolderCompatibilityTest extends ProjectFixture {
  private void copy(String project) throws IOException {
    StoredFiles.copy(Path.of("src/test/resources/compatibility/ba59f508", project), root());
  }

  @Test
  @InTier(Tier.FAST)
  void c() throws Exception {
    copy("c");
    isKept("farkas-out/tests/test_tally_library.c", "sizeof(tally *)", "--require=mcdc=100");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(text("farkas-out/tests/Makefile")).contains("farkas_confine.c");
    assertThat(text("farkas-out/tests/CMakeLists.txt")).contains("farkas_confine.c");

    edit("tally.c", "t->sum += amount", "t->sum += amount / 2");
    assertThat(check()).as(said()).isOne();
    assertThat(said()).contains("tally_add_returns_0_for_2");
  }

  @Test
  void cpp() throws Exception {
    copy("cpp");
    Tools.require(shell("pkg-config --exists gtest") == 0, "GoogleTest");
    isKept("farkas-out/tests/test_meter_library.cpp", "Meter(7).level()", "--require=mcdc=100");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void rowsJoinTheTestsOfAnOldCSuite() throws Exception {
    copy("c");
    edit("tally.h", "void tally_free", "int tally_halve(tally *t);\nvoid tally_free");
    edit(
        "tally.c",
        "void tally_free",
        "int tally_halve(tally *t) { return t->sum > 9 ? t->sum /= 2 : -1; }\nvoid tally_free");

    getsRows("farkas-out/tests/test_tally_library.c", "tally_add_returns_0_for_2", "tally_halve");
  }

  @Test
  void rowsJoinTheTestsOfAnOldCppSuite() throws Exception {
    copy("cpp");
    Tools.require(shell("pkg-config --exists gtest") == 0, "GoogleTest");
    edit("meter.h", "int level() const;", "int level() const;\n    int halve();");
    edit(
        "meter.cpp",
        "int Meter::level()",
        "int Meter::halve() { return level_ > 9 ? level_ /= 2 : -1; }\nint Meter::level()");

    getsRows("farkas-out/tests/test_meter_library.cpp", "Meter(7).level()", "halve");
  }

  private void getsRows(String suite, String oldTest, String function) throws Exception {
    assertThat(run("--budget=1s", "--require=mcdc=100")).as(said()).isZero();
    assertThat(said()).doesNotContain("warning");
    assertThat(text(suite)).contains(oldTest).containsPattern("ROW\\(.*" + function);
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(check()).as(said()).isZero();
  }

  @Test
  void java() throws IOException {
    copy("java");
    isKept(
        "src/test/java/shop/PostageFarkasTest.java",
        "Postage.cents(7)",
        "--require=branch=100",
        "--install");
  }

  private void isKept(String suite, String edit, String... options) throws IOException {
    String committed = text(suite);
    assertThat(committed).contains(edit);

    assertThat(check()).as(said()).isZero();
    assertThat(said()).contains("reached 100.00 %: met");

    String[] stored =
        Stream.concat(Stream.of("--budget=1s"), Stream.of(options)).toArray(String[]::new);
    assertThat(run(stored)).as(said()).isZero();
    assertThat(text(suite)).isEqualTo(committed);
  }
}
