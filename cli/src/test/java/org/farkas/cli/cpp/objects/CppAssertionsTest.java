package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Which changes of the source fail a C++ suite, and which do not. */
@WithoutLibrarySearch
class CppAssertionsTest extends CppFixture {
  private static final String SANITIZERS = "-fsanitize=address,undefined";

  private static final String TILL =
      """
      #include <map>
      #include <stdexcept>
      #include <string>
      #define FULL 28
      enum class Mode { Off, Fast };
      struct Reading { int low, high; };
      struct Bus {
        virtual int read(int address) = 0;
        virtual void write(const unsigned char *data, int size) = 0;
        virtual void log(const std::string &line, Mode mode, const Reading &reading) = 0;
      };
      class Till {
       public:
        explicit Till(Bus &bus) : bus_(bus) { bus_.log("start", Mode::Off, {0, 0}); }
        virtual bool open() const { return open_; }
        int twice() const { return 2 * total_; }
        int unset() const { return unset_; }
        int slot(int index) const { return slots_[index]; }
        const char *state() const { return state_; }
        const std::map<std::string, int> &stock() const { return stock_; }
        int add(int count) {
          if (count < 0) throw std::invalid_argument("negative");
          if (count > 100) return -FULL;
          open_ = true;
          state_ = "busy";
          total_ = 11;
          slots_[1] = 12;
          stock_["tea"] = 13;
          unsigned char frame[2] = {14, 15};
          bus_.write(frame, 2);
          bus_.log("added", Mode::Fast, {16, 17});
          return bus_.read(18) - bus_.read(18);
        }
       private:
        Bus &bus_;
        bool open_ = false;
        const char *state_ = "idle";
        int total_ = 0, slots_[2] = {}, unset_;
        std::map<std::string, int> stock_;
      };
      """;

  private static final String FILTER =
      """
      #include <vector>
      class Counted { protected: int errors_{}; };
      class Filter : public Counted {
       public:
        void step(int value) {
          last_ = value; errors_++; count_++; mode_ = Busy; history_.push_back(value);
        }
        void reset() {
          last_ = 0; errors_ = 0; count_ = 0; cache_ = 0; mode_ = Idle; history_.clear();
        }
        int count() const { return count_; }
       private:
        enum Mode { Idle, Busy } mode_{};
        int last_{}, count_{};
        mutable int cache_{};
        std::vector<int> history_;
      };
      """;

  private String output = "";

  private void generated(String text, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of("--framework", "plain", "--budget", "1s"));
    all.addAll(List.of(options));
    assertThat(generate(text, all.toArray(String[]::new))).as(said()).isLessThan(2);
  }

  /** Whether a suite passes for a source. */
  private boolean passes(Path suite, String text, String flag) throws Exception {
    source(text);
    String program = folder.resolve("program").toString();
    assertThat(run("g++", flag, "-fno-sanitize-recover=all", "-o", program, suite.toString()))
        .as(output)
        .isZero();
    return run(program) == 0;
  }

  private int run(String... command) throws Exception {
    Path log = folder.resolve("log.txt");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
    output = Files.readString(log);
    return process.exitValue();
  }

  @Test
  void aVirtualGetterAndAnInexactResultAreCompared() throws IOException {
    generated(
        """
        extern "C" double sin(double);
        class Probe {
         public:
          virtual bool healthy() const { return ok_; }
          double feed() { ok_ = true; return 2 * sin(0.5); }
         private:
          bool ok_ = false;
        };
        """,
        "--function",
        "Probe::feed");

    assertThat(suite("Probe_feed"))
        .contains(
            "EXPECT_NEAR(object.feed(), 0.958851077208406, 1e-9);",
            "EXPECT_TRUE(object.healthy());");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void whatAMethodProducesIsAssertedAndAccidentsAreNot() throws Exception {
    generated(TILL, "--function", "Till::add");
    Path suite = results().resolve("tests/test_unit.cpp");

    assertThat(suite("Till_add"))
        .contains(
            "std::invalid_argument, \"negative\");",
            ", -FULL);",
            "EXPECT_TRUE(object.open());",
            "EXPECT_STREQ(object.state(), \"busy\");",
            "EXPECT_EQ(object.twice(), 22);",
            "EXPECT_EQ(object.slot(1), 12);",
            "EXPECT_EQ(object.stock().at(\"tea\"), 13);",
            "EXPECT_CALLED_WITH(FakeBus_read_stub, 18);")
        .doesNotContain("unset()", "\"start\"", "FakeBus_read_stub.calls()");
    String harmless =
        TILL.replace(
                "return bus_.read(18) - bus_.read(18);",
                "int rest = bus_.read(18); rest -= bus_.read(18); bus_.read(18); return rest;")
            .replace("bus_.log(\"start\", Mode::Off, {0, 0});", "");
    assertThat(passes(suite, harmless, SANITIZERS)).as(output).isTrue();
    for (String change : List.of("15}=>16}", "17}=>18}", "added=>Added", "negative=>bad")) {
      String[] words = change.split("=>", 2);
      assertThat(passes(suite, TILL.replace(words[0], words[1]), "-O0")).as(change).isFalse();
    }
  }

  @Test
  @InTier(Tier.ALL)
  void privateStateIsComparedAfterCallsThatSetIt() throws Exception {
    generated(FILTER, "--function", "Filter::reset", "--strengthen=on", "--", "-std=c++11");
    Path suite = results().resolve("tests/test_unit.cpp");

    assertThat(suite("Filter_reset"))
        .contains("EXPECT_EQ(private_last_(object), 0);", "EXPECT_EQ(object.count(), 0);")
        .doesNotContain("private_count_", "private_cache_");
    assertThat(passes(suite, FILTER, SANITIZERS)).as(output).isTrue();
    for (String statement :
        List.of("last_ = 0;", "errors_ = 0;", "mode_ = Idle;", "history_.clear();")) {
      assertThat(passes(suite, FILTER.replace(statement, ""), "-std=c++11"))
          .as(statement)
          .isFalse();
    }
  }

  @Test
  @InTier(Tier.ALL)
  void numbersThatAnObjectKeepsOnTheHeapAreCompared() throws IOException {
    generated(
        """
        class Pair {
         public:
          Pair() : values_(new int[3]) { values_[0] = 4; }
          ~Pair() { delete[] values_; }
          void fill() { values_[1] = 5; }
         private:
          int *values_;
        };
        """,
        "--function",
        "Pair::fill",
        "--strengthen=on");

    assertThat(suite("Pair_fill")).contains("EXPECT_ELEMENTS(private_values_(object), 4, 5);");
  }

  @Test
  @InTier(Tier.ALL)
  void withoutStrengtheningTestsUseOnlyPublicMembers() throws IOException {
    generated(FILTER, "--function", "Filter::reset", "--strengthen", "off");

    assertThat(suite("Filter_reset")).contains("object.count()").doesNotContain("private_");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void debugOutputAndMembersThatNoCodeReadsAreLeftOut() throws IOException {
    generated(
        """
        void debugPrint(const char *text);
        struct Driver { virtual int read() = 0; int gain, spare; };
        struct Loop { Loop(float p); void clear(); float factor; };
        struct Motor {
          Motor() : loop(1) {}
          int run(Driver &driver) {
            debugPrint("run");
            loop.clear();
            return limit == 77 ? driver.read() * driver.gain : 0;
          }
          Loop loop;
          int limit = 0;
        };
        """,
        "--function",
        "Motor::run");

    assertThat(suite("Motor_run"))
        .contains("driver.gain = ", "object.limit = 77;", "Loop_clear_stub.calls(), 1u")
        .doesNotContain("driver.spare", "object.loop = ")
        .doesNotContainPattern("EXPECT.*debugPrint_stub");
    assertThat(words()).doesNotContain("left out");
  }

  @Test
  @InTier(Tier.ALL)
  void aStoredPointerIsComparedWithTheObjectOfTheTest() throws IOException {
    generated(
        """
        struct Node { Node() {} int id = 0; };
        struct Edge { Edge(Node &from, Node &to) : head(&to), tail(&from) {} Node *head, *tail; };
        """,
        "--function",
        "Edge::Edge");

    assertThat(suite("Edge_Edge"))
        .contains("EXPECT_TRUE(object.head == &to);", "EXPECT_TRUE(object.tail == &from);");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void allCallsAreCountedOnRequest() throws IOException {
    generated(TILL, "--function", "Till::add", "--strict-checks", "all");

    assertThat(suite("Till_add"))
        .contains(
            "EXPECT_CALLS(FakeBus_read_stub, {18}, {18});",
            "{\"start\", Mode::Off, /*low=*/0, /*high=*/0}");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void testsFreeWhatTheyOwnAndHaveNoUndefinedBehaviour() throws Exception {
    String text =
        """
        #include <cstdlib>
        #include <cstring>
        struct Item { virtual ~Item() {} int price = 3; };
        struct Grid { int a[2], b[2]; };
        Item *make() { return new Item; }
        int *row() { return new int[2]{4, 5}; }
        void label(char *&out) { out = static_cast<char *>(std::malloc(4)); if (out) std::strcpy(out, "big"); }
        void lose() { (void)new int(1); }
        int pick(Grid grid, int index) { return index == 2 ? grid.a[index] : 0; }
        """;
    generated(text);
    Path suite = results().resolve("tests/test_unit.cpp");

    assertThat(Files.readString(suite))
        .contains(
            "EXPECT_EQ(result->price, 3);",
            "delete result;",
            "EXPECT_ELEMENTS(result, 4, 5);",
            "delete[] result;",
            "EXPECT_STREQ(out, \"big\");",
            "std::free(out);")
        .containsOnlyOnce("farkas_ignore_leaks farkas_leaks;")
        .containsPattern("This test asserts nothing.*\n.*lose");
    assertThat(words()).contains("an index is outside its array");
    assertThat(passes(suite, text, SANITIZERS)).as(output).isTrue();
  }

  @Test
  @InTier(Tier.ALL)
  void assignmentsThatTestsShareStandInOneFunction() throws Exception {
    String text =
        """
        struct Limits { int a, b, c, d, e, f = 1; short table[4]; };
        int rank(const Limits &limits) {
          if (limits.a == 0) return limits.table[0];
          if (limits.b == 0) return 1;
          if (limits.c == 0) return 2;
          return limits.d == 0 ? 3 : 4;
        }
        """;
    generated(text, "--strengthen", "off", "--", "-std=c++11");

    assertThat(
            Files.readString(results().resolve("tests/test_unit.h"))
                + Files.readString(results().resolve("tests/test_unit.cpp")))
        .contains("farkas_set_up_limits(limits);")
        .containsOnlyOnce("FARKAS_FILL(limits.table, ")
        .doesNotContain("not compared");
    assertThat(words()).doesNotContain("left out");
  }
}
