package org.farkas.oracle;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random classes with state and templates, without undefined behaviour. Each condition stands alone
 * on its line, inside {@link #OPEN} and {@link #CLOSE}. Many are feasible only in some instances,
 * only after many calls, or only through a friend or a derived class.
 */
final class CppStateGenerator {
  static final String OPEN = "<<<";
  static final String CLOSE = ">>>";

  private static final List<String> TYPES =
      List.of("unsigned char", "signed char", "unsigned", "int", "short");

  /**
   * The parts of one program.
   *
   * @param header has the classes and templates
   * @param uses instantiates them
   * @param otherUses makes other instances, for a second source file
   * @param calls statements that call everything with values from {@code any()}
   */
  record Program(String header, String uses, String otherUses, String calls) {}

  private final Random random;
  private final String namespace;
  private final StringBuilder calls = new StringBuilder();

  private CppStateGenerator(long seed) {
    random = new Random(new Random(seed).nextLong());
    namespace = "s" + seed;
  }

  static Program generate(long seed) {
    return new CppStateGenerator(seed).program();
  }

  private Program program() {
    // Sometimes Keeper makes an instance that tests cannot name.
    String kept = random.nextInt(3) == 0 ? "Hidden" : "unsigned char";
    String header =
        """
        namespace %s {
        template <class T, int N> unsigned pick(T x) {
        unsigned a = N, b = static_cast<unsigned>(x);
        %sreturn a + b; }
        template <class T, int N> %s
        %s
        struct Derived : Plain {
        explicit Derived(int x) : Plain(x) {}
        void raise(int x) { b = b * 2 + static_cast<unsigned>(x); }
        unsigned hook() override { return %d; }
        };
        class Keeper {
        enum Hidden : long long {};
        public:
        static unsigned run(int x) { return pick<%s, %d>(static_cast<%s>(x)); }
        };
        }
        """
            .formatted(
                namespace,
                statement(2, true) + dependentStatements(),
                type("Box", true),
                type("Plain", false),
                random.nextInt(9),
                kept,
                size(),
                kept);
    String uses = instance("first") + (random.nextBoolean() ? instance("second") : "");
    object("Plain", "int", "");
    object("Derived", "int", "case 4: o.raise(any()); break;");
    calls.append("%s::Keeper::run(any());\n".formatted(namespace));
    return new Program(header, uses, instance("other"), calls.toString());
  }

  private String type(String name, boolean template) {
    return """
    class %1$s {
    public:
    explicit %1$s(%2$s x) : a(%3$d), b(static_cast<unsigned>(x) & 3) {}
    %4$s
    void step(%2$s x) {
    %5$sa = (a + 1) %% %6$d; }
    unsigned read(%2$s x) {
    %7$sreturn check(x); }
    friend void poke(%1$s &o, %2$s x) { o.a ^= static_cast<unsigned>(x) & %8$d; }
    private:
    unsigned check(%2$s x) {
    %9$sreturn a; }
    unsigned a;
    protected:
    unsigned b;
    };\
    """
        .formatted(
            name,
            template ? "T" : "int",
            random.nextInt(3),
            template
                ? "unsigned hook() { return N; }"
                : "virtual ~Plain() {} virtual unsigned hook() { return 0; }",
            statement(2, template),
            4 + random.nextInt(20),
            "b += hook();\n" + statement(2, template),
            random.nextBoolean() ? 0 : 96,
            statement(1, template));
  }

  private String statement(int depth, boolean template) {
    String field = random.nextBoolean() ? "a" : "b";
    String body =
        depth > 1
            ? statement(depth - 1, template)
            : "%1$s = (%1$s + %2$d) & %3$d;\n".formatted(field, random.nextInt(4), mask());
    return "if (%s%s%s) {\n%s}\n".formatted(OPEN, condition(template), CLOSE, body);
  }

  /** Branches that only the template's arguments decide, so that each instance has proofs. */
  private String dependentStatements() {
    return Stream.of("N > " + (4 + random.nextInt(5)), "sizeof(T) > " + (1 << random.nextInt(3)))
        .map(each -> "if (%s%s%s) a++;\n".formatted(OPEN, each, CLOSE))
        .collect(Collectors.joining());
  }

  private String condition(boolean template) {
    String field = random.nextBoolean() ? "a" : "b";
    return switch (random.nextInt(template ? 10 : 5)) {
      case 0 -> "%s == %d".formatted(field, random.nextInt(24));
      case 1 -> "%s > %d".formatted(field, 8 << random.nextInt(4));
      case 2 -> "(%s & %d) > %d".formatted(field, mask(), mask());
      case 3 -> "%s < %d".formatted(field, random.nextInt(4));
      case 4 -> "static_cast<unsigned>(x) %% 8 > %d".formatted(5 + random.nextInt(4));
      case 5 -> "static_cast<long long>(x) < 0";
      case 6 -> "static_cast<long long>(x) > %d".formatted(100L << (random.nextInt(3) * 5));
      case 7 -> "N > " + size();
      case 8 -> "sizeof(T) > " + (1 << random.nextInt(3));
      default -> "(%s & 7) > N".formatted(field);
    };
  }

  private int mask() {
    return (4 << random.nextInt(4)) - 1;
  }

  private int size() {
    return 1 + random.nextInt(8);
  }

  /** An explicit or implicit instantiation. */
  private String instance(String user) {
    String type = TYPES.get(random.nextInt(TYPES.size()));
    String arguments = "<%s, %d>".formatted(type, size() + (user.equals("other") ? 8 : 0));
    object("Box" + arguments, type, "");
    calls.append("%s::pick%s(static_cast<%s>(any()));\n".formatted(namespace, arguments, type));
    return """
    namespace %1$s {
    unsigned %2$s(%3$s x) { return pick%4$s(x); }
    %5$s
    }
    """
        .formatted(
            namespace,
            user,
            type,
            arguments,
            user.equals("first") && random.nextBoolean()
                ? "template class Box%s;".formatted(arguments)
                : "void %s_box(Box%s &o) { o.step(1); o.read(2); poke(o, 3); }"
                    .formatted(user, arguments));
  }

  private void object(String name, String type, String further) {
    calls.append(
        """
        { %1$s::%2$s o(static_cast<%3$s>(any()));
          for (int i = 0; i < 60; i++) switch (static_cast<unsigned>(any()) %% 5) {
          case 0: case 1: o.step(static_cast<%3$s>(any())); break;
          case 2: o.read(static_cast<%3$s>(any())); break;
          case 3: poke(o, static_cast<%3$s>(any())); break;
          %4$s } }
        """
            .formatted(namespace, name, type, further));
  }
}
