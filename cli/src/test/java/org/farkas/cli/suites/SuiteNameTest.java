package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A suite never takes the base name of a file of the project. */
@WithoutLibrarySearch
class SuiteNameTest extends ProjectFixture {
  @BeforeEach
  void ceedlingProject() throws IOException {
    file("project.yml", ":project:\n  :build_root: build\n");
    file("src/latch.c", "int latch_opens(int code) { return code == 7 ? 1 : 0; }\n");
    file("src/lamp.c", "int lamp(void) { return 1; }\n");
  }

  private int generateForSources() {
    return farkas(
        "generate", root().resolve("src").toString(), "--out=" + root().resolve("test/farkas"));
  }

  private void assertOnlyLatchHasASuffix() {
    assertThat(root().resolve("test/farkas/tests").toFile().list())
        .filteredOn(name -> name.endsWith(".c"))
        .containsExactlyInAnyOrder("farkas_confine.c", "test_latch_farkas.c", "test_lamp.c");
    assertThat(root().resolve("test/farkas/modules").toFile().list())
        .containsExactlyInAnyOrder("latch", "lamp");
  }

  @Test
  void aTestBesideTheGivenFolderKeepsItsNameAndTheSuiteKeepsItsOwn() throws IOException {
    file("test/test_latch.c", "void test_written_by_hand(void) {}\n");

    assertThat(generateForSources()).as(said()).isZero();
    assertThat(said())
        .contains("test_latch_farkas, because the project has a file test/test_latch.c");
    assertOnlyLatchHasASuffix();

    file("build/test/preprocess/files/test_lamp.c", "/* a copy that the build makes */\n");
    Files.delete(root().resolve("test/test_latch.c"));
    assertThat(generateForSources()).as(said()).isZero();
    assertOnlyLatchHasASuffix();
  }

  @Test
  @InTier(Tier.ALL)
  void aCommittedSuiteTakesItsTestsToTheNewName() throws Exception {
    assertThat(generateForSources()).as(said()).isZero();
    String suite = text("test/farkas/tests/test_latch.c");
    file("test/unit/test_latch.c", "void test_written_by_hand(void) {}\n");

    edit("src/latch.c", "? 1", "? 2");
    assertThat(generateForSources()).as(said()).isOne();
    edit("src/latch.c", "? 2", "? 1");
    assertThat(generateForSources()).as(said()).isZero();

    assertOnlyLatchHasASuffix();
    assertThat(text("test/farkas/tests/test_latch_farkas.c").replace("latch_farkas", "latch"))
        .isEqualToIgnoringWhitespace(suite);
    assertThat(shell("make -C test/farkas/tests test")).isZero();
  }
}
