package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The instances of templates as units, and libraries that have only headers. */
@WithoutLibrarySearch
class CppTemplatesTest extends ProjectFixture {
  private static final String RING =
      """
      template <class T, int N> class Ring {
       public:
        using Value = T;
        bool push(const Value &v) { if (n_ == N) return false; a_[n_++] = v; return true; }
        static bool fits(int n) { return n <= N; }
        friend bool operator==(const Ring &a, const Ring &b) { return a.n_ == b.n_; }
       private:
        T a_[N] = {};
        int n_ = 0;
      };
      """;

  private int plain(Path path, String... options) {
    return run(
        path,
        Stream.concat(Stream.of("--framework", "plain"), Stream.of(options))
            .toArray(String[]::new));
  }

  private List<String> gaps(String verdict) throws IOException {
    return project().findParents("line").stream()
        .filter(each -> each.path("verdict").asText().equals(verdict))
        .map(each -> each.get("function").asText())
        .toList();
  }

  @Test
  @InTier(Tier.ALL)
  void theAdviceForAnUnusedTemplateNamesTheInstanceThatTheHeaderOffers() throws Exception {
    file(
        "limit.hpp",
        """
        namespace lib {
        template <int N> struct Other {};
        template <int N> struct Limit { static bool fits(int n) { return n <= N; } };
        using Third = Other<3>;
        using Small = Limit<4>;
        inline int version() { return 1; }
        }
        """);

    assertThat(plain(root())).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(project().at("/untested/0").toString()).contains("as in --instantiate lib::Small");
    assertThat(plain(root(), "--instantiate", "lib::Small")).as(said()).isZero();
    assertThat(farkas("replay", output().toString())).as(said()).isZero();
    assertThat(plain(root(), "--instantiate", "lib::Limit")).isEqualTo(2);
    assertThat(said()).contains("--instantiate 'lib::Limit' does not compile");
  }

  @Test
  @InTier(Tier.ALL)
  void instancesShareTheTargetsOfTheirTemplate() throws Exception {
    file(
        "lib.hpp",
        RING
            + """
            enum class Mode { slow, fast };
            template <Mode M> int speed(int v) { return M == Mode::fast ? v : 0; }
            template <class T> int sign(T v) { return v < 0 ? -1 : 1; }
            template <class T> int large(T v) { return v > 300 ? 1 : 0; }
            template <class T> int kind(T v) {
              if constexpr (sizeof(T) == 1) return v == 7 ? 1 : 0; else return v == 700 ? 2 : 0;
            }
            template <class T> struct Text { int length() const { return value.size(); } T value; };
            template <class T> int never(T) { return 0; }
            template <bool Checked> class Gate {
              int check(int v) { return Checked ? v : count_; }
              int count_ = 0;
             public:
              int pass(int v) { return check(v); }
            };
            struct Coin {
              explicit Coin(int cents) : cents_(cents) {}
              friend bool operator<(Coin a, Coin b) { return a.cents_ < b.cents_; }
             private:
              int cents_;
             public:
              template <class T> T as() const { return cents_ > 9 ? 9 : T(cents_); }
            };
            """);
    file(
        "use.cpp",
        """
        #include "lib.hpp"
        int use(Ring<short, 2>, Text<int>) {
          return speed<Mode::slow>(1) + speed<Mode::fast>(1) + sign(1u) + sign(1) + large('a')
              + kind('a') + kind(1L) + Coin(1).as<char>() + Gate<true>().pass(1);
        }
        """);

    assertThat(plain(root())).as(said()).isEqualTo(ZERO_WITH_GAPS);
    assertThat(project().get("untested").findValuesAsText("function"))
        .containsExactly("Text::length", "never");
    assertThat(said()).contains("nothing instantiates this template");
    assertThat(project().at("/files/0/targets/open").asInt()).as(said()).isZero();
    assertThat(gaps("infeasible")).containsExactly("large", "Gate::check");
    assertThat(text("farkas-out/tests/test_use.cpp"))
        .contains("Ring<short, 2> object", "sign<int>(-", "kind<long>(", "as<char>()");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aProofEndsWhenAnotherFileCanInstantiateTheTemplate() throws Exception {
    file("large.hpp", "template <class T> int large(T v) { return v > 300 ? 1 : 0; }\n");
    file("a.cpp", "#include \"large.hpp\"\nint a(char c) { return large(c); }\n");
    assertThat(plain(root())).as(said()).isZero();
    assertThat(gaps("infeasible")).containsExactly("large");

    file("b.cpp", "#include \"large.hpp\"\nint b(int n) { return large(n); }\n");
    plain(root(), "--exclude", "b.cpp");
    assertThat(gaps("infeasible")).isEmpty();
    assertThat(gaps("open")).containsExactly("large");
  }

  @Test
  @InTier(Tier.ALL)
  void everyFileTestsItsOwnInstancesAndEachTargetCountsOnce() throws Exception {
    file(
        "size.hpp",
        """
        template <class T> int large(T v) { return v > 300 ? 1 : 0; }
        template <class T> int huge(T v) { return v > 70000 ? 1 : 0; }
        template <class T> int wide(T v) { return v.n > 300 ? 1 : 0; }
        """);
    String start = "#include \"size.hpp\"\nstruct Item { %s n; };\n";
    file(
        "a.cpp",
        start.formatted("char") + "int a() { return large('a') + huge('a') + wide(Item{}); }");
    file(
        "b.cpp",
        start.formatted("int")
            + "int b() { return large('a') + large(1) + huge(short{}) + wide(Item{}); }");

    assertThat(plain(root(), "--criterion", "branch")).as(said()).isZero();

    assertThat(gaps("infeasible")).containsExactly("huge");
    assertThat(project().at("/targets/total").asInt()).isEqualTo(6);
    assertThat(project().at("/targets/covered").asInt()).isEqualTo(5);
    assertThat(text("farkas-out/tests/test_b.cpp")).contains("large<int>(", "wide<Item>(");
    assertThat(output().resolve("modules/b/large_char")).doesNotExist();
    assertThat(farkas("explain", output().toString(), "size.hpp:2")).as(said()).isZero();
    assertThat(said()).contains("infeasible", "huge<char>", "huge<short>");
    assertThat(farkas("certify", output().toString())).as(said()).isZero();

    // The unchanged file takes over the instance that the other one no longer makes.
    file("a.cpp", "#include \"size.hpp\"\nint a() { return huge(1); }");
    assertThat(plain(root(), "--criterion", "branch", "--accept")).as(said()).isZero();
    assertThat(gaps("infeasible")).isEmpty();
    assertThat(output().resolve("modules/b/large_char")).exists();
  }

  @Test
  @InTier(Tier.ALL)
  void aLibraryOfHeadersIsTestedWithTheRequestedInstances() throws Exception {
    file("include/lib/ring.h", "#pragma once\n" + RING);
    file(
        "include/lib/all.hpp", "#include <lib/ring.h>\ntemplate <class T> T id(T x) { return x; }");
    file("farkas.yaml", "instantiate: ['Ring<int, 1>', 'id<float>', 'Rung<int>']\n");

    assertThat(plain(root())).as(said()).isEqualTo(2);
    assertThat(said()).contains("--instantiate 'Rung<int>' adds no unit");
    assertThat(project().at("/targets/covered")).isEqualTo(project().at("/targets/total"));
    assertThat(searched()).contains("Ring::push", "id");
    assertThat(shell("make -C farkas-out/tests test")).isZero();

    file("farkas.yaml", "instantiate: ['Ring<int, 1>', 'Ring<void, 1>']\n");
    assertThat(plain(root())).isEqualTo(2);
    assertThat(said()).contains("--instantiate 'Ring<void, 1>' does not compile");
  }

  @Test
  @InTier(Tier.ALL)
  void theHeaderOfAFileThatIsLeftOutIsNotTested() throws Exception {
    file("other.h", "inline int sign(int v) { return v < 0 ? -1 : 1; }\n");
    file("other.cpp", "#include \"other.h\"\nint one() { return sign(1); }\n");
    file("mine.cpp", "#include \"other.h\"\nint two() { return 2; }\n");

    assertThat(plain(root(), "--include", "mine.cpp")).as(said()).isZero();

    assertThat(project().at("/targets/total").asInt()).isOne();
  }

  @Test
  @InTier(Tier.ALL)
  void aHeaderIsCppWhenItsIncludersAreAndATemplateNamesItsInstances() throws Exception {
    Path header = file("ring.h", RING + "template class Ring<int, 1>;\n");
    file("main.cpp", "#include \"ring.h\"\n");

    assertThat(plain(header, "--function", "Ring::push")).as(said()).isZero();
    assertThat(said()).contains("Ring<int, 1>::push");
  }
}
