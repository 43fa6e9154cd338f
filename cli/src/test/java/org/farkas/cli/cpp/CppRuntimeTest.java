package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens inside a C++ unit, and the certificates of proofs that pass through it. */
class CppRuntimeTest extends CppFixture {
  private static final String MIXED =
      """
      #include <iostream>
      namespace {
      struct Named { virtual ~Named() {} virtual int id() const { return 1; } };
      struct Coded { int code = 0; };
      struct Fault : Named, Coded { int id() const override { return 2; } };
      int twice(int n) { return 2 * n; }
      const int limit = twice(21);
      }
      int f() {
        int x = 0;
        std::cin >> x;
        try {
          Fault fault;
          fault.code = x;
          if (x > limit) throw fault;
        } catch (const Coded &e) {
          if (e.code == 42) return 1;
          if (e.code == 43) return 2;
        }
        return 0;
      }
      """;

  private static String subject(String name) throws IOException {
    return Files.readString(Path.of("../benchmarks/data/classes", name + ".cpp"));
  }

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void aProofThroughInputAndAnExceptionIsConfirmed() throws IOException {
    assertThat(notCoveredBy("f", MIXED, "--strategy", "explore", "--criterion", "branch"))
        .containsExactly("e.code == 42 true infeasible");
    assertThat(notInSuite(result("f"))).isEmpty();
    assertThat(suite("f")).contains("console(\"43\\n\");");
    assertThat(words()).contains("std::cin: has its initial state");
    assertCertified();
  }

  @ParameterizedTest
  @CsvSource({
    "shapes, classify, explore, 2",
    "unwinding, control, bounded, 3",
    "ports, echo, bounded, 1",
    "startup, admit, bounded, 2",
    "registry, tally, explore, 2",
    "queue, pick, explore, 3"
  })
  @InTier(Tier.ALL)
  void oneStrategyAloneProvesWhatTheCheckerConfirms(
      String file, String function, String strategy, int infeasible) throws IOException {
    assertThat(
            notCoveredBy(function, subject(file), "--strategy", strategy, "--criterion", "branch"))
        .hasSize(infeasible)
        .allMatch(each -> each.endsWith(" infeasible"));
    assertCertified();
  }

  @Test
  @InTier(Tier.ALL)
  void treesCoverAProgramWithVirtualCalls() throws IOException {
    assertThat(
            notCoveredBy(
                "run",
                subject("program1"),
                "--strategy",
                "trees",
                "--criterion",
                "branch",
                "--scope",
                "all"))
        .hasSize(2)
        .allMatch(each -> each.startsWith("a > b "));
  }

  @Test
  @InTier(Tier.ALL)
  void eachKindOfExtractionGetsItsText() throws IOException {
    String text =
        """
        #include <iostream>
        #include <string>
        int f() {
          double d = 0; std::string w; unsigned u = 1; bool b = false; float g = 0; int i = 3; char c = 'a';
          std::cin >> d >> w >> u >> b >> g >> c >> i;
          if (d > 2.5 && d < 2.6) return 1;
          if (w == "go\\"") return 2;
          if (u == 4000000000u) return 3;
          if (b && g < -1.5f) return 4;
          if (c == 0) return 9;
          if (std::cin.eof() && !std::cin.fail()) return 5;
          if (std::cin.fail() && i == 2147483647) return 6;
          if (!std::cin && i == 0 && std::cin.eof()) return 7;
          return 0;
        }
        """;
    assertThat(notCoveredBy("f", text, "--criterion", "branch")).isEmpty();
    assertThat(notInSuite(result("f"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore", "bounded", "invariants", "intervals"})
  @InTier(Tier.ALL)
  void whatOtherCallsOrTheEnvironmentCanReachIsNotInfeasible(String strategy) throws IOException {
    String text =
        """
        #include <ctime>
        #include <vector>
        static const long boot = std::time(nullptr);
        static const long later = boot + 1;
        static std::vector<int> history = {1};
        void record(int x) { history.push_back(x); }
        struct Cache { Cache() : hits(0) {} mutable int hits; };
        static const Cache cache;
        class Counter { static int count; public: static int next() { return ++count; } };
        int Counter::count = 0;
        int timed() { return later == 1 ? 0 : 1; }
        int grown() { return history.size() == 1 ? 0 : 1; }
        int cached() { return cache.hits++ == 0 ? 0 : 1; }
        int counted() { return Counter::next() == 1 ? 0 : 1; }
        int first(int x) { static const int kept = x; return kept == x ? 0 : 1; }
        int handled(int x) { try { throw; } catch (int) { return x == 1 ? 0 : 1; } }
        """;
    assertThat(generate(text, "--all", "--strategy", strategy, "--budget", "2s"))
        .as(said())
        .isEqualTo(ZERO_WITH_GAPS);
    for (String unit : List.of("timed", "grown", "cached", "counted", "first", "handled")) {
      assertThat(notCoveredOf(unit)).as(unit).isNotEmpty().allMatch(each -> each.endsWith(" open"));
    }
  }

  @Test
  @InTier(Tier.ALL)
  void featuresWithoutAModelAreNamedWithTheirLines() throws IOException {
    String text =
        """
        #include <coroutine>
        #include <locale>
        #include <thread>
        struct Task { struct promise_type { Task get_return_object() { return {}; }
          std::suspend_never initial_suspend() { return {}; } void return_void() {}
          std::suspend_never final_suspend() noexcept { return {}; } void unhandled_exception() {} }; };
        static Task step(int &v) { v++; co_return; }
        int f(int x, int y) {
          if (x == 1) { step(y); if ((y & 2) == 1) return 1; }
          else if (x == 2) { std::thread t([&] { y++; }); t.join(); if (y == 2) return 2; }
          else if (x == 3) { if (std::isalpha('a', std::locale("C"))) return 3; }
          return 0;
        }
        """;
    assertThat(notCoveredBy("f", text, "--strategy", "explore", "--", "-std=c++20")).hasSize(4);
    assertThat(words())
        .containsPattern("a coroutine \\(\\S*unit.cpp:7:")
        .containsPattern("threads \\(\\S*unit.cpp:10:")
        .containsPattern("a locale \\(\\S*unit.cpp:11:");
  }

  @Test
  void aModuleIsRefused() throws IOException {
    assertThat(
            generate(
                "/* import a;\nimport b; */\nexport module m;\nexport int f() { return 1; }\n",
                "--function",
                "f"))
        .isGreaterThan(1);
    assertThat(words()).contains("unit.cpp:3: C++ modules are not supported");
  }
}
