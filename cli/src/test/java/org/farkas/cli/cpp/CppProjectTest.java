package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A project run with C and C++ files. */
@WithoutLibrarySearch
class CppProjectTest extends ProjectFixture {
  @Test
  void bothLanguagesGetSuitesThatMakeRunsAndThatAreReused() throws Exception {
    file("scale.c", "int scale(int x) { return x > 9 ? 9 : x; }\n");
    file(
        "include/pump.hpp",
        """
        extern "C" int scale(int);
        namespace ns {
        class Pump {
         public:
          int step(int n);
         private:
          bool full(int n) const { if (n == 7) return true; return false; }
        };
        }
        """);
    file(
        "pump.cpp",
        """
        #include "pump.hpp"
        int ns::Pump::step(int n) { if (full(scale(n))) return 1; return 0; }
        """);
    String[] options = {"--framework", "plain", "--", "-std=c++14"};

    assertThat(run(options)).as(said()).isZero();

    assertThat(searched()).containsExactlyInAnyOrder("scale", "ns::Pump::step", "ns::Pump::full");
    assertThat(project().at("/targets/covered")).isEqualTo(project().at("/targets/total"));
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(shell("grep -rq ns::Pump::full farkas-out/report")).isZero();

    assertThat(run(options)).as(said()).isZero();
    assertThat(searched()).isEmpty();

    edit("pump.cpp", "return 1", "return 2");
    assertThat(shell("make -C farkas-out/tests test")).isNotZero();
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aChangedResultIsReportedButANewMethodIsNot() throws Exception {
    file(
        "pump.cpp",
        """
        class Pump {
         public:
          int level() const { return level_; }
          void step(int n) { if (n > 5) level_ = 2; }
         private:
          int level_ = 0;
        };
        """);
    assertThat(run("--framework", "plain")).as(said()).isZero();

    edit("pump.cpp", " private:", "  void set(int level) { level_ = level; }\n private:");
    assertThat(run("--framework", "plain")).as(said()).isZero();
    assertThat(said()).doesNotContain("Changed behaviour");

    edit("pump.cpp", "level_ = 2", "level_ = 3");
    assertThat(run("--framework", "plain")).isNotZero();
    assertThat(said()).contains("Changed behaviour", "object.level() is 3, expected 2");
  }
}
