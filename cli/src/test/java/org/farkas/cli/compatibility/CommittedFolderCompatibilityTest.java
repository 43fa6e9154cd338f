package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.farkas.report.json.JsonSchema;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** The committed folders and the diff of commit 4be7d481 open. See compatibility/README.md. */
@InTier(Tier.FAST)
class CommittedFolderCompatibilityTest extends ProjectFixture {
  private void copy(String project) throws IOException {
    StoredFiles.copy(Path.of("src/test/resources/compatibility/4be7d481", project), root());
  }

  @Test
  void c() throws IOException {
    copy("c");
    isKept("tests/test_valve.c", "expect_int(LIMIT, 80);", "mcdc", "--", "-DLIMIT=80");

    edit("valve.c", "return demand", "return demand + 1");
    assertThat(check()).as(said()).isOne();
    assertThat(said()).contains("valve_opening_returns_3");
  }

  @Test
  void cpp() throws Exception {
    copy("cpp");
    Tools.require(shell("pkg-config --exists gtest") == 0, "GoogleTest");
    isKept("tests/test_meter.cpp", "EXPECT_EQ(Meter().level(), 1);", "mcdc");
  }

  @Test
  void java() throws IOException {
    copy("java");
    isKept("shop.Postage/tests/shop/PostageTest.java", "Postage.cents(7)", "branch", "--budget=1s");
  }

  private void isKept(String suite, String edit, String criterion, String... options)
      throws IOException {
    String committed = text("farkas-out/" + suite);
    assertThat(committed).contains(edit, "@requirement SRS-1");

    assertThat(check("--require=" + criterion + "=100")).as(said()).isZero();
    assertThat(text("farkas-out/report/index.html"))
        .contains("SRS-1", "Has an edited test", "Has no test");

    assertThat(run(options)).as(said()).isZero();
    assertThat(text("farkas-out/" + suite)).isEqualTo(committed);
  }

  @Test
  void theCertificateOfADiffHoldsUntilTheCodeChanges() throws IOException {
    copy("diff");
    Path diff = output().resolve("diff");
    assertThat(
            JsonSchema.validate(
                Path.of("../docs/formats/diff.schema.json"),
                RecordJson.tree(diff.resolve("diff.json"))))
        .isEmpty();

    assertThat(farkas("certify", diff.toString())).as(said()).isZero();
    assertThat(said()).contains("1 of 1 certificate confirmed");

    edit("new/fare.c", ">= 500", ">= 499");
    assertThat(farkas("certify", diff.toString())).as(said()).isEqualTo(2);
    assertThat(said()).contains("fare.c has changed");
  }
}
