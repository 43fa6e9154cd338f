package org.farkas.frontend.clang.constants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.source.constants.ValueSlot.argument;
import static org.farkas.source.constants.ValueSlot.member;
import static org.farkas.source.constants.ValueSlot.parameter;
import static org.farkas.source.constants.ValueSlot.result;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.source.constants.NamedConstants;
import org.farkas.source.constants.ValueSlot;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConstantFinderTest {
  @TempDir Path folder;
  private NamedConstants constants;

  private void read(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    constants = ClangFrontEnd.load(file, List.of(), folder).source().constants();
  }

  private String spelled(ValueSlot slot, long value) {
    return constants.of(slot).spell(BigInteger.valueOf(value)).orElse(Long.toString(value));
  }

  @Test
  void valuesHaveTheNamesThatTheSourceUsesWithThem() throws IOException {
    read(
        "a.c",
        """
        #include <errno.h>
        #define MAX 16
        #define READ 1u
        #define WRITE (1u << 1)
        #define NAK 7
        #define REQUIRE(c) do { if (!(c)) return -ENODEV; } while (0)
        enum { CONTROL = 32, BUSY = 5 };
        struct device { int state; unsigned flags; };
        int send(int reg, int *status);
        static int check(int n) { return n > MAX ? -EINVAL : 0; }
        static void enter(struct device *d, int state) { d->state = state; }
        int start(struct device *d, const unsigned char *text, int length) {
          int status, rc = check(length);
          if (rc) return rc;
          REQUIRE(d);
          if (text[1] == 'M') enter(d, BUSY);
          d->flags |= READ;
          if ((d->flags & WRITE) && send(CONTROL, &status) == NAK) return (int)(-EIO);
          return status == BUSY;
        }
        """);
    List<String> members = List.of("state", "flags");

    assertThat(spelled(result("start"), -22)).isEqualTo("-EINVAL");
    assertThat(spelled(result("start"), -19)).isEqualTo("-ENODEV");
    assertThat(spelled(result("start"), -5)).isEqualTo("-EIO");
    assertThat(spelled(parameter("start", 2), 16)).isEqualTo("MAX");
    assertThat(spelled(parameter("start", 2), 17)).isEqualTo("MAX + 1");
    assertThat(spelled(member(members, "state"), 5)).isEqualTo("BUSY");
    assertThat(spelled(member(members, "flags"), 3)).isEqualTo("READ | WRITE");
    assertThat(spelled(member(members, "flags"), 10)).isEqualTo("WRITE | 0x8");
    assertThat(spelled(result("send"), 7)).isEqualTo("NAK");
    assertThat(spelled(argument("send", 0), 32)).isEqualTo("CONTROL");
    assertThat(spelled(argument("send", 1), 5)).isEqualTo("BUSY");
    assertThat(constants.of(parameter("start", 1)).holdsCharacters()).isTrue();
    assertThat(spelled(result("start"), 7)).isEqualTo("7");
    assertThat(spelled(member(members, "state"), 16)).isEqualTo("16");
  }

  @Test
  void aNameThatMayFitByAccidentOrIsNotVisibleIsNotUsed() throws IOException {
    read(
        "a.c",
        """
        #define FULL 2
        #define BROKEN 20
        #define LOST 20
        #define SUM 20 + 1
        #define LOCAL_SIZE sizeof(local)
        #define LEAVE return 40
        #define STEP 30
        int before(void) { return STEP; }
        #undef STEP
        #define STEP 31
        int after(void) { return STEP; }
        int add(int a, int b) { return a ? a + b : FULL; }
        int twice(int a) { return a ? BROKEN : LOST; }
        int plain(int a) { return a ? BROKEN : 20; }
        int sum(void) { return SUM; }
        int size(void) { char local[24]; return LOCAL_SIZE; }
        int inner(void) { enum { INNER = 25 }; return INNER; }
        int leave(void) { LEAVE; }
        unsigned char narrow(void) { return -BROKEN; }
        static int same(int x) { return x; }
        int one(void) { return same(BROKEN); }
        int other(int y) { return same(y); }
        """);

    assertThat(spelled(result("before"), 30)).isEqualTo("30");
    assertThat(spelled(result("add"), 2)).isEqualTo("2");
    assertThat(spelled(result("twice"), 20)).isEqualTo("20");
    assertThat(spelled(result("plain"), 20)).isEqualTo("20");
    assertThat(spelled(result("sum"), 21)).isEqualTo("21");
    assertThat(spelled(result("size"), 24)).isEqualTo("24");
    assertThat(spelled(result("inner"), 25)).isEqualTo("25");
    assertThat(spelled(result("leave"), 40)).isEqualTo("40");
    assertThat(spelled(result("narrow"), 236)).isEqualTo("236");
    assertThat(spelled(result("other"), 20)).isEqualTo("20");
    assertThat(spelled(parameter("same", 0), 20)).isEqualTo("20");
  }

  @Test
  @InTier(Tier.ALL)
  void theConstantsOfCppAreQualifiedAndPublic() throws IOException {
    read(
        "a.cpp",
        """
        namespace plant {
        constexpr int kMax = 40;
        class Gauge {
         public:
          enum { kIdle = 17 };
          int level() const { return level_; }
          void set(int level) { level_ = level > kMax ? kBroken : level; }
         private:
          static constexpr int kBroken = -3;
          int level_ = 0;
         public:
          Gauge() : level_(kIdle) {}
        };
        }
        """);

    assertThat(spelled(parameter("plant::Gauge::set", 0), 41)).isEqualTo("plant::kMax + 1");
    assertThat(spelled(result("plant::Gauge::level"), 17)).isEqualTo("plant::Gauge::kIdle");
    assertThat(spelled(result("plant::Gauge::level"), -3)).isEqualTo("-3");
  }
}
