package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Methods, exceptions and the standard library. */
class CppObjectsTest extends CppFixture {
  private static final String PUMP =
      """
      #include <stdexcept>
      namespace ns {
      struct Jam : std::runtime_error { Jam() : std::runtime_error("jam") {} };
      class Pump {
       public:
        explicit Pump(int limit) : limit_(limit) { if (limit < 0) throw std::invalid_argument("limit"); }
        void arm() { armed_ = true; }
        int steps() const { return steps_; }
        int step(unsigned char n) {
          if (!armed_) throw Jam();
          if (full(n)) return -1;
          if (++steps_ == 5) return 5;
          return 0;
        }
       private:
        bool full(int n) const { return steps_ > 0 && n > limit_; }
        int limit_;
        int steps_ = 0;
        bool armed_ = false;
      };
      struct Guard { int &n; ~Guard() { ++n; } };
      int risky(int x, int &n) {
        Guard guard{n};
        if (x == 3) throw Jam();
        if (x == 4) throw 7;
        return x;
      }
      int safe(int x) {
        int n = 0;
        try { risky(x, n); }
        catch (const std::runtime_error &) { if (n != 1) return -9; }
        catch (int e) { if (e == 7) throw; }
        return 0;
      }
      }
      """;

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aMethodIsCalledAfterOthersAndTheirNumberIsNoProof() throws IOException {
    assertThat(notCoveredBy("ns::Pump::step", PUMP, "--strategy", "explore"))
        .containsExactly("++steps_ == 5 true open");

    assertThat(words()).contains("none of the tried call sequences");
    assertThat(suite("ns_Pump_step"))
        .contains(
            "ns::Pump object(",
            "object.arm();",
            "), ns::Jam, \"jam\");",
            "EXPECT_EQ(object.steps(), 1);");
  }

  @Test
  @InTier(Tier.ALL)
  void exceptionsRunDestructorsAndFindTheirHandlers() throws IOException {
    assertThat(notCoveredBy("ns::safe", PUMP))
        .containsExactlyInAnyOrder("n != 1 true infeasible", "e == 7 false infeasible");

    assertThat(suite("ns_safe")).contains("EXPECT_THROW((void)ns::safe(4), int);");
  }

  @Test
  @InTier(Tier.ALL)
  void aConstructorIsAUnit() throws IOException {
    assertThat(notCoveredBy("ns::Pump::Pump", PUMP)).isEmpty();
    assertThat(suite("ns_Pump_Pump")).contains("std::invalid_argument, \"limit\");");
  }

  @Test
  @InTier(Tier.ALL)
  void resultsOfLibraryTypesAreCompared() throws IOException {
    String text =
        """
        #include <optional>
        #include <string>
        std::string name(bool on) { if (on) return "running"; return "off"; }
        std::optional<int> find(int x) { if (x == 4) return 21; return std::nullopt; }
        """;

    assertThat(notCoveredIn(text)).isEmpty();
    assertThat(suite("name")).contains("EXPECT_EQ(name(true), \"running\");");
    assertThat(suite("find")).contains("EXPECT_FALSE(result.has_value());", ", 21);");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void containersAreInputsAndALengthIsNoProof() throws IOException {
    String text =
        """
        #include <array>
        #include <optional>
        #include <vector>
        int fixed(std::optional<short> o, const std::array<char, 2> &a, std::pair<int, bool> p) {
          if (!o) return 0;
          if (*o == 9 && a[1] == 'x' && p.second) return 1;
          if (*o > 40000) return 2;
          return 3;
        }
        int grown(const std::vector<int> &v) {
          if (v.size() == 2 && v[1] == 77) return 1;
          if (v.size() == 90) return 2;
          return 0;
        }
        """;

    assertThat(notCoveredIn(text, "--budget", "4s"))
        .containsExactly("fixed: *o > 40000 true infeasible", "grown: v.size() == 90 true open");
    assertThat(suite("grown")).contains("std::vector<int>{0, 77}");
  }

  @Test
  @InTier(Tier.ALL)
  void aStringIsAnInputButNotEveryString() throws IOException {
    String text =
        """
        #include <string>
        int greet(const std::string &s) {
          if (s == "hi") return 1;
          if (s.size() == 17 && s[0] == 0) return 2;
          return 0;
        }
        """;

    assertThat(notCoveredBy("greet", text, "--strategy", "explore"))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));
    assertThat(suite("greet")).contains("EXPECT_EQ(greet(\"hi\"), 1);");
  }
}
