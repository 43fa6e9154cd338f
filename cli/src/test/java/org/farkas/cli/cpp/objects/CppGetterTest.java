package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Farkas observes an object without covering its getters. */
@WithoutLibrarySearch
class CppGetterTest extends ProjectFixture {
  private static final String SOURCE =
      """
      struct Padding { long bytes = 7; };
      class Sized {
       protected:
        char first_ = 1;
        int size_ = 5;
       public:
        int size() const { return size_; }
      };
      template <class T> class Span : public Padding, public Sized {
       public:
        T one() const { return 1; }
        void drop() { size_--; }
      };
      template class Span<int>;
      """;

  @Test
  @InTier(Tier.ALL)
  void onlyTestsThatCallAGetterCoverIt() throws Exception {
    Path source = file("span.cpp", SOURCE);

    assertThat(run(source, "--framework", "plain", "--strengthen", "off")).isZero();

    JsonNode result =
        new ObjectMapper().readTree(output().resolve("modules/span/result.json").toFile());
    assertThat(result.get("items"))
        .filteredOn(item -> item.get("text").asText().equals("size"))
        .singleElement()
        .satisfies(
            item ->
                assertThat(item.get("tests"))
                    .isNotEmpty()
                    .allMatch(test -> test.asText().contains("Sized_size")));
  }
}
