package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Suites for single Java classes. */
class JavaClassTest extends JavaFixture {
  private static final Path ACCOUNT =
      Path.of("../examples/bank/src/main/java/com/acme/Account.java");

  @Test
  @Unstrengthened
  void theExampleIsCoveredBySuiteThatJunitRunsAndThatNoticesAChange() throws Exception {
    assertThat(generateFor(java("com.acme.Account", Files.readString(ACCOUNT))))
        .as(said())
        .isZero();
    assertThat(said())
        .contains("100.0 % of all targets\n", "Faults found")
        .doesNotContain("feasible");

    JsonNode result = result("com.acme.Account");
    assertThat(result.get("language").asText()).isEqualTo("java");
    assertThat(result.at("/targets/covered").asInt()).isEqualTo(16);
    assertThat(result.at("/targets/notInSuite").asInt()).isZero();
    assertThat(
            result
                .get("findings")
                .valueStream()
                .map(each -> each.get("kind").asText() + ":" + each.get("line"))
                .toList())
        .startsWith("ArithmeticException:60")
        .doesNotHaveDuplicates();
    assertThat(tests("com.acme.Account", "Test"))
        .contains("void depositThrowsAmountMustBePositive", "Account.FraudCheck check = (")
        .doesNotContain("ArithmeticException", "reflect", "EEEE");
    assertThat(tests("com.acme.Account", "FindingsTest"))
        .contains("assertThrows(ArithmeticException.class");

    String source = Files.readString(ACCOUNT);
    assertThat(underJunit("com.acme.Account", source, 8)).containsExactly(8L, 0L);
    assertThat(
            underJunit(
                    "com.acme.Account", source.replace("balance += amount", "balance -= amount"), 8)
                .getLast())
        .isPositive();
  }

  @Test
  @InTier(Tier.ALL)
  void theConstructsOfCurrentJavaAreReached() throws Exception {
    String source =
        """
        package shop;
        import java.util.*;
        import java.util.function.*;
        public class Cart<T extends Comparable<T>> implements Iterable<T> {
          public sealed interface Shape permits Circle, Square {}
          public record Circle(double radius) implements Shape {}
          public record Square(int side) implements Shape {}
          enum Size { SMALL, LARGE }
          interface Tax { int rate(String country); boolean exempt(); }
          abstract static class Rule {
            abstract int limit();
            boolean allows(int count) { return count < limit(); }
          }
          class Line { boolean first(T item) { return items.indexOf(item) == 0; } }

          private final List<T> items = new ArrayList<>();
          private int closed;
          record Label(String text) {}
          static Object token() { return new Object() { public boolean equals(Object o) { return o == this || o == null; } }; }
          static class Builder {
            private String text = "";
            Builder text(String value) { text = value; return this; }
            Label build() { return new Label(text); }
            @Deprecated Optional<String> old() { return Optional.of(text); }
          }

          protected void add(T item) {
            if (!items.isEmpty() && items.get(0).compareTo(item) > 0) items.add(0, item); else items.add(item);
          }
          public Iterator<T> iterator() {
            return new Iterator<>() {
              int at;
              public boolean hasNext() { return at < items.size(); }
              public T next() { if (!hasNext()) throw new NoSuchElementException(); return items.get(at++); }
            };
          }
          static int area(Shape shape) {
            return switch (shape) {
              case Circle c when c.radius() > 1e6 -> -1;
              case Circle c -> 3;
              case Square s -> s.side() == 4711 ? 1 : 0;
            };
          }
          static int price(String code, Size size) {
            switch (code) {
              case "gold": return switch (size) { case SMALL -> 1; case LARGE -> 2; };
              case "silver": return 3;
              default: return code.startsWith("promo-") && code.endsWith("!") ? 4 : 5;
            }
          }
          static IntPredicate above(int limit) { return value -> value > limit; }
          static int gross(Tax tax, Map<String, ? extends Number> prices) {
            return tax.exempt() || !prices.containsKey("total") ? 0 : tax.rate("de") == 19 ? 1 : 2;
          }
          int parse(String text) {
            try { return Integer.parseInt(text) == 31337 ? 1 : 0; }
            catch (NumberFormatException e) { return text == null ? -2 : -1; }
            finally { if (items.size() > 2) closed++; }
          }
        }
        """;
    assertThat(generateFor(java("shop.Cart", source))).as(said()).isZero();

    assertThat(errors.toString()).isEmpty();
    assertThat(result("shop.Cart").at("/targets/covered").asInt()).isGreaterThan(40);
    assertThat(tests("shop.Cart", "Test"))
        .contains("assertEquals(new Cart.Label(", "assertEquals(Optional.of(", "\"deprecation\"");
    assertThat(underJunit("shop.Cart", source, 21)).endsWith(0L);
  }

  @Test
  @InTier(Tier.ALL)
  void everyOpenBranchHasAReason() throws IOException {
    Path file =
        java(
            "Vault",
            """
            public class Vault {
              public static final class Key { private Key() {} boolean fits(int a) { return a > 0; } }
              private static int unused(int a) { return a > 0 ? 1 : 0; }
              public static int open(int a) {
                if (a > 5 && a < limit) {
                  return a == 7 ? 1 : 2;
                }
                return 0;
              }
              private static int limit = 3;
            }
            """);
    assertThat(generateFor(file, "--budget", "300ms")).isEqualTo(ZERO_WITH_GAPS);

    assertThat(reasons(result("Vault")))
        .containsExactly(
            Map.entry(
                2,
                "unsupported: cannot instantiate Vault$Key: it has no accessible constructor or"
                    + " factory"),
            Map.entry(
                3, "not tried: Vault.unused(int) is private and never called from accessible code"),
            Map.entry(
                5, "budget: the condition is reached, but no input was found for this outcome"),
            Map.entry(6, "budget: guarded by `a < limit` true at line 5"));
  }

  @Test
  @InTier(Tier.ALL)
  void exceptionalExitsAreTargetsOnRequest() throws IOException {
    Path file =
        java(
            "Ratio",
            """
            public class Ratio {
              public static int of(int a, int b) { return a / (b - 2); }
              public static int parse(String text) throws NumberFormatException { return Integer.parseInt(text); }
              public static void check(Object value) { if (value == null) throw new NullPointerException(); }
            }
            """);
    assertThat(generateFor(file, "--criterion", "exceptions")).as(said()).isZero();

    JsonNode result = result("Ratio");
    assertThat(
            result
                .get("items")
                .valueStream()
                .filter(each -> each.get("kind").asText().equals("exception")))
        .hasSize(3);
    assertThat(notInSuite(result)).containsExactly("a / (b - 2) raises");
    assertThat(result.get("findings"))
        .singleElement()
        .satisfies(each -> assertThat(each.get("kind").asText()).isEqualTo("ArithmeticException"));
    assertThat(tests("Ratio", "Test"))
        .contains("NumberFormatException.class", "NullPointerException.class");
  }

  @Test
  @InTier(Tier.ALL)
  void jtexpertNeedsItsDomainVectorsAndItsNullSeeding() throws IOException {
    Path file =
        java(
            "Gate",
            """
            public class Gate {
              private boolean a, b, c, d, e, f, g, h;
              public void a() { a = true; } public void b() { b = true; } public void c() { c = true; }
              public void d() { d = true; } public void e() { e = true; } public void f() { f = true; }
              public int pass(String name) {
                if (name == null) return -1;
                return a & b & c & d & e & f ? 1 : 0;
              }
            }
            """);
    assertThat(generateFor(file, "--strategy", "jtexpert", "--budget", "1s")).as(said()).isZero();

    assertThat(
            generateAnew(
                file,
                "--strategy",
                "jtexpert",
                "--budget",
                "1s",
                "--disable",
                "sequences,seeding",
                "--strengthen",
                "off"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(reasons(result("Gate"))).containsOnlyKeys(6, 7);
  }

  @Test
  @InTier(Tier.ALL)
  void countedWorkGivesTheSameSuiteAgain() throws IOException {
    generateFor(java("com.acme.Account", Files.readString(ACCOUNT)));
    String first = tests("com.acme.Account", "Test");
    generateAnew(java("com.acme.Account", Files.readString(ACCOUNT)));

    assertThat(tests("com.acme.Account", "Test")).isEqualTo(first);
  }

  @Test
  void badInputGetsOneMessageThatNamesTheCause() throws IOException {
    Path classes =
        compiled(
            8,
            Map.of(
                "a/Base.java",
                "package a; public class Base {}",
                "a/Sub.java",
                "package a; public class Sub extends Base { int f() { return 1; } }"));
    Files.delete(classes.resolve("a/Base.class"));
    String path = classes.toString();

    refused(
        "there is no class Sub on the class path [class-not-found]\n  did you mean a.Sub?",
        "--class",
        "Sub",
        "--class-path",
        path);
    refused(
        "a.Sub needs the class a.Base, which is not on the class path [dependency-missing]",
        "--class",
        "a.Sub",
        "--class-path",
        path);
    refused("names none.jar, which does not exist", "--class", "a.Sub", "--class-path", "none.jar");
    refused(
        "the criterion mcdc needs the source of a.Sub",
        "--class",
        "a.Sub",
        "--class-path",
        path,
        "--criterion",
        "mcdc");
    refused("--wrap is for C", "--class", "a.Sub", "--class-path", path, "--wrap");
    refused(
        "Broken.java:1: error: ';' expected [compile-error]",
        java("Broken", "class Broken { int f() { return 1 } }").toString());

    byte[] bytes = Files.readAllBytes(classes.resolve("a/Sub.class"));
    bytes[7] = 70;
    Files.write(classes.resolve("a/Sub.class"), bytes);
    refused("a.Sub is compiled for Java 26", "--class", "a.Sub", "--class-path", path);
    Files.write(classes.resolve("a/Sub.class"), new byte[] {1, 2, 3});
    refused("[class-damaged]", "--class", "a.Sub", "--class-path", path);
  }

  private void refused(String message, String... arguments) throws IOException {
    String out = Files.createTempDirectory(folder, "out").toString();
    assertThat(
            farkas(
                Stream.concat(Stream.of("generate", "--out", out), Stream.of(arguments)).toList()))
        .isEqualTo(2);
    assertThat(errors.toString()).contains(message).containsOnlyOnce("error:");
  }
}
