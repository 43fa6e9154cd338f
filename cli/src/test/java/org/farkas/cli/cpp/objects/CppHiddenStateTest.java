package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Members that are not public: proofs for any of their values, and tests that use them. */
@WithoutLibrarySearch
class CppHiddenStateTest extends CppFixture {
  private static final String HEATER =
      """
      struct Bus { virtual int read() = 0; };
      class Base {
       public:
        int level = 0;
       protected:
        virtual int onValue(int value) = 0;
        int scaled() const { return level; }
        int scaled(int by) const { return by > 3 ? level : 0; }
      };
      class Heater : public Base {
       public:
        int dead() const { if (count_ > 10) { if (count_ < 5) return 2; return 1; } return 0; }
        int aliased(int &x) { count_ = 1; x = 2; if (count_ == 2) return 1; return 0; }
        int related(Base &other) { level = 1; other.level = 2; if (level == 2) return 1; return 0; }
        int viaBus() { if (bus_) { if (bus_->read() == 5) return 1; } return 0; }
        int hot() const { if (mode_ == Mode::hot) return 1; return 0; }
        int use(int x) { return count_ == 81 ? inner(x) : 0; }
        void store() { later_ = [](int y) { if (y == 3) return 1; return 0; }; }
       private:
        enum class Mode { cold, hot };
        int onValue(int value) override { if (value < 18) return 1; return 0; }
        int inner(int x) const { if (x > count_) { if (x <= count_) return 2; return 1; } return 0; }
        Bus *bus_ = nullptr;
        int count_ = 0;
        Mode mode_ = Mode::cold;
        int (*later_)(int) = nullptr;
      };
      """;

  @Test
  @InTier(Tier.ALL)
  void deadCodeIsProvedAndHandlersAreCalled() throws IOException {
    List<String> left = project();

    assertThat(left)
        .filteredOn(each -> each.endsWith(" infeasible"))
        .containsExactlyInAnyOrder("count_ < 5 true infeasible", "x <= count_ true infeasible");
    assertThat(left).noneMatch(each -> each.matches("(value < 18|by > 3|scaled).*"));
    assertThat(tests())
        .contains("call_protected_Base_onValue(object, ")
        .doesNotContain("_private_");
    assertCertified();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void privateAccessCoversWhatIsLeftAndIsMarked() throws IOException {
    List<String> left = project("--private-access");

    assertThat(left).noneMatch(each -> each.matches("(count_ > 10|mode_|x > count_).*"));
    assertThat(tests())
        .containsPattern("// Private access.*\\n.*Heater_hot(_|, )returns_1")
        .doesNotContainPattern("// Private access.*\\n.*Heater_hot(_|, )returns_0")
        .contains("set_private_Heater_mode(object, 1");
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
  }

  private List<String> project(String... options) throws IOException {
    Stream<String> fixed =
        Stream.of(
            "generate",
            source(HEATER).toString(),
            "--out=" + results(),
            "--budget=1s",
            "--strengthen=off",
            "--framework=plain",
            "--format=none");
    assertThat(farkas(Stream.concat(fixed, Stream.of(options)).toList())).as(said()).isLessThan(2);
    return notCovered(
        new ObjectMapper().readTree(results().resolve("modules/unit/result.json").toFile()));
  }

  private String tests() throws IOException {
    return Files.readString(results().resolve("tests/test_unit.cpp"));
  }
}
