package org.farkas.cli.certificates;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A random C function, and a second file with callees and a signal handler that do to it what C
 * allows. Their choices come from a tape, which {@link #DRIVER} enumerates.
 *
 * <p>Each decision stands on a line of its own in the macro {@code SEEN} or {@code WAIT}. For
 * Farkas both are their operand. The native build records the outcome, and raises a signal first.
 */
record UnitWithSurroundings(String name, String unit, String surroundings) {
  static final String PRELUDE =
      """
      #include <stdatomic.h>
      #include <stddef.h>
      #include <stdint.h>
      #include <stdlib.h>
      #include <string.h>
      #ifndef SEEN
      #define SEEN(c) (c)
      #define WAIT(c) (c)
      #endif
      struct base { int kind; };
      struct whole { struct base base; int member; };
      struct link { int *target; };
      struct chain { struct link *link; };
      struct input { int value; struct link *link; void *handle; };
      void act(void);
      void keep(int *p);
      void keep_const(const int *p);
      void keep_number(uintptr_t p);
      void keep_chain(const struct chain *c);
      void keep_base(struct base *b);
      void keep_callback(void (*f)(int));
      int *kept(void);
      int look(const int *p) __attribute__((pure));
      """;

  static final String NATIVE_MACROS =
      """
      int seen(int line, int outcome);
      void interrupt(int waiting);
      #define SEEN(c) (interrupt(0), seen(__LINE__, !!(c)))
      #define WAIT(c) (interrupt(1), seen(__LINE__, !!(c)))
      """;

  /** Prints each line and outcome that a run has shown. */
  static final String DRIVER =
      """
      #include <signal.h>
      #include <stdio.h>
      static int tape[64], radix[64], used, *pointers[64], pointer_count, spare;
      static void (*callback)(int), (*external)(int), (*handler)(int, int);
      static volatile sig_atomic_t signal_value, signal_waiting;
      static char shown[1 << 16][2];
      static int choose(int n) { radix[used] = n; return tape[used++]; }
      int seen(int line, int outcome) { shown[line][outcome] = 1; return outcome; }
      static void on_signal(int number) { signal(number, on_signal); handler(signal_value, signal_waiting); }
      void interrupt(int waiting) {
          if (!waiting && !signal_value) return;
          signal_waiting = waiting;
          raise(SIGUSR1);
      }
      void act(void) {
          int value = used < 8 ? choose(4) : 0;
          if (!value) return;
          for (int i = 0; i < pointer_count; i++) *pointers[i] = value;
          if (callback) callback(value);
          external(value);
      }
      static void add(int *p) { pointers[pointer_count++] = p; act(); }
      void keep(int *p) { add(p); }
      void keep_const(const int *p) { add((int *)p); }
      void keep_number(uintptr_t p) { add((int *)p); }
      void keep_chain(const struct chain *c) { add(c->link->target); }
      void keep_base(struct base *b) { add(&((struct whole *)b)->member); }
      void keep_callback(void (*f)(int)) { callback = f; act(); }
      int *kept(void) { return pointer_count ? pointers[pointer_count - 1] : &spare; }
      int look(const int *p) { return *p; }
      static void enumerate(int (*unit)(struct input *, int *, void (*)(void), int)) {
          memset(tape, 0, sizeof tape);
          do {
              int inner = 0, row[8] = {0};
              struct link link = {&inner};
              void *handles[] = {&inner, (void *)-1, (void *)2, (char *)&inner + 1};
              used = pointer_count = 0;
              callback = NULL;
              int shape = choose(4);
              struct input in = {0, &link, handles[shape]};
              signal_value = choose(4);
              if (shape == 1) pointers[pointer_count++] = &in.value;
              if (shape == 2) pointers[pointer_count++] = &inner;
              unit(&in, shape == 3 ? NULL : row, act, shape * 2);
              while (used > 0 && ++tape[used - 1] == radix[used - 1]) tape[--used] = 0;
          } while (used > 0);
      }
      static void run_all(void);
      int main(void) {
          signal(SIGUSR1, on_signal);
          run_all();
          for (int line = 0; line < 1 << 16; line++)
              for (int outcome = 0; outcome < 2; outcome++)
                  if (shown[line][outcome]) printf("%d %s\\n", line, outcome ? "true" : "false");
          return 0;
      }
      """;

  /**
   * An object of the unit; {@code #} stands for the unit's number.
   *
   * @param leaks statements, any of which lets the surroundings reach it
   */
  private record Variable(String lvalue, String global, String local, List<String> leaks) {}

  private static final List<String> ANY_LEAK =
      List.of(
          "keep(&@);",
          "keep_const(&@);",
          "keep_number((uintptr_t)&@);",
          "{ struct link l = {&@}; struct chain c = {&l}; keep_chain(&c); }",
          "published# = &@;");

  private static final List<Variable> VARIABLES =
      List.of(
          new Variable("shared#", "", "", List.of()),
          new Variable("poked#", "", "", List.of()),
          new Variable("flag#", "", "", List.of()),
          new Variable("ticks#", "", "", List.of()),
          new Variable("mail#", "", "", List.of()),
          new Variable(
              "called#",
              "static int called#; static void visit#(int v) { called# = v; }",
              "",
              List.of("keep_callback(visit#);")),
          new Variable("own#", "static int own#;", "", ANY_LEAK),
          new Variable("local", "", "int local = 0;", ANY_LEAK),
          new Variable("cells[1]", "", "int cells[2] = {0, 0};", ANY_LEAK),
          new Variable("hidden[1]", "", "int hidden[2] = {0, 0};", List.of()),
          new Variable("lasting", "", "static int lasting;", ANY_LEAK),
          new Variable(
              "whole.member",
              "",
              "struct whole whole = {{0}, 0};",
              List.of("keep_base(&whole.base);")),
          new Variable("in->value", "", "", List.of()),
          new Variable("(*in->link->target)", "", "", List.of("keep(in->link->target);")));

  private static final List<String> EVENTS =
      List.of(
          "act();",
          "act();",
          "hook#();",
          "through();",
          "*kept() = 3;",
          "r += look(&r);",
          "r += (int)strlen(\"abc\");",
          "ticks# = 0;\n    if (WAIT(!ticks#)) return r;");

  private static final List<String> INPUT_CHECKS =
      List.of(
          "if (SEEN(in->handle == (void *)-1)) r++;",
          "if (SEEN((uintptr_t)in->handle == 2)) r++;",
          "if (SEEN((uintptr_t)in->handle & 1)) r++;",
          """
          if (SEEN(row == NULL)) return r;
              r += row[index & 7];
              if (SEEN((index & 7) > 3)) r++;\
          """);

  static UnitWithSurroundings of(int seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    List<Variable> variables = new ArrayList<>(VARIABLES);
    Collections.shuffle(variables, random);
    variables = variables.subList(0, 2);
    List<String> body = new ArrayList<>();
    variables.forEach(each -> body.add(each.local()));
    for (Variable variable : variables) {
      List<String> steps = new ArrayList<>();
      int stored = random.nextInt(3);
      steps.add("@ = %d;".formatted(stored));
      if (!variable.leaks().isEmpty() && random.nextInt(4) > 0) {
        steps.add(random.nextInt(2), pick(variable.leaks(), random));
      }
      if (random.nextInt(5) > 0) {
        steps.add(pick(EVENTS, random));
      }
      steps.add(
          random.nextBoolean()
              ? "if (SEEN(@ != %d)) r++;".formatted(stored)
              : "if (SEEN(@ == 3)) r++;");
      steps.forEach(step -> body.add(step.replace("@", variable.lvalue())));
    }
    if (random.nextInt(3) == 0) {
      body.add(pick(INPUT_CHECKS, random));
    }
    body.removeIf(String::isEmpty);
    String unit =
        """
        extern int shared#, *published#;
        static int poked#, mail#;
        static volatile int flag#;
        static atomic_int ticks#;
        %s
        void poke#(int v) { poked# = v; }
        void on_flag#(int v) { flag# = v; }
        void on_tick#(int v) { mail# = v; ticks# = 1; }
        __attribute__((weak)) void hook#(void) {}
        int unit#(struct input *in, int row[4], void (*through)(void), int index)
        {
            int r = 0;
            %s
            return r;
        }
        """
            .formatted(
                String.join(" ", variables.stream().map(Variable::global).toList()),
                String.join("\n    ", body));
    String surroundings =
        """
        int shared#, *published#;
        void poke#(int), on_flag#(int), on_tick#(int);
        int unit#(struct input *, int *, void (*)(void), int);
        void hook#(void) { act(); }
        static void external#(int v) { shared# = v; poke#(v); if (published#) *published# = v; }
        static void handler#(int v, int waiting) { if (waiting) on_tick#(v); else on_flag#(v); }
        static int call#(struct input *in, int *row, void (*through)(void), int index) {
            published# = NULL;
            return unit#(in, row, through, index);
        }
        static void run_unit#(void) { external = external#; handler = handler#; enumerate(call#); }
        """;
    String number = String.valueOf(seed);
    return new UnitWithSurroundings(
        "unit" + number, unit.replace("#", number), surroundings.replace("#", number));
  }

  private static String pick(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
