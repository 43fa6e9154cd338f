package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** C++ that depends on hardware, on default hooks, and on the objects of other files. */
@WithoutLibrarySearch
class CppDriversTest extends ProjectFixture {
  @Test
  @InTier(Tier.ALL)
  void registersHooksAndContextPointersAreInputs() throws Exception {
    file(
        "driver.cpp",
        """
        #include <stdint.h>
        struct Uart { volatile uint32_t status, data; };
        constexpr uintptr_t base = 0x40001000;
        static Uart *const uart = reinterpret_cast<Uart *>(base);
        void put(uint8_t c) { if (uart->status == 5) uart->data = c | 1; }
        int twice() { return uart->status == 1 && uart->status == 2 ? 1 : 0; }
        template <uintptr_t A> uint32_t load() { return *reinterpret_cast<volatile uint32_t *>(A); }
        int differ() { return load<0x40002000>() > load<0x40003000>() ? 1 : 0; }
        enum class Command : uint8_t { stop = 9 };
        uint8_t receive();
        int stops() { return receive() == static_cast<uint8_t>(Command::stop) ? 1 : 0; }
        struct Board { virtual bool ready() { return true; } };
        int start(Board &board) { return board.ready() ? 1 : 0; }
        struct Frame { uint8_t id; union { uint8_t bytes[4]; struct { uint16_t low, high; } words; }; };
        Frame next();
        int copies(const Frame &f) { return f.bytes[1] == 7 && next().words.high == 9 ? 1 : 0; }
        class Machine {
          int idle(int event) { if (event == 1) state_ = &Machine::busy; return 0; }
          int busy(int event) { return event; }
          int (Machine::*state_)(int) = &Machine::idle;
         public:
          int step(int event) { return (this->*state_)(event); }
        };
        struct Sensor { virtual ~Sensor() {} virtual int read() = 0; };
        class Filter {
          Sensor *sensor_;
         public:
          explicit Filter(Sensor *sensor) : sensor_(sensor) {}
          ~Filter() { delete sensor_; }
          int step() { return sensor_->read() == 4 ? 1 : 0; }
        };
        class Counter {
          int limit_ = 0;
         public:
          void setLimit(int limit);
          static int tick(void *self) { return static_cast<Counter *>(self)->limit_ == 7 ? 1 : 0; }
        };
        """);

    String stable = "--assume=no-interrupts(twice)=the status is latched";
    assertThat(run(root(), stable, "--framework", "plain", "--", "-std=c++11")).as(said()).isZero();

    assertThat(project().at("/targets/notInSuite").asInt()).as(said()).isZero();
    assertThat(text("farkas-out/tests/test_driver.cpp"))
        .contains("farkas_registers<Uart>(0x40001000)", "StubbedBoard", ".setLimit(7)");
    assertThat(text("farkas-out/modules/driver/result.json")).contains("no-interrupts(twice)");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    assertThat(farkas("certify", output().toString())).as(said()).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void stubsKeepTheirObjectsAndPlanLibraryValues() throws Exception {
    file(
        "link.cpp",
        """
        #include <memory>
        #include <system_error>
        #include <variant>
        struct Peer { int address() const; };
        struct Message {
          std::shared_ptr<Peer> source() const;
          std::weak_ptr<Peer> relay() const;
        };
        int known(const Message &m) {
          auto first = m.source();
          return first && first == m.source() ? m.source()->address() : 0;
        }
        int relayed(const Message &m) { return m.relay().lock() ? 1 : 0; }
        class Slice {
          const char *data_ = "";
          unsigned long size_ = 0;
         public:
          Slice() = default;
          Slice(const char *data, unsigned long size) : data_(data), size_(size) {}
          bool tagged() const { return size_ > 2 && data_[2] == 'x'; }
        };
        class Status {
          int code_ = 0;
         public:
          static Status failure() { Status status; status.code_ = 1; return status; }
          bool ok() const { return code_ == 0; }
        };
        Status read(Slice *result);
        int tag() { Slice s; return read(&s).ok() && s.tagged() ? 1 : 0; }
        std::error_code flush();
        int failed() { return flush() ? 1 : 0; }
        std::variant<int, bool> setting();
        int isFlag() { return setting().index() == 1 ? 1 : 0; }
        """);

    assertThat(run(root(), "--framework", "plain")).as(said()).isZero();

    assertThat(project().at("/targets/notInSuite").asInt()).as(said()).isZero();
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void codeOfLibrariesAndOfUnselectedHeadersDoesNotCount() throws Exception {
    file("system/macro.h", "#define TAGGED int tag() { return 1; }\n");
    file("queue.hpp", "template <class T> T unused(T v) { return v; }\n");
    file(
        "view.cpp",
        """
        #include <macro.h>
        #include "queue.hpp"
        class View {
          int values_[2] = {};
         public:
          TAGGED
          int &at(unsigned i) { return i == 0 ? values_[0] : *(values_ + 2); }
        };
        """);

    run(
        root(),
        "--framework",
        "plain",
        "--include",
        "view.cpp",
        "--",
        "-isystem",
        root() + "/system");

    assertThat(project().findValuesAsText("name")).containsExactly("View::at");
    assertThat(project().get("untested")).isEmpty();
    assertThat(project().get("findings").findValuesAsText("file")).containsOnly("view.cpp");
  }
}
