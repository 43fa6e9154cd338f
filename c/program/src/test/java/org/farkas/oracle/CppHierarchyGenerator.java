package org.farkas.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A random class hierarchy with virtual calls, casts, exceptions and templates, without undefined
 * behaviour. Its function {@code h<seed>::run} returns a hash of everything that happens.
 */
final class CppHierarchyGenerator {
  static final String HEADER = "#include <stdexcept>\n";

  private static final List<String> STANDARD =
      List.of("std::logic_error", "std::out_of_range", "std::runtime_error", "std::range_error");

  private final Random random;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder bodies = new StringBuilder();

  /** For each class, itself and its direct and indirect bases. */
  private final List<List<Integer>> ancestors = new ArrayList<>();

  private final List<List<Integer>> bases = new ArrayList<>();
  private int events;

  private CppHierarchyGenerator(long seed) {
    random = new Random(new Random(seed).nextLong());
  }

  static String generate(long seed) {
    return new CppHierarchyGenerator(seed).program(seed);
  }

  private String program(long seed) {
    out.append(
        """
        namespace h%d {
        static unsigned long long hash;
        static int fuel;
        static void note(unsigned value) { hash = hash * 1000003 + value; }
        template <class Base, class T, unsigned N> struct Wrapped final : Base {
          T values[N] = {};
          explicit Wrapped(unsigned x) : Base(x) { values[x %% N] = static_cast<T>(x); note(x ^ N); }
          ~Wrapped() override {
            if constexpr (sizeof(T) > 1) note(N); else note(values[N - 1] > 0);
            for (T each : values) note(static_cast<unsigned>(each));
          }
        };
        """
            .formatted(seed));
    int classes = 3 + random.nextInt(5);
    IntStream.range(0, classes).forEach(this::chooseBases);
    IntStream.range(0, classes).forEach(this::define);
    out.append(bodies).append("unsigned long long run(unsigned x) { hash = 1; fuel = 60;\n");
    for (int i = 0; i < 4; i++) {
      out.append("try { %s } %s catch (...) { %s }\n".formatted(use(), handlers(1, -1), event()));
    }
    return out.append("return hash; }\n}\n").toString();
  }

  private void chooseBases(int self) {
    List<Integer> all = new ArrayList<>(List.of(self));
    List<Integer> direct = new ArrayList<>();
    for (int tries = 0; tries < 3 && self > 0; tries++) {
      int base = random.nextInt(self);
      if (random.nextInt(5) < 3 && Collections.disjoint(all, ancestors.get(base))) {
        direct.add(base);
        all.addAll(ancestors.get(base));
      }
    }
    ancestors.add(all);
    bases.add(direct);
  }

  private void define(int self) {
    String list =
        bases.get(self).stream().map(each -> "C" + each).collect(Collectors.joining(", "));
    out.append(
        "struct C%d %s { unsigned f%1$d; explicit C%1$d(unsigned x); virtual ~C%1$d();\n"
            .formatted(self, list.isEmpty() ? "" : ": " + list));
    String initialisers =
        bases.get(self).stream()
            .map(each -> "C%d(x + %1$d), ".formatted(each))
            .collect(Collectors.joining());
    bodies.append(
        "C%d::C%1$d(unsigned x) : %sf%1$d(x * 7 + %1$d) { %s %s }\n"
            .formatted(self, initialisers, event(), random.nextInt(4) == 0 ? call(self) : ""));
    bodies.append("C%d::~C%1$d() { %s note(f%1$d); }\n".formatted(self, event()));
    for (int method : ancestors.get(self)) {
      if (method == self || random.nextBoolean()) {
        out.append("virtual unsigned m%d(unsigned x);\n".formatted(method));
        bodies.append(
            "unsigned C%d::m%d(unsigned x) { if (--fuel < 0) return 0; %s %s %s return x ^ f%d; }\n"
                .formatted(
                    self, method, event(), statement(2, self), statement(2, self), ancestor(self)));
      }
    }
    out.append("};\n");
  }

  /** A statement of a method of a class, or of no class if that is negative. */
  private String statement(int depth, int self) {
    return switch (random.nextInt(depth == 0 ? 4 : 7)) {
      case 0 -> "if ((x >> %d & 3) == 0) %s".formatted(random.nextInt(12), raise());
      case 1 -> self < 0 ? event() : call(self);
      case 2 -> self < 0 ? event() : cast("static_cast<C%d *>(this)".formatted(ancestor(self)));
      case 3 -> use();
      case 4 -> "{ C%d local(x); %s }".formatted(anyClass(), statement(depth - 1, self));
      default ->
          "try { %s if (x >> %d & 1) %s } %s"
              .formatted(
                  statement(depth - 1, self),
                  random.nextInt(12),
                  raise(),
                  handlers(depth - 1, self));
    };
  }

  private String call(int self) {
    return "note(m%d(x * 5 + 1));".formatted(ancestor(self));
  }

  /** Builds an object, and uses it through a pointer to a base. */
  private String use() {
    int type = anyClass();
    int base = ancestor(type);
    String name =
        random.nextInt(3) > 0
            ? "C" + type
            : "Wrapped<C%d, %s, %d>"
                .formatted(
                    type, random.nextBoolean() ? "signed char" : "unsigned", 1 + random.nextInt(2));
    String start =
        random.nextBoolean()
            ? "%s object(x + %d); C%d *p = &object;".formatted(name, ++events, base)
            : "C%d *p = new %s(x + %d); struct Owner { C%1$d *p; ~Owner() { delete p; } } owner{p};"
                .formatted(base, name, ++events);
    return "{ %s %s note(p->m%d(x * 3 + %d)); }"
        .formatted(start, cast("p"), ancestor(base), events);
  }

  private String cast(String pointer) {
    int type = anyClass();
    return random.nextInt(6) == 0
        ? "note(dynamic_cast<C%d &>(*%s).f%1$d);".formatted(type, pointer)
        : "if (C%d *q = dynamic_cast<C%1$d *>(%s)) note(q->f%1$d);".formatted(type, pointer);
  }

  private String raise() {
    return switch (random.nextInt(7)) {
      case 0 -> "throw x;";
      case 1 -> "throw \"%c\";".formatted(letter());
      case 2 ->
          "throw %s(\"%c\");".formatted(STANDARD.get(random.nextInt(STANDARD.size())), letter());
      default -> "throw C%d(x / 3);".formatted(anyClass());
    };
  }

  private String handlers(int depth, int self) {
    StringBuilder text = new StringBuilder();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      int type = anyClass();
      text.append(
          switch (random.nextInt(8)) {
            case 0 -> "catch (unsigned e) { note(e);";
            case 1 -> "catch (const char *e) { note(*e);";
            case 2 -> "catch (const std::exception &e) { note(*e.what());";
            case 3 ->
                "catch (const %s &e) { note(*e.what());"
                    .formatted(STANDARD.get(random.nextInt(STANDARD.size())));
            case 4 -> "catch (C%d e) { note(e.f%1$d);".formatted(type);
            default ->
                "catch (C%d &e) { note(e.f%1$d++); %s".formatted(type, self < 0 ? "" : cast("&e"));
          });
      text.append(event());
      if (self >= 0) { // nothing may leave the handlers of run()
        text.append(random.nextInt(3) == 0 ? "throw;" : statement(depth, self));
      }
      text.append(" } ");
    }
    return text.toString();
  }

  private String event() {
    return "note(%d);".formatted(++events);
  }

  private char letter() {
    return (char) ('a' + random.nextInt(26));
  }

  private int anyClass() {
    return random.nextInt(ancestors.size());
  }

  private int ancestor(int type) {
    return ancestors.get(type).get(random.nextInt(ancestors.get(type).size()));
  }
}
