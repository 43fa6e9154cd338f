package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** C++ tests have only the set-up that they need, and read like those of a programmer. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class CppStyleTest extends CppFixture {
  private static final String GATEWAY =
      """
      #include <cstdint>
      enum Status { STATUS_ACCEPTED, STATUS_REJECTED };
      enum class Group : unsigned { Heartbeat = 61668 };
      class Message {
       public:
        Message();
        uint8_t next(int &index) const;
        unsigned group() const;
        bool urgent() const { return urgent_; }
       private:
        bool urgent_;
      };
      void reply(uint8_t to, Status status);
      void pin(int number, int level);
      void announce();
      int length(const char *text);
      int calls;
      int count() { return ++calls; }
      int beats(const Message &m) {
        return m.group() == static_cast<unsigned>(Group::Heartbeat) ? 1 : 0;
      }
      bool named(const char *name) { return name[0] == 'x' && length(name) > 2; }
      void route(const Message &message, uint8_t from) {
        int index = 0;
        if (message.next(index) == 9) reply(from, STATUS_REJECTED);
        else { pin(4, 1); pin(5, 0); }
      }
      struct Table {
        Table() { announce(); }
        int operator[](int index) const { return index + offset_; }
        int offset() const { return offset_; }
        void wait() { if (offset_ == 0) pin(6, 0); }
       private:
        int offset_ = 0;
      };
      """;

  private String generated(String text, String... options) throws IOException {
    assertThat(generate(text, options)).as(said()).isLessThan(2);
    assertThat(words()).doesNotContain("left out");
    String suite = Files.readString(results().resolve("tests/test_unit.cpp"));
    return suite.substring(suite.indexOf("#include \"test_unit.h\""));
  }

  @Test
  void stubsNeedALineOnlyForWhatMatters() throws IOException {
    assertThat(generated(GATEWAY, "--budget", "1s", "--framework", "googletest", "--strengthen=on"))
        .contains(
            "Message_next_stub.returns(9);",
            "EXPECT_CALLS(pin_stub, {4, 1}, {5, 0});",
            "EXPECT_NOT_CALLED(reply_stub);",
            "Message_group_stub.returns(",
            "TEST(count, returns_",
            "TEST(Table_wait, calls_pin",
            "named(\"x",
            "EXPECT_EQ(object[")
        .containsPattern("EXPECT_CALLED_ONCE\\(reply_stub, [1-9]\\d*, STATUS_REJECTED\\);")
        .containsOnlyOnce("farkas_alone([] {")
        .doesNotContainPattern("(EXPECT_EQ\\(object.offset\\(\\), 0\\);\\s*){2}")
        .doesNotContain(".writes", "_result", "asserts only");
  }

  @Test
  @Unstrengthened
  void valuesAreCopiedAndATestOfInitCallsItOnce() throws IOException {
    String text =
        """
        #include <memory>
        class Name { public: explicit Name(int id) : id_(id) {} int id() const { return id_; } private: int id_; };
        struct Owner { std::unique_ptr<int> value; Owner() {} };
        int known(Name name, std::shared_ptr<Name> other) { return other && other->id() == name.id(); }
        int taken(Owner owner) { return owner.value == nullptr; }
        class Motor {
         public:
          explicit Motor(int limit) : limit_(limit) {}
          int init() { limit_ *= 2; return limit_; }
         private:
          int limit_;
        };
        """;

    assertThat(generated(text, "--budget", "1s", "--framework", "plain"))
        .contains("known(name, other)", "taken(std::move(owner))")
        .containsPattern("Motor object\\(0\\);\\s*EXPECT_EQ\\(object.init\\(\\), 0\\);\\s*}");
  }

  @Test
  void earlierResultsAreComparedAndUnchangedPrivateMembersOnlyAtFirst() throws IOException {
    String text =
        """
        class Lexer {
         public:
          int read(int c) {
            errors_ = 0;
            switch (c) { case 1: throw 2; case 2: throw 4; case 3: throw 8; case 4: throw 16; case 5: throw 32; }
            return 0;
          }
         private:
          int errors_ = 0;
        };
        class Stairs {
         public:
          int up() { return ++step_ == 3 ? -1 : step_; }
         private:
          int step_ = 0;
        };
        """;

    assertThat(generated(text, "--budget", "1s", "--framework", "plain", "--strengthen=on"))
        .contains(
            "EXPECT_EQ(object.up(), 1);\n  EXPECT_EQ(object.up(), 2);\n",
            "EXPECT_EQ(private_errors_(object), 0);")
        .containsPattern("(?s)(void test_Lexer_read.*){5}")
        .doesNotContainPattern("(?s)(private_errors_\\(object\\).*){5}");
  }

  @Test
  void testsAreShortWhenTheBudgetEndsFirst() throws IOException {
    String text =
        """
        #include <string>
        unsigned long mix(unsigned long x) { for (int i = 0; i < 9; i++) x = (x ^ x >> 29) * 0x9e3779b97f4a7c15; return x; }
        int pick(const std::string &unused, const int *values, unsigned long key) {
          if (values[0] > 100000) return 1;
          return mix(key) == 0x123456789abcdef ? 2 : 3;
        }
        """;

    assertThat(
            generated(text, "--total-budget", "1s", "--framework", "plain", "--strengthen", "off"))
        .contains("100001")
        .doesNotContainPattern("values\\[\\d\\d+]|unused = ");
  }
}
