package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --callees} and {@code --with} link whole files with a C++ file. */
@NullMarked
@InTier(Tier.ALL)
@WithoutLibrarySearch
class CppLinkingTest extends ProjectFixture {
  private static final String[] FAST = {"--strengthen=off", "--framework=plain", "--budget=2s"};

  @BeforeEach
  void library() throws IOException {
    file(
        "lib.hpp",
        """
        extern "C" int clamp(int x);
        int port_read(int pin);
        int sense();
        extern int offset;
        namespace geo {
        struct TooWide {};
        class Box {
         public:
          explicit Box(int width);
          virtual ~Box();
          int area() const;
         private:
          int squared() const { if (width_ == 5) return 26; return width_ * width_; }
          int width_;
        };
        }
        """);
    file(
        "box.cpp",
        """
        #include "lib.hpp"
        static int start() { return 7; }
        static int base = start();
        int offset = 0;
        namespace geo {
        Box::Box(int width) : width_(width) { if (width > 99 || width < 0) throw TooWide(); }
        Box::~Box() = default;
        int Box::area() const { return squared() + base; }
        }
        """);
    file("clamp.c", "int clamp(int new) { return new > 9 ? 9 : new; }\n");
    file(
        "sense.cpp",
        """
        #include "lib.hpp"
        static int base = 1;
        int sense() { return port_read(base) == 40 ? 3 : 0; }
        int main() { return 1; }
        """);
    file(
        "a.cpp",
        """
        #include "lib.hpp"
        static int base = 2;
        int fits(int width) {
          try {
            if (geo::Box(width).area() == 151) return base;
          } catch (const geo::TooWide &) {
            if (offset == 4) return -1;
          }
          return 0;
        }
        int limit(int x) { if (clamp(x) > 9) return 1; return 0; }
        int alarm_on() { if (sense() == 3) return 1; return 0; }
        """);
  }

  private int runFast(String... options) {
    return run(Stream.concat(Stream.of(options), Stream.of(FAST)).toArray(String[]::new));
  }

  @Test
  void realRunsConstructorsInitialisersAndCFilesAndStubsWhatNoFileDefines() throws Exception {
    assertThat(runFast("--callees=real", "--include=a.cpp", "--exclude=*.hpp")).as(said()).isZero();
    assertThat(said()).doesNotContain("mismatch");
    assertThat(project().at("/targets/infeasible").asInt()).isOne();
    assertThat(withHeader("farkas-out/tests/test_a.cpp"))
        .contains("EXPECT_EQ(fits(12), 0);", "port_read(", "-x c ../../clamp.c")
        .doesNotContain("Box::area", " sense() {");
    moveCheckout();
    assertThat(shell("make -C farkas-out/tests test CFLAGS=-O2")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();

    edit("clamp.c", "> 9 ? 9", "> 9 ? 10");
    assertThat(farkas("certify", output().toString())).isNotZero();
  }

  @Test
  void autoKeepsStubsForAFileThatNeedsWhatTheProjectLacks() throws Exception {
    assertThat(runFast("--callees=auto", "--include=a.cpp", "--exclude=*.hpp")).as(said()).isZero();
    assertThat(text("farkas-out/tests/Makefile"))
        .contains("box.cpp", "clamp.c")
        .doesNotContain("sense.cpp");
  }

  @Test
  void anInlineFunctionThatOnlyALinkedFileRunsIsNotProvedDead() throws Exception {
    Path box = root().resolve("box.cpp");
    String[] options = {
      "--function=fits", "--scope=all", "--with=" + box, "--framework=plain", "--strengthen=off"
    };
    assertThat(run(root().resolve("a.cpp"), options)).as(said()).isZero();
    assertThat(said()).doesNotContain("width_ == 5");
  }

  @Test
  void aSecondDefinitionIsReported() throws Exception {
    Path other = file("twice.cpp", "int limit(int) { return 0; }\n");
    assertThat(run(root().resolve("a.cpp"), "--function=limit", "--with=" + other)).isEqualTo(2);
    assertThat(said()).contains("limit(int) is defined in");
  }
}
