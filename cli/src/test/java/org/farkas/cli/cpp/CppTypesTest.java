package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.base.Resources;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parameters of library types, locks and clocks. One run has many functions, to save builds. */
@WithoutLibrarySearch
class CppTypesTest extends ProjectFixture {
  private static final String LIBRARY =
      """
      namespace lib {
      template <class T, int N> class Vec {
        T all_[N];
       public:
        T &operator[](int i) { return all_[i]; }
        T operator[](int i) const { return all_[i]; }
      };
      template <class T> struct Point { Point() : x() {} T x; };
      template <class T> struct Twist { Twist() {} Point<T> linear; };
      template <class T> class Slice {
        T *data_; unsigned long size_;
       public:
        Slice(T *data, unsigned long size) : data_(data), size_(size) {}
        T *data() const { return data_; }
        unsigned long size() const { return size_; }
      };
      template <class T> struct optional {
        optional() : set(false), value() {}
        optional(T given) : set(true), value(given) {}
        bool set; T value;
      };
      class Address {
        int port_;
       public:
        explicit Address(int port) : port_(port) {}
        int port() const { return port_; }
      };
      template <class T> class Table { T *rows_ = nullptr; public: int size() const { return rows_ != nullptr; } };
      }
      namespace Eigen {
      template <class T, int Rows, int Columns> struct Matrix {
        Matrix(T a, T b, T c) : x(a), y(b), z(c) {}
        T x, y, z;
      };
      using Vector3d = Matrix<double, 3, 1>;
      }
      """;

  /** Returns the targets that are not covered by the suite. */
  private List<String> gaps(String resource, String... options) throws IOException {
    file("unit.cpp", Resources.text(CppTypesTest.class, resource));
    assertThat(run(options)).as(said()).isLessThan(2);
    return project()
        .findValue("gaps")
        .valueStream()
        .map(it -> it.get("text").asText() + " " + it.get("outcome").asText())
        .toList();
  }

  private String suite() throws IOException {
    return text("farkas-out/tests/test_unit.cpp");
  }

  @Test
  @InTier(Tier.ALL)
  void typesOfTheStandardLibraryAreInputsInTheirPlainForms() throws IOException {
    assertThat(gaps("library_types.cpp", "--framework", "plain", "--strengthen", "off"))
        .as(said())
        .isEmpty();
    assertThat(suite())
        .contains(
            "begin + 3)",
            "object.load(nullptr, nullptr)",
            "View<unsigned char> v(v_data, std::size_t{",
            "lookup(std::map<std::string, int>{{",
            "EXPECT_EQ(out.str(), ",
            "auto result = both(",
            "pick(std::string(",
            "EXPECT_EQ(pick(0), 0);")
        .doesNotContain("auto &&result", "(::", "static_cast<Frame");
  }

  @Test
  @InTier(Tier.ALL)
  void classesOfSystemHeadersAreInputsInCpp11() throws IOException {
    String headers = file("vendor/library.hpp", LIBRARY).getParent().toString();
    String[] options = {
      "--framework", "plain", "--strengthen", "off", "--", "-std=c++11", "-isystem", headers
    };
    assertThat(gaps("system_classes.cpp", options)).as(said()).isEmpty();
    assertThat(suite()).contains("v[2] = 5;", "lib::Address a(80);", "turned(Eigen::Vector3d(");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bounded", "invariants", "intervals"})
  @InTier(Tier.ALL)
  void noProofRestsOnOneThreadOrOnTheStepsOfAClock(String strategy) throws IOException {
    file(
        "unit.cpp",
        """
        #include <chrono>
        #include <mutex>
        int tried() { std::mutex m; if (!m.try_lock()) return 1; m.unlock(); return 0; }
        int odd() { if (std::chrono::steady_clock::now().time_since_epoch().count() & 1) return 1; return 0; }
        int seed();
        int fresh() { thread_local const int start = seed(); if (start == 3) return 1; return 0; }
        """);
    assertThat(
            run(
                "--strategy",
                strategy,
                "--framework",
                "plain",
                "--strengthen",
                "off",
                "--budget",
                "1s"))
        .as(said())
        .isLessThan(2);
    assertThat(project().at("/targets/infeasible").asInt(-1)).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void locksAndClocksWorkInOneThreadAndHideNoTarget() throws Exception {
    assertThat(gaps("one_thread.cpp", "--strengthen", "off", "--budget", "2s"))
        .as(said())
        .containsOnly(
            "x < 3 true",
            "n_ < 3 true",
            "x == 3 true",
            "m.try_lock() false",
            "steady_clock::now() - a == nanoseconds(7) true",
            "system_clock::now().time_since_epoch() < seconds(5) true",
            "n == 1 true",
            "va_arg(a, int) == 4 true",
            "va_arg(a, int) == 4 false");
    assertThat(project().at("/targets/infeasible").asInt()).as("x < 3 and n_ < 3").isEqualTo(2);
    assertThat(said()).contains("(deadlock)");
    assertThat(suite()).contains("farkas_clock farkas_milliseconds{");
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }
}
