package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.cli.CommandLineFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The folders of single functions in their last form become extra suites of their files. */
class FunctionFolderCompatibilityTest extends CommandLineFixture {
  private static final Path STORED = CompatibilityFixture.RELEASE.resolveSibling("f87a94b5");
  private static final String OLD_SUITE = "c/farkas-out/fee/tests/test_fee.c";
  private static final String NEW_SUITE = "c/farkas-out/tests/kept_fee/test_fee.c";
  private static final String FAILING = "test_fee_01_returns_minus_1_for_LEAST_minus_1";

  @BeforeEach
  void copyStoredOutput() throws IOException {
    Tools.require("pkg-config", "make");
    StoredFiles.copy(STORED, folder);
  }

  @Test
  void theFolderKeepsItsEditsItsOptionsAndTheProjectBesideIt() throws Exception {
    Files.writeString(folder.resolve("c/farkas-out/fee/tests/mine.h"), "#define MOST 100\n");
    replace(OLD_SUITE, "#include \"../../../fee.c\"", "$0\n#include \"mine.h\"");
    replace(OLD_SUITE, "expect_int(result, 100);", "expect_int(result, MOST);");
    replace(OLD_SUITE, " * fee returns 100 for 101", " * @requirement SRS-7");
    String edited = Files.readString(folder.resolve(OLD_SUITE));
    Map<Path, String> before = files();

    assertThat(farkas("check", "--out", out(), "--require", "branch=100")).as(said()).isZero();
    assertThat(said()).contains("tax.c", "7 of 8 targets covered", "range of level: 0..9");
    assertThat(files()).containsAllEntriesOf(before);

    assertThat(generateFee("--function=fee", "--function=band")).as(said()).isZero();
    assertThat(folder.resolve(NEW_SUITE)).hasContent(edited);
    assertThat(folder.resolve("c/farkas-out/band")).doesNotExist();
    assertThat(ProjectFiles.below(folder.resolve("c/farkas-out/fee"), ""))
        .containsExactly(folder.resolve("c/farkas-out/fee/tests/mine.h"));
    assertThat(farkas("check", "--out", out(), "--require", "branch=100")).as(said()).isZero();
    assertThat(farkas("report", out())).as(said()).isZero();
    assertThat(folder.resolve("c/farkas-out/report/index.html")).content().contains("SRS-7");
    assertThat(farkas("run", out())).as(said()).isZero();
    assertThat(said()).contains("kept_fee/test_fee.c", "kept_band/test_band.c", "test_tax.c");
    assertThat(make()).contains("== test_kept_band", "== test_kept_fee", "== test_tax");
  }

  @Test
  void aChangedSourceIsChangedBehaviourUntilItIsAccepted() throws IOException {
    replace("c/fee.c", "return -1;", "return -2;");

    assertThat(generateFee("--function=fee")).as(said()).isOne();
    assertThat(said()).contains("Changed behaviour", FAILING, "expected -1");
    assertThat(folder.resolve(NEW_SUITE)).hasSameBinaryContentAs(STORED.resolve(OLD_SUITE));

    assertThat(generateFee("--function=fee", "--accept")).as(said()).isZero();
    assertThat(folder.resolve(NEW_SUITE))
        .content()
        .contains("test_fee_02_returns_100_for_101")
        .doesNotContain(FAILING);
    assertThat(ProjectFiles.below(folder.resolve("c/farkas-out/tests"), ".c"))
        .anyMatch(it -> it.endsWith("tests/test_fee.c"));
    assertThat(farkas("check", "--out", out(), "--require", "branch=100")).as(said()).isZero();
  }

  @Test
  void acceptLeavesTheTestsOfAnEditedSuite() throws IOException {
    replace(OLD_SUITE, "expect_int(result, -1);", "expect_int(result, -5);");

    assertThat(generateFee("--function=fee", "--accept")).as(said()).isOne();

    assertThat(said()).contains(FAILING, "fix or delete it");
    assertThat(folder.resolve(NEW_SUITE)).content().contains("expect_int(result, -5);");
  }

  @Test
  void aSuiteForOtherMacrosIsComparedButEarnsNoCoverage() {
    assertThat(generateFee("--function=fee", "--", "-DLEAST=200")).as(said()).isLessThan(1);

    assertThat(said()).contains("kept_fee/test_fee.c earns no coverage");
    assertThat(folder.resolve("c/farkas-out/tests/test_fee.c")).exists();
  }

  @Test
  void theTestsOfADeletedFileGoOnlyWithAccept() throws IOException {
    assertThat(generateFee("--function=fee")).as(said()).isZero();
    Files.delete(folder.resolve("c/fee.c"));
    String project = folder.resolve("c").toString();

    assertThat(farkas("generate", project, "--out", out())).as(said()).isOne();
    assertThat(said()).contains(FAILING, "fee.c no longer exists");
    assertThat(folder.resolve(NEW_SUITE)).exists();

    assertThat(farkas("generate", project, "--out", out(), "--accept")).as(said()).isZero();
    assertThat(folder.resolve(NEW_SUITE).getParent()).doesNotExist();
  }

  @Test
  void withoutTheSourceNothingChanges() throws IOException {
    Files.delete(folder.resolve("c/fee.c"));
    Map<Path, String> before = files();

    assertThat(farkas("generate", folder.resolve("c/tax.c").toString(), "--out", out()))
        .isEqualTo(2);

    assertThat(said()).contains("cannot be converted without its source fee.c");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  @InTier(Tier.ALL)
  void theTestsOfACppMethodCountByTheirText() {
    String out = folder.resolve("cpp/farkas-out").toString();

    assertThat(farkas("check", "--out", out, "--require", "mcdc=100")).as(said()).isZero();

    assertThat(said()).contains("3 of 3 targets covered by 2 tests");
  }

  private String out() {
    return folder.resolve("c/farkas-out").toString();
  }

  private int generateFee(String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("generate", folder.resolve("c/fee.c").toString(), "--out", out()));
    arguments.addAll(List.of(options));
    return farkas(arguments);
  }

  /** In the new text, {@code $0} stands for the old one. */
  private void replace(String file, String old, String now) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertThat(text).contains(old);
    Files.writeString(folder.resolve(file), text.replace(old, now.replace("$0", old)));
  }

  private Map<Path, String> files() {
    Map<Path, String> hashes = new TreeMap<>();
    ProjectFiles.walk(folder, _ -> true, it -> hashes.put(it, ContentHash.ofFile(it)));
    return hashes;
  }

  private String make() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("make", "-C", out() + "/tests", "test")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
