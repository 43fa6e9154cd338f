package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** How tests get C++ objects, and bring them into the states that a unit needs. */
@WithoutLibrarySearch
class CppPreparationTest extends ProjectFixture {
  private static final String[] OPTIONS = {"--framework", "plain", "--", "-std=c++11"};

  @Test
  @InTier(Tier.ALL)
  @Unstrengthened
  void earlierCallsAreFoundAndShortened() throws Exception {
    file(
        "unit.cpp",
        """
        struct Full {};
        class Pair {
         public:
          void push(int v) { if (n_ == 2) throw Full(); data_[n_++] = v; }
          int level() const { if (n_ > 1 && data_[n_ - 1] / 7 == 176366) return 2; return 0; }
         private:
          int data_[2] = {};
          int n_ = 0;
        };
        class Keypad {
         public:
          void key(char c) { at_ = at_ < 2 && c == "o7"[at_] ? at_ + 1 : 0; }
         protected:
          int at_ = 0;
        };
        struct Lock : Keypad {
          bool turn() const { if (at_ == 2) return true; return false; }
        };
        class Meter {
         public:
          void note() { n_++; }
          int mean() const { if (n_ == 1) return 10 / (n_ - 1); return 0; }
         private:
          int n_ = 0;
        };
        """);

    assertThat(run(OPTIONS)).as(said()).isLessThan(2);

    assertThat(project().at("/targets/open").asInt(-1)).as(said()).isZero();
    assertThat(project().at("/targets/infeasible").asInt(-1)).isZero();
    assertThat(suite())
        .contains(
            "object.push(0); object.push(0); EXPECT_THROW",
            "Lock object{}; object.key('o'); object.key('7'); EXPECT_TRUE(object.turn());")
        .doesNotContainPattern("_runs\\w* ?[=;<]");
    assertThat(project().at("/findings").toString())
        .contains("(calls: Meter object{}; object.note(); object.mean())");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void objectsWithoutAPublicConstructorComeFromOtherCalls() throws Exception {
    file(
        "unit.cpp",
        """
        #include <memory>
        class Store {
         public:
          bool fits(int n) const { if (n > room_) return false; return true; }
         protected:
          explicit Store(int room) : room_(room) {}
          int room_;
        };
        class Clock {
          Clock() {}
          int n_ = 0;
         public:
          static Clock *instance() { static Clock clock; return &clock; }
          int tick() { if (++n_ > 2) return 1; return 0; }
        };
        class Port {
          explicit Port(int n) : n_(n) {}
          int n_;
         public:
          static std::unique_ptr<Port> open(int n) {
            return std::unique_ptr<Port>(n < 0 ? nullptr : new Port(n));
          }
          int fast() const { if (n_ > 9600) return 1; return 0; }
        };
        int speed(std::unique_ptr<Port> port) { if (port && port->fast()) return 1; return 0; }
        class Token {
          friend Token lex(char);
          explicit Token(int kind) : kind_(kind) {}
          int kind_;
         public:
          bool one() const { if (kind_ == 1) return true; return false; }
        };
        Token lex(char c) { return Token(c - '0'); }
        class Node {
          friend class Document;
          Node() = default;
          ~Node() = default;
          int depth_ = 0;
         public:
          int deep() { if (depth_ > 0) return 1; return 0; }
        };
        class Document {
          Node root_;
         public:
          void nest() { root_.depth_++; }
          Node *root() { return &root_; }
        };
        class Pinned {
          ~Pinned() = default;
          int v_;
         public:
          explicit Pinned(int v) : v_(v) {}
          int sign() const { if (v_ < 0) return -1; return 1; }
        };
        class Base {
          friend struct Leaf;
          explicit Base(int v) : v_(v) {}
          int v_;
         public:
          virtual ~Base() {}
          virtual int odd() const { if (v_ & 1) return 1; return 0; }
        };
        struct Leaf : Base {
          explicit Leaf(int v) : Base(v) {}
          int odd() const override { return 7; }
        };
        namespace {
        struct Point { explicit Point() {} int x = 0; };
        struct Vertex { Point at; int edges; };
        int lonely(const Vertex &vertex) { if (vertex.edges == 0) return 1; return 0; }
        }
        struct Driver { virtual ~Driver() {} virtual int volts() = 0; };
        class Motor {
          Driver *driver_ = nullptr;
         public:
          void linkDriver(Driver *driver) { driver_ = driver; }
          int run() { if (driver_->volts() > 12) return 1; return 0; }
        };
        class Session : public std::enable_shared_from_this<Session> {
          int id_;
         public:
          explicit Session(int id) : id_(id) {}
          long users() { auto self = shared_from_this(); if (id_ > 0) return self.use_count(); return 0; }
        };
        """);

    assertThat(run(OPTIONS)).as(said()).isZero();

    assertThat(project().at("/targets/covered"))
        .as(said())
        .isEqualTo(project().at("/targets/total"));
    assertThat(project().at("/findings").toString()).doesNotContain("null", "NULL");
    assertThat(suite())
        .contains(
            "Store object(",
            "Clock::instance();",
            "Port::open(",
            "lex('1');",
            "Node &object = *the_document.root();",
            "*new Pinned(",
            "object.Base::odd()",
            "object.linkDriver(&driver);",
            "std::make_shared<Session>(");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  private String suite() throws Exception {
    return text("farkas-out/tests/test_unit.cpp").replaceAll("\\s+", " ");
  }
}
