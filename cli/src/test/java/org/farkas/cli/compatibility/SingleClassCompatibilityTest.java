package org.farkas.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.cli.fixtures.StoredFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The folders of earlier runs of one Java class keep their tests. See compatibility/README.md. */
class SingleClassCompatibilityTest extends ProjectFixture {
  private static final String PRICE = "farkas-out/shop.Price/tests/shop/PriceTest.java";
  private static final String TAX = "farkas-out/shop.Tax/tests/shop/TaxTest.java";

  @BeforeEach
  void copy() throws IOException {
    StoredFiles.copy(Path.of("src/test/resources/compatibility/single-classes"), root());
  }

  private int checkAll() {
    return farkas("check", "--out", output().toString());
  }

  @Test
  void aCheckComparesEachClassAndChangesNoCommittedFile() throws IOException {
    file("shop/Untested.java", "package shop; class Untested { int one() { return 1; } }");
    assertThat(checkAll()).as(said()).isZero();
    assertThat(said()).contains("Price.java", "Tax.java").doesNotContain("Untested");
    assertThat(output().resolve("shop.Price/scenarios.jsonl")).doesNotExist();

    edit("shop/Tax.java", "7", "8");
    assertThat(farkas("check", "--out", output().toString(), "--class=shop.Tax")).isOne();
    assertThat(said()).contains("Changed behaviour", "but was:<8>").doesNotContain("Price");
  }

  @Test
  void generatedValuesChangeOnlyOnRequestAndEditedOnesNever() throws IOException {
    String price = text(PRICE);
    String tax = text(TAX);
    edit("shop/Price.java", "450", "999");
    edit("shop/Tax.java", "7", "8");
    Path source = root().resolve("shop/Price.java");

    assertThat(run(source, "--budget=1s")).as(said()).isOne();
    assertThat(said()).contains("Changed behaviour").doesNotContain("TaxTest");
    assertThat(text(PRICE)).isEqualTo(price);

    assertThat(run(source, "--budget=1s", "--accept")).as(said()).isZero();
    assertThat(text(PRICE)).contains("999").doesNotContain("450");

    assertThat(run("--class=shop.Tax", "--budget=1s", "--accept")).as(said()).isOne();
    assertThat(said()).contains("Edited tests are yours to fix");
    assertThat(text(TAX)).isEqualTo(tax).contains("assertEquals(26, ");
  }
}
