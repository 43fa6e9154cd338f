package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.farkas.base.Resources;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What the observers in a file's own program find for its suite. */
@WithoutLibrarySearch
class CppObserversTest extends CppFixture {
  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void eachKindOfValueIsComparedAndBadGettersAreSkipped() throws IOException {
    farkas(
        "generate",
        source(Resources.text(getClass(), "observed.cpp")).toString(),
        "--out=" + results(),
        "--framework=plain",
        "--budget=1s",
        "--format=none");

    assertThat(Files.readString(results().resolve("tests/test_unit.cpp")))
        .contains(
            "EXPECT_TRUE(&result == &object);",
            "ASSERT_EQ(object.names().count(\"k\"), 1u);",
            "EXPECT_EQ(object.ids().at(-2), \"x\");",
            "EXPECT_EQ(object.bump(), 1);",
            "std::runtime_error, \"no luck\");",
            "ASSERT_TRUE(std::get<1>(result).has_value());",
            "EXPECT_EQ(journal[0], 5);",
            "(send_stub, {-1, 2}, 2, \"tag\", \"name\", 0.5, Mode::On);",
            "(draw_stub, /*x=*/1, /*y=*/2, {3, 4});",
            "EXPECT_STREQ(out, \"abc\");\n  std::free(out);",
            "EXPECT_EQ(out->y, 9);\n  delete out;",
            "EXPECT_ELEMENTS(result, 1, 2, 3);\n  delete[] result;",
            "EXPECT_EQ(result->mode(), Mode::Off);",
            "delete result;",
            "= farkas_heap<",
            ".set, 170);",
            "EXPECT_EQ(result.twice(), 42);",
            "EXPECT_EQ(result.seven(), 7);")
        .containsOnlyOnce("farkas_ignore_leaks farkas_leaks;")
        .doesNotContain(
            ".unset",
            "result->x()",
            "result->far()",
            "result->angry()",
            "result.length()",
            "result.where()");
    assertThat(words()).doesNotContain("it frees");
  }
}
