package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The native run-time and the machine give scripts the same meaning. */
class CppScriptsTest extends CppFixture {
  private static final String EVERY_PASSING =
      """
      struct P { float x; char c; }; struct E {};
      class alignas(128) A { long long n_ = 0; double d_ = 0; bool b_ = false;
       public:
        void add(long long n, bool b, double d) { if (n > -5 && n < 99) n_ += n; b_ = b; d_ = d; }
        void put(signed char c, P p, E) { if (c < -3 && p.x > 2) n_ = -7; }
        int f(long double l, short s) const { if (n_ == -7 && s < -9) return 1; if (n_ > 150 && b_ && d_ < -1) return 2; return l > 3 ? 3 : 4; }
      #ifdef ASM
        void w() { __asm__ volatile("wfi"); }
      #endif
      };
      """;

  /** Foreign assembly makes the build compile the tables at the end of the file. */
  @ParameterizedTest
  @ValueSource(strings = {"-std=c++17", "-std=c++11 -fno-exceptions -fno-rtti -DASM"})
  @InTier(Tier.GATE)
  void earlierCallsPassEveryKindOfValue(String flags) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "generate",
                source(EVERY_PASSING).toString(),
                "--function=A::f",
                "--budget=20s",
                "--framework=plain",
                "--out=" + results(),
                "--"));
    command.addAll(List.of(flags.split(" ")));

    assertThat(farkas(command.toArray(String[]::new))).as(said()).isZero();

    assertThat(said()).doesNotContain("mismatch");
    assertThat(suite("A_f")).contains(".put(", ".add(");
  }

  @Test
  @InTier(Tier.GATE)
  void theSanitizersKnowTheBoundsOfAnObject() throws IOException {
    String text =
        """
        #include <cstring>
        #include <sstream>
        class Name {
          char text_[4];
         public:
          void set(bool all) {
            std::wostringstream unmodelled;
            std::strcpy(text_, all ? "four" : "one");
          }
        };
        """;

    generate(text, "--function=Name::set", "--budget=2s", "--framework=plain");

    assertThat(words()).contains("access outside the object");
    assertThat(suite("Name_set")).contains("set(false)").doesNotContain("set(true)");
  }
}
