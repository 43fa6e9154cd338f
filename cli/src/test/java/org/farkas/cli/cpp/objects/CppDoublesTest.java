package org.farkas.cli.cpp.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.Test;

/** What stands for the other files of a C++ program. */
class CppDoublesTest extends CppFixture {
  private static final String BUS =
      """
      struct Bus {
        virtual ~Bus() = default;
        virtual int read(unsigned char reg) = 0;
        virtual void write(const unsigned char *data, int size) = 0;
      };
      """;

  private static final String DRIVER =
      """
      int poll_bus(Bus &bus) {
        if (bus.read(1) != 4) return 0;
        const unsigned char data[] = {1, 2};
        bus.write(data, 2);
        return 1;
      }
      """;

  /** Asserts that all targets of a function in C++11 are in a suite that links without help. */
  private String suiteOfAllTargets(String function, String text, String... flags)
      throws IOException {
    List<String> options =
        new ArrayList<>(List.of("--framework", "plain", "--strengthen", "off", "--", "-std=c++11"));
    options.addAll(List.of(flags));
    assertThat(notCoveredBy(function, text, options.toArray(String[]::new))).as(said()).isEmpty();
    String unit = function.replace("::", "_");
    assertThat(notInSuite(result(unit))).as(said()).isEmpty();
    assertThat(suite(unit)).doesNotContain("unresolved-symbols");
    return suite(unit);
  }

  @Test
  @InTier(Tier.GATE)
  void aStubbedConstructorBindsAReferenceToASingleton() throws IOException {
    String text =
        """
        class Texts { Texts(); ~Texts(); int count_; public: static const Texts &all(); };
        class Error { const Texts &texts_; int code_; public: explicit Error(int code); };
        int checked(int n) {
          Error error(n);
          return n > 3 ? 1 : 0;
        }
        """;

    assertThat(suiteOfAllTargets("checked", text)).contains("Error::Error(");
  }

  @Test
  @InTier(Tier.ALL)
  void constructorsInOtherFilesBuildUsableObjects() throws IOException {
    String text =
        """
        #include <memory>
        struct Port {};
        class Id { public: explicit Id(unsigned raw); unsigned raw() const { return raw_; } private: unsigned raw_; };
        class Node { protected: Node(Port &port); enum Phase { idle, busy }; Port &port_; Phase phase_ = idle; int state_; };
        class Frame : Node {
         public:
          Frame(Id id, int length, Port &port);
          ~Frame();
          int check() const;
         private:
          struct Impl;
          Id id_;
          const int length_;
          std::unique_ptr<Impl> impl_;
        };
        int Frame::check() const { return length_ > 8 && id_.raw() == 7 && state_ == 3 && phase_ == busy ? 1 : 0; }
        """;

    assertThat(suiteOfAllTargets("Frame::check", text))
        .contains("struct Frame::Impl {};", "id_(a0), length_(a1)", ".state = 3;");
  }

  @Test
  @InTier(Tier.ALL)
  void stubsReturnAndWriteObjects() throws IOException {
    String text =
        """
        #include <memory>
        #include <string>
        #include <vector>
        %s
        class Config { public: static Config &instance(); int mode() const { return mode_; } private: Config(); int mode_; };
        class Id { public: explicit Id(int raw) : raw_(raw) {} int raw() const { return raw_; } private: int raw_; };
        Bus *find_bus();
        std::shared_ptr<Bus> share_bus();
        Id next_id();
        std::vector<int> samples();
        void read_line(std::string &line);
        template <class T> T parse(const char *text);
        template <> int parse<int>(const char *text);
        int pick(int which) {
          std::string line;
          switch (which) {
            case 0: { Bus *bus = find_bus(); return bus && bus->read(1) == 4 ? 1 : 0; }
            case 1: return share_bus()->read(2) == 5 ? 1 : 0;
            case 2: return Config::instance().mode() == 2 ? 1 : 0;
            case 3: return next_id().raw() == 9 ? 1 : 0;
            case 4: return samples().size() == 2 ? 1 : 0;
            case 5: read_line(line); return line == "a" ? 1 : 0;
            default: return parse<int>("1") == 4 ? 1 : 0;
          }
        }
        """
            .formatted(BUS);

    suiteOfAllTargets("pick", text);
  }

  @Test
  @InTier(Tier.ALL)
  void stubsReturnWrappersAndDefineTypeInformation() throws IOException {
    String text =
        """
        #include <map>
        namespace lib {
        template <class E> struct unexpected { explicit unexpected(E) {} };
        template <class T, class E> struct expected {
          using unexpected_type = unexpected<E>;
          expected(T value) : ok(true), value(value) {}
          expected(unexpected_type) : ok(false), value() {}
          bool ok;
          T value;
        };
        }
        struct Shape { virtual ~Shape() = default; };
        struct Circle : Shape { ~Circle() override; virtual int radius() const; };
        lib::expected<int, char> measure();
        const std::map<int, int> &table();
        int pick(int which) {
          Shape shape;
          Shape *volatile some = &shape;
          switch (which) {
            case 0: { auto got = measure(); return got.ok && got.value == 4 ? 1 : 0; }
            case 1: return table().count(7) == 1 ? 1 : 0;
            default: return static_cast<bool>(dynamic_cast<Circle *>(some));
          }
        }
        """;

    assertThat(suiteOfAllTargets("pick", text)).contains("inline Circle::~Circle()");
  }

  @Test
  @InTier(Tier.ALL)
  void variablesLoggersAndLibrariesOfOtherFilesAreDefined() throws IOException {
    Path library = Files.createDirectories(folder.resolve("sdk"));
    Files.writeString(
        library.resolve("sdk.h"),
        """
        extern "C" int sdk_raw(int pin);
        inline int sdk_read(int pin) { return sdk_raw(pin); }
        """);
    String text =
        """
        #include <cerrno>
        #include <cstdarg>
        #include <sdk.h>
        void vlog(const char *format, va_list list);
        class Log {
         public:
          static void warn(const char *format, ...) {
            va_list list;
            va_start(list, format);
            if (level_ > 0) vlog(format, list);
            va_end(list);
          }
          static const int kMost = 4;
         private:
          static int level_;
        };
        struct Print { virtual int put(char c) = 0; };
        struct Uart : Print { explicit Uart(int port); int put(char c) override; };
        extern Uart Serial;
        static Uart second(2);
        extern const int kLimit;
        struct Message { enum { ping, pong } kind; };
        static int say(Print &to, const int &times) { return to.put('x') + times; }
        int run(int which, Message message) {
          errno = 0;
          switch (which) {
            case 0: Log::warn("%d", which); return 0;
            case 1: return say(Serial, Log::kMost) == 5 ? 1 : 0;
            case 2: return say(second, 0) == 5 ? 1 : 0;
            case 3: return kLimit == 9 ? 1 : 0;
            case 4: return message.kind == Message::pong ? 1 : 0;
            default: return sdk_read(3) == 7 ? 1 : 0;
          }
        }
        """;

    assertThat(suiteOfAllTargets("run", text, "-isystem", library.toString()))
        .contains("kind = Message::pong", "farkas_Log_level = ", "farkas_kLimit = 9;");
  }

  @Test
  @InTier(Tier.ALL)
  void fakesOverrideQualifiedMethodsAndThoseOfTemplates() throws IOException {
    String text =
        """
        struct Odd {
          virtual int a() volatile = 0;
          virtual int b() const & = 0;
          virtual int b() const && = 0;
          virtual int c() noexcept(sizeof(int) == 4) = 0;
          virtual void log(const char *format, ...) = 0;
         protected:
          ~Odd() = default;
        };
        template <class T> struct Source { virtual T next(const T &last) = 0; };
        int use(Odd &odd, Source<short> &source) {
          odd.log("%d", 1);
          return odd.a() == 1 && odd.b() == 2 && static_cast<Odd &&>(odd).b() == 3 && odd.c() == 4
              && source.next(1) == 5 ? 1 : 0;
        }
        """;

    suiteOfAllTargets("use", text);
  }

  @Test
  @InTier(Tier.ALL)
  void aSingletonIsTestedThroughTheStubOfItsAccessor() throws IOException {
    String text =
        """
        class Clock { public: static Clock *instance(); int late(int now) const; private: Clock(); int start_; };
        int Clock::late(int now) const { return start_ == 3 && now == 9 ? 1 : 0; }
        """;

    assertThat(suiteOfAllTargets("Clock::late", text)).contains("Clock::instance()");
  }

  @Test
  @InTier(Tier.ALL)
  void fakesAreMocksInASuiteForGoogleTest() throws IOException {
    Tools.require(Files.exists(Path.of("/usr/include/gmock/gmock.h")), "GoogleMock");
    assertThat(notCoveredBy("poll_bus", BUS + DRIVER, "--strengthen", "off")).isEmpty();

    assertThat(suite("poll_bus"))
        .contains(
            "-lgmock",
            "MOCK_METHOD(int, read, (unsigned char), (override));",
            "NiceMock<MockBus> bus{};",
            ".WillRepeatedly(Return(4));",
            "EXPECT_CALL(bus, write(FarkasPointsTo({1, 2}), 2));",
            "EXPECT_CALL(bus, write).Times(0);")
        .doesNotContain("struct FakeBus");
  }

  @Test
  @InTier(Tier.ALL)
  void fakesStayIfMocksDoNotBuild() throws IOException {
    String text = "int Return;\n" + BUS + DRIVER;
    assertThat(notCoveredBy("poll_bus", text, "--framework", "googletest", "--strengthen", "off"))
        .isEmpty();

    assertThat(notInSuite(result("poll_bus"))).isEmpty();
    assertThat(suite("poll_bus")).contains("FakeBus bus{};", "gtest.h").doesNotContain("gmock");
  }
}
