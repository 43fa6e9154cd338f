package org.farkas.cli.diff;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Random functions of ten input bits in two versions, in the notation of {@link DiffFixture}. The
 * changes are rewritings, of which some are valid only for some values, and plain mistakes.
 */
final class GeneratedChanges {
  static final String PARAMETERS = "(unsigned char x, unsigned char y)";
  static final String DECLARATIONS =
      """
      extern int g; void emit(int);
      static const int table[8] = {3, -1, 4, 1, -5, 9, 2, 6};
      static int clamp(int v) { return v < 0 ? 0 : v > 7 ? 7 : v; }
      static void bump(int *p, int v) { *p ^= v; }
      """;

  /** Each capital letter stands for one expression, and S and T for statements. */
  private static final List<String> EXPRESSIONS =
      List.of(
          "A + B¦B + A",
          "A + B¦A - B",
          "A - B¦A + -B",
          "A * 2¦A + A",
          "A * B¦B * A",
          "A / 2¦A >> 1",
          "A % 4¦A & 3",
          "A < B¦B > A",
          "A < B¦A <= B",
          "A < B¦A - B < 0",
          "A > 3¦A >= 4",
          "A == B¦!(A ^ B)",
          "A && B¦B && A",
          "A && B¦A & B",
          "!(A || B)¦!A && !B",
          "A ? B : C¦!A ? C : B",
          "A / B¦B ? A / B : 0",
          "B ? A % B : 0¦A % B",
          "table[A & 7]¦table[(unsigned) A % 8]",
          "table[clamp(A)]¦table[A]",
          "clamp(A)¦A > 7 ? 7 : A > 0 ? A : 0",
          "v[A & 1]¦A & 1 ? v[1] : v[0]",
          "A¦(signed char) A",
          "A¦A * 0x10000000 / 0x10000000",
          "A >> (B & 7)¦A >> B",
          "(A + B) + C¦A + (B + C)",
          "A | B¦(A ^ B) | (A & B)",
          "A / 2¦(int) (A * 0.5)");

  private static final List<String> STATEMENTS =
      List.of(
          "r = A;",
          "r += A;",
          "g = A;",
          "emit(A);",
          "v[A & 1] = B;",
          "bump(&r, A);¦r ^= A;",
          "S T¦T S",
          "S¦",
          "S¦S S",
          "if (A) S else T¦if (!A) T else S",
          "if (A) return B;¦int t = B; if (A) return t;",
          "if (A && B) S¦if (A) { if (B) S }",
          "switch (A) { case 1: S break; case 2: T }¦if (A == 1) S else if (A == 2) T",
          "for (int i = 0; i < b; i++) S¦int i = 0; while (b > i) { S ++i; }",
          "for (int i = 0; i < b; i++) S¦for (int i = 1; i <= b; i++) S",
          "for (int i = 0; i < a; i++) S¦int i = 0; do S while (++i < a);",
          "for (int i = 0; i < b; i++) S¦for (int i = 0; i < b && i < 13; i++) S",
          "for (int i = 0; i < b; i++) { if (A) break; S }¦for (int i = 0; i < b; i++) { if (A)"
              + " continue; S }",
          "for (int i = 0; i < b; i++) r += A;¦int t = A; for (int i = 0; i < b; i++) r += t;",
          "for (int i = 0; i < 2; i++) S¦S S");
  private static final List<String> LEAVES =
      List.of("a", "a", "b", "b", "r", "i", "(g & 3)", "1", "5");

  private record Texts(String before, String after) {}

  private final Random random;

  GeneratedChanges(long seed) {
    random = new Random(seed);
  }

  String function(String name) {
    Texts body =
        Stream.generate(() -> filled("S T return r ^ A;", 2))
            .filter(it -> !it.before().equals(it.after()))
            .findFirst()
            .orElseThrow();
    return "int %s%s { int a = (x & 15) - 8, b = y & 15, r = 1, i = 0, v[2] = {a, b}; g &= 3; «%s¦%s» }\n"
        .formatted(name, PARAMETERS, body.before(), body.after());
  }

  private String any(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }

  private Texts filled(String form, int depth) {
    String[] versions = form.split("¦", -1);
    String before = versions[0];
    String after = random.nextInt(6) == 0 ? versions[versions.length - 1] : before;
    for (String hole : List.of("A", "B", "C", "S", "T")) {
      if (form.contains(hole)) {
        boolean statement = "ST".contains(hole);
        Texts part =
            filled(
                any(
                    statement
                        ? STATEMENTS.subList(0, depth > 0 ? STATEMENTS.size() : 6)
                        : depth < 0 || random.nextBoolean() ? LEAVES : EXPRESSIONS),
                depth - 1);
        before =
            before.replace(
                hole, statement ? "{ " + part.before() + " }" : "(" + part.before() + ")");
        after =
            after.replace(hole, statement ? "{ " + part.after() + " }" : "(" + part.after() + ")");
      }
    }
    return new Texts(before, after);
  }
}
