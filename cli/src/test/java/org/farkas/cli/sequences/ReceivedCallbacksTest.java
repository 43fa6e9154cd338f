package org.farkas.cli.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Tests call the callbacks that stubs have received. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class ReceivedCallbacksTest extends ProjectFixture {
  private static final String DOOR =
      """
      #include <functional>
      struct Bus {
        virtual ~Bus() = default;
        virtual void on(int topic, std::function<bool(int)> handler) = 0;
      };
      void timer_start(void (*tick)(void *user, const unsigned char *data, int size), void *user);
      void timer_cancel();
      void every(const std::function<void(int)> &visit);
      void on_key(void (*key)(char));
      void beep(int);
      class Door {
       public:
        explicit Door(Bus &bus) {
          bus.on(1, [&](int code) { if (armed_ && code == 4711) open_ = true; return open_; });
          bus.on(2, std::bind(&Door::shut, this, std::placeholders::_1));
        }
        void arm() { armed_ = true; }
        int light() const { return open_ ? 1 : 0; }
       private:
        bool shut(int force) { if (force > 5) open_ = false; return true; }
        bool armed_ = false, open_ = false;
      };
      class Meter {
       public:
        ~Meter() { delete sum_; }
        void start() { if (!sum_) sum_ = new int(); timer_start(tick, this); }
        void stop() { timer_cancel(); delete sum_; sum_ = nullptr; }
       private:
        static void tick(void *user, const unsigned char *data, int size) {
          if (size > 1 && data[size - 1] == 7) ++*static_cast<Meter *>(user)->sum_;
        }
        int *sum_ = nullptr;
      };
      void listen_keys() { on_key([](char c) { if (c == 'q') beep(2); }); }
      int total() { int n = 0; every([&](int x) { n += x; }); return n; }
      class Lamp;
      void watch(void (*changed)(Lamp *, int), Lamp *lamp);
      class Lamp {
       public:
        Lamp() { watch([](Lamp *lamp, int volts) { lamp->volts_ = volts; }, this); }
        int glow() const { return volts_ == 230 ? 1 : 0; }
       private:
        int volts_ = 0;
      };
      """;

  @Test
  void handlersAndLambdasRunAfterTheirRegistration() throws Exception {
    file("door.cpp", DOOR);
    assertThat(run("--strengthen=off", "--framework=plain")).as(said()).isZero();
    assertThat(said())
        .contains("100.0 % of all targets")
        .doesNotContain("direct call", "door.cpp:30");
    assertThat(withHeader("farkas-out/tests/test_door.cpp"))
        .contains(
            "invoke_on_handler(/*number=*/0, 4711)",
            "invoke_watch_changed(230);",
            "invoke_on_key_key('q');",
            "farkas_cancel<invoke_timer_start_tick_target>();")
        .doesNotContain("invoke_every");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
    edit("door.cpp", "beep(2)", "beep(3)");
    assertThat(shell("make -C farkas-out/tests test")).isNotZero();
  }

  @Test
  void aStaticHandlerOfCIsCalledDirectly() throws Exception {
    file(
        "bell.c",
        """
        struct bell { int rings; };
        void subscribe(void (*handler)(int, void *), void *user);
        static int muted;
        static void pressed(int presses, void *user) {
          struct bell *bell = user;
          if (presses > 1 && bell->rings < 3) muted = 1;
        }
        void bell_connect(struct bell *bell) { subscribe(pressed, bell); }
        int volume(void) { return muted ? 0 : 7; }
        """);
    assertThat(run("--strengthen=off")).as(said()).isZero();
    assertThat(said()).contains("100.0 % of all targets");
  }
}
