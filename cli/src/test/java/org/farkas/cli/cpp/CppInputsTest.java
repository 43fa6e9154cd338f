package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects as parameters, fakes and stubs. Plain suites keep these tests short. */
class CppInputsTest extends CppFixture {
  private static final String HEATER =
      """
      extern "C" int hal_read(int channel, unsigned char *data, unsigned length);
      extern int hal_mode;
      struct Sensor {
        virtual ~Sensor() = default;
        virtual int read(int channel) = 0;
      };
      class Limit {
       public:
        void set(int value) { value_ = value; }
        int get() const { return value_; }
       private:
        int value_ = 0;
      };
      class Heater {
       public:
        Heater(Sensor &sensor, const Limit &limit) : sensor_(sensor), limit_(limit.get()) {}
        int step() {
          unsigned char frame[2];
          if (limit_ != 40) return 0;
          if (sensor_.read(2) != 41) return 1;
          if (hal_read(7, frame, 2) == 0 && frame[1] == 85 && hal_mode == 3) return 2;
          return 3;
        }
       private:
        Sensor &sensor_;
        int limit_;
      };
      int twice(Sensor &s) {
        int first = s.read(0);
        int second = s.read(0);
        if (first == second) { if (first != second) return 1; }
        return 2;
      }
      """;

  /** Each function has a target that a real program reaches, and no generated test. */
  private static final String TRAPS =
      """
      class Counter {
       public:
        void add() { ++count_; }
        void reload();
        int get() const { return count_; }
       private:
        int count_ = 0;
      };
      struct Listener { virtual void tell() = 0; };
      void later(void (*)(int *), int *);
      extern int foreign;
      int history(const Counter &c) { return c.get() == 90000 ? 1 : 0; }
      int changed() { Counter c; c.reload(); return c.get() == 9 ? 1 : 0; }
      int called() { int x = 0; later([](int *p) { if (*p == 3) *p = 4; }, &x); return 0; }
      int same(Listener &a, Listener &b) { return &a == &b ? 1 : 0; }
      int unknown() { return foreign == 5 ? 1 : 0; }
      """;

  private List<String> plainly(String function, String text) throws IOException {
    return notCoveredBy(function, text, "--framework", "plain");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aConstructorGetsAFakeAndAnObjectAndTheUnitGetsStubs() throws IOException {
    assertThat(plainly("Heater::step", HEATER)).isEmpty();

    assertThat(notInSuite(result("Heater_step"))).isEmpty();
    assertThat(result("Heater_step").get("language").asText()).isEqualTo("c++");
    assertThat(words()).contains("Heater::step in");
    assertThat(suite("Heater_step"))
        .contains(
            "struct FakeSensor final : Sensor",
            "  limit.set(40);",
            "Heater object(sensor, limit);",
            "hal_read_stub.writes",
            "EXPECT_CALLED_ONCE(hal_read_stub, 7, ",
            " hal_mode = 3;")
        .containsPattern("FakeSensor_read_stub.returns\\(\\{?41")
        .doesNotContain("gtest", "unresolved-symbols");
  }

  @Test
  @InTier(Tier.ALL)
  void aProofNamesItsObjects() throws IOException {
    assertThat(plainly("twice", HEATER)).containsExactly("first != second true infeasible");

    assertThat(words()).contains("only the pure virtual methods of Sensor", "throw no exception");
    assertCertified();
  }

  @ParameterizedTest
  @ValueSource(strings = {"history", "changed", "called", "same", "unknown"})
  @InTier(Tier.ALL)
  void whatOnlyARealProgramReachesStaysOpen(String function) throws IOException {
    assertThat(notCoveredBy(function, TRAPS, "--framework", "plain", "--globals", "initial"))
        .isNotEmpty()
        .allMatch(each -> each.endsWith(" open"));
  }

  @Test
  @InTier(Tier.ALL)
  void aBaseClassRangesOverDerivedOnesAndNull() throws IOException {
    String text =
        """
        #include <memory>
        inline int none() { return 0; } // a default with a plain constant would be stubbed
        struct Shape { virtual ~Shape() = default; virtual int area() const { return none(); } };
        class Square : public Shape {
         public:
          explicit Square(short side) : side_(side) {}
          int area() const override { return side_ * side_; }
         private:
          short side_;
        };
        int f(const Shape *seen, std::unique_ptr<Shape> owned) {
          if (!seen || !owned) return 0;
          return seen->area() == 49 && owned->area() == 9 ? 1 : 2;
        }
        """;

    assertThat(plainly("f", text)).isEmpty();
    assertThat(suite("f")).contains("Square seen(", "owned(new Square(", "EXPECT_EQ(f(nullptr, ");
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aggregatesSpansAndCallbacksAreInputsAndContentsAreCompared() throws IOException {
    String text =
        """
        #include <span>
        #include <string>
        #include <vector>
        struct Options { std::string name; bool on; };
        std::vector<int> f(std::span<const int> in, const Options &o, bool (*keep)(int), std::string &log) {
          if (o.on && o.name == "a" && in.size() == 2 && keep && keep(1) && in[1] == 17) {
            log = "kept";
            return {in[1], 4};
          }
          return {};
        }
        """;

    assertThat(notCoveredBy("f", text, "--", "-std=c++20")).isEmpty();
    assertThat(suite("f")).contains("EXPECT_ELEMENTS(result, 17, 4);", "EXPECT_EQ(log, \"kept\");");
  }

  @Test
  @InTier(Tier.ALL)
  void firmwareIdiomsGetInputs() throws IOException {
    String text =
        """
        #include <optional>
        struct Queue;
        struct Port { void (*done)(int); };
        extern Port port;
        extern "C" Queue *create(Port *);
        template <typename T> struct Result { bool ok; T value; };
        Result<short> measure();
        std::optional<int> peek();
        template <typename T> class Box {
         public:
          bool put(const T &value) { value_ = value; return true; }
          T get() const { return value_; }
         private:
          T value_{};
        };
        class Driver {
         public:
          Driver() {}
          void init() { queue_ = create(&port); }
          int run(const Box<int> &box) {
            if (!queue_ || box.get() != 12) return 0;
            if (measure().value == 5 && peek() == 6) return 1;
            return 2;
          }
         private:
          Queue *queue_;
        };
        """;

    assertThat(plainly("Driver::run", text)).isEmpty();
    assertThat(result("Driver_run").get("findings")).isEmpty();
    assertThat(suite("Driver_run")).contains("object.init();", "EXPECT_TRUE(box.put(12));");
  }

  @Test
  @InTier(Tier.ALL)
  void aFakeThrowsWhatTheFileCatches() throws IOException {
    String text =
        """
        struct Jam {};
        struct Motor { virtual void run() = 0; virtual bool hot() noexcept = 0; };
        int f(Motor &m) {
          try { m.run(); } catch (const Jam &) { if (m.hot()) return 2; return 1; }
          return 0;
        }
        """;

    assertThat(plainly("f", text)).isEmpty();
    assertThat(suite("f")).contains("[] { throw Jam(); }");
  }
}
