package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Methods whose classes or parameters tests cannot name. */
@WithoutLibrarySearch
class CppUnnamedTypesTest extends ProjectFixture {
  @Test
  @InTier(Tier.ALL)
  void aContainerGivesTestsItsIteratorsAndProxies() throws Exception {
    file(
        "unit.cpp",
        """
        class Bits {
          class Ref {
           public:
            Ref(unsigned &word, int index) : word_(word), mask_(1u << (index & 7)) {}
            int value() const { return word_ & mask_ ? 1 : 0; }
           private:
            unsigned &word_, mask_;
          };
          unsigned word_ = 0;
         public:
          Ref at(int index) { return Ref(word_, index); }
          void fill(unsigned word) { word_ = word; }
        };
        class Stack {
          struct Position { int index; };
          int size_ = 0;
         public:
          Position begin() const { return {0}; }
          Position end() const { return {size_}; }
          void push() { ++size_; }
         protected:
          int top(int fallback) const { return size_ > 0 ? size_ : fallback; }
         public:
          int height() const { return size_ > 0 ? top(0) : 0; }
          void erase(Position first, Position last) {
            if (first.index != last.index) size_ -= last.index - first.index;
          }
        };
        """);

    assertThat(run(root(), "--framework", "plain")).as(said()).isZero();

    assertThat(said()).contains("a method that is not public");
    assertThat(text("farkas-out/tests/test_unit.cpp"))
        .contains(" = the_bits.at(", ".begin(), ", ".end());");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void theEndOfAnIntervalIsAValueAndAnEmptyStringDeclaresNoFunction() throws Exception {
    file(
        "unit.cpp",
        """
        #include <string>
        struct Time { explicit Time(int s) : seconds(s) {} const int seconds; };
        class Interval {
         public:
          Time end() const { return Time(10); }
          int isNoon(Time t) const { return t.seconds == 43200 ? 1 : 0; }
        };
        class Name {
          bool empty_ = false;
         public:
          explicit Name(const std::string &text) { if (text.empty()) empty_ = true; }
          Name(const Name &) = default;
          bool empty() const { return empty_; }
        };
        """);

    assertThat(run(root(), "--framework", "plain")).as(said()).isZero();

    assertThat(project().at("/targets/notInSuite").asInt()).as(said()).isZero();
    assertThat(text("farkas-out/tests/test_unit.cpp")).doesNotContain("object(std::string());");
  }
}
