package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.farkas.cli.Unstrengthened;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What Java suites assert, what they leave alone, and how they read. */
@InTier(Tier.ALL)
class JavaAssertionsTest extends JavaFixture {
  private String name;
  private String source;
  private int release;

  private String suiteFor(String className, int javaRelease, String text, String... options)
      throws Exception {
    name = className;
    source = text;
    release = javaRelease;
    assertThat(generateFor(java(className, text), options)).as(said()).isZero();
    assertThat(errors.toString()).isEmpty();
    assertThat(underJunit(name, source, release)).endsWith(0L);
    return tests(className, "Test");
  }

  /** The number of tests that fail after a change to the subject. */
  private long failuresWith(String old, String changed) throws Exception {
    assertThat(source).contains(old);
    return underJunit(name, source.replace(old, changed), release).getLast();
  }

  @Test
  @InTier(Tier.GATE)
  @Unstrengthened
  void theElementsOfCollectionsAndRecordsAreAsserted() throws Exception {
    String suite =
        suiteFor(
            "Sales",
            17,
            """
            import java.util.*;
            public class Sales {
              public enum Region { NORTH, SOUTH }
              public record Total(String seller, int cents) {}
              public static List<Total> totals(String seller, int cents) {
                return List.of(new Total(seller, cents + 1));
              }
              public static Map<Region, Integer> byRegion(int cents) {
                return new HashMap<>(Map.of(Region.NORTH, cents + 2, Region.SOUTH, 7));
              }
            }
            """);
    assertThat(suite)
        .contains("assertEquals(List.of(new Sales.Total(\"alice\", ", "Map.of(Sales.Region.NORTH, ")
        .doesNotContain("new Sales()", "values()", "valueOf", "hashCode", "toString", ".seller()");
    assertThat(failuresWith("cents + 1", "cents - 1")).isPositive();
    assertThat(failuresWith("SOUTH, 7", "SOUTH, 8")).isPositive();
  }

  @Test
  void objectsInsideResultsAndTheStateBehindLookUpsAreAsserted() throws Exception {
    suiteFor(
        "Stock",
        8,
        """
        import java.util.*;
        import java.util.stream.*;
        public class Stock {
          public interface Shape {}
          public static class Item implements Shape {
            int count;
            private Item(int count) { this.count = count; }
            public int getCount() { return count; }
          }
          private final Map<String, Integer> counts = new HashMap<>();
          public void put(String key, int count) { counts.put(key, count + 1); }
          public Integer get(String key) { return counts.get(key); }
          public static List<Optional<Item>> wrap(int n) { return Arrays.asList(Optional.of(new Item(n + 2))); }
          public static Map<String, Item> index(int n) { return Collections.singletonMap("a", new Item(n + 3)); }
          public static Shape shape(int n) { return new Item(n + 4); }
          public static Stream<Integer> stream(int n) { return Stream.of(n, n + 5); }
          public static Iterator<Integer> iterator(int n) { return Arrays.asList(n, n + 6).iterator(); }
          public static Item[] array(int n) { return new Item[] {null, new Item(n + 7)}; }
          public static void fill(Item item) { item.count += 8; }
        }
        """,
        "--strengthen",
        "off");
    for (String each : new String[] {"+ 1", "+ 2", "+ 3", "+ 4", "+ 5", "+ 6", "+ 7", "+= 8"}) {
      assertThat(failuresWith(each, each + "0")).as(each).isPositive();
    }
    assertThat(tests("Stock", "Test")).doesNotContain(".count");
  }

  @Test
  @Unstrengthened
  void commandsOfFakesAreAssertedButNeitherQueriesNorTheCallsOfTheSetUp() throws Exception {
    String suite =
        suiteFor(
            "Alarm",
            8,
            """
            public class Alarm {
              public interface Mailer { void send(String to, String text); int limit(); }
              private final Mailer mailer;
              public Alarm(Mailer mailer) { this.mailer = mailer; mailer.send("root", "started"); }
              public void raise(String email, int level) {
                if (level > mailer.limit()) mailer.send(email, "level " + level);
              }
            }
            """);
    assertThat(suite)
        .contains(
            "void raiseCallsSend",
            "void raiseDoesNotCallSend",
            "sendCalls.clear();",
            "alice@example.com")
        .containsOnlyOnce("new Alarm.Mailer() {");
    assertThat(failuresWith("email, \"level \" + level", "\"level \" + level, email")).isPositive();
    assertThat(failuresWith("if (level >", "mailer.limit(); if (level >")).isZero();
    assertThat(failuresWith("\"started\"", "\"ready\""))
        .as("only the constructor's test")
        .isLessThan(2);
  }

  @Test
  void everyPropertyThatTheCodeSetsIsAssertedEvenDeepInTheCallOfAFake() throws Exception {
    List<String> names = List.of("A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L");

    String suite =
        suiteFor(
            "Importer",
            8,
            """
            public class Importer {
              public interface Store { void save(String key, Entry entry); }
              public static final class Row { private Row() {} %s }
              public static final class Entry {
                private final Row row = new Row();
                private Entry() {}
                public Row getRow() { return row; }
              }
              public static void load(Store store, int n) {
                Entry entry = new Entry();
                %s
                store.save("key", entry);
              }
            }
            """
                .formatted(
                    forEach(
                        names,
                        "private int f#; public int get#() { return f#; } private void set#(int n)"
                            + " { f# = n; }"),
                    forEach(names, "entry.row.set#(n + '#');")),
            "--strengthen",
            "on",
            "--deterministic");
    for (String each : List.of("A", "K", "L")) {
      assertThat(failuresWith("entry.row.set%s(n + '%1$s');".formatted(each), ""))
          .as(suite)
          .isPositive();
    }
  }

  private static String forEach(List<String> names, String template) {
    return names.stream()
        .map(each -> template.replace("#", each))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void hashCodesAreComparedAndNamesSayWhichFieldDiffers() throws Exception {
    String suite =
        suiteFor(
            "Size",
            8,
            """
            public final class Size {
              private final float width;
              private final double height;
              public Size(float width, double height) { this.width = width; this.height = height; }
              @Override public boolean equals(Object o) {
                if (!(o instanceof Size)) return false;
                Size other = (Size) o;
                if (Float.floatToIntBits(width) != Float.floatToIntBits(other.width)) return false;
                return Double.compare(height, other.height) == 0;
              }
              @Override public int hashCode() { return java.util.Objects.hash(width, height); }
              public String text() { return "size"; }
              public String text(boolean quoted) { return "size"; }
            }
            """,
            "--strengthen",
            "on",
            "--deterministic");
    assertThat(suite).contains("WhenWidthIs", "WhenHeightIs", "ForQuoted");
    assertThat(failuresWith("java.util.Objects.hash(width, height)", "0")).isPositive();
    assertThat(failuresWith("hash(width, height)", "hash(height, width, 7)")).isZero();
  }

  @Test
  void aNameStatesNoFactAboutANumberThatTheCodeHasChanged() throws Exception {
    String suite =
        suiteFor(
            "Digits",
            8,
            """
            public final class Digits {
              public static int count(int number, int base) {
                if (base < 2) throw new IllegalArgumentException();
                int digits = 0;
                do { digits++; number /= base; } while (number > 0);
                return digits;
              }
            }
            """,
            "--strengthen",
            "on",
            "--deterministic");
    assertThat(suite)
        .contains("ExceptionForBase")
        .doesNotContain("NumberIsNotPositive", "NumberIsPositive");
  }

  private String jarOf(Path classes) {
    String jar = folder.resolve("library.jar").toString();
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "cf", jar, "-C", classes.toString(), ".");
    return jar;
  }

  @Test
  @Unstrengthened
  void ofALibrarysObjectOnlyWhatTheCodeHasPutInIsAsserted() throws Exception {
    Path library =
        compiled(
            8,
            Map.of(
                "Reply.java",
                """
                public class Reply<T> {
                  public static class Headers extends java.util.HashMap<String, String> {
                    public long getExpires() { return 7; }
                  }
                  private final int status;
                  private final T body;
                  public Reply(int status, T body) { this.status = status; this.body = body; }
                  public int getStatus() { return status; }
                  public String getStatusText() { return "status " + status; }
                  public long getLength() { return -1; }
                  public Headers getHeaders() { return new Headers(); }
                  public T getBody() { return body; }
                  public boolean hasBody() { return body != null; }
                  @Override public String toString() { return "<reply>"; }
                }
                """));
    Path subject =
        java(
            "Api",
            """
            public class Api {
              public static Reply<?> greet(int n) {
                return new Reply<>(201, new java.util.HashMap<String, Object>() {{ put("count", 3); }});
              }
              public static User user() { return new User(); }
            }
            class User {
              public Long getId() { return null; }
              public String getRole() { return "guest"; }
            }
            """);

    assertThat(generateFor(subject, "--class", "Api", "--class-path", jarOf(library)))
        .as(said())
        .isZero();

    assertThat(tests("Api", "Test"))
        .contains("assertEquals(201, ", "singletonMap(\"count\", 3)", "\"guest\"")
        .doesNotContain("getHeaders", "getLength", "getStatusText", "hasBody", "toString", "getId");
  }

  @Test
  void aBlockOfAssertionsIsRepeatedOnlyWhereAMutantNeedsIt() throws Exception {
    List<String> names = List.of("A", "B", "C", "D", "E");

    String suite =
        suiteFor(
            "Cards",
            8,
            """
            public class Cards {
              public static Card of(int kind) {
                Card card = new Card();
                if (kind == 4) card.setRank(40); else if (kind == 5) card.setRank(50);
                return card;
              }
            }
            class Card {
              private int rank = 1;
              void setRank(int rank) { this.rank = rank; }
              public int getRank() { return rank; }
              %s
            }
            """
                .formatted(forEach(names, "public String get#() { return \"#\"; }")),
            "--class",
            "Cards",
            "--strengthen",
            "on");

    assertThat(suite).containsOnlyOnce("getE()");
    assertThat(failuresWith("card.setRank(40)", "")).isPositive();
    assertThat(failuresWith("setRank(50)", "setRank(51)")).isPositive();
  }

  @Test
  void propertiesThatAHelperCopiesHaveValuesAndMessagesTellNamesApart() throws Exception {
    String suite =
        suiteFor(
            "Desk",
            8,
            """
            public class Desk {
              public static String label(Parcel parcel) { return Labels.of(parcel); }
              public static void check(java.util.Optional<String> code, java.util.Optional<String> price) {
                code.orElseThrow(() -> new IllegalStateException("Unknown product: none"));
                price.orElseThrow(() -> new IllegalStateException("Wrong price"));
              }
            }
            class Labels { static String of(Parcel parcel) { return "to " + parcel.getCity(); } }
            class Parcel {
              private String city;
              public String getCity() { return city; }
              public void setCity(String city) { this.city = city; }
            }
            """,
            "--class",
            "Desk",
            "--strengthen",
            "on");

    assertThat(suite)
        .contains(".setCity(", "checkThrowsUnknownProduct", "checkThrowsWrongPrice")
        .doesNotContain("to null");
  }

  @Test
  void aTestThatExpectsAnExceptionAssertsTheCommandsBeforeIt() throws Exception {
    suiteFor(
        "Door",
        8,
        """
        public class Door {
          public interface Alarm { void raise(String reason); }
          public static void open(Alarm alarm, int code) {
            if (code != 4711) {
              alarm.raise("wrong code");
              throw new IllegalStateException();
            }
          }
        }
        """);

    assertThat(failuresWith("alarm.raise(\"wrong code\");", "")).isPositive();
    assertThat(failuresWith("wrong code", "fire")).isPositive();
  }

  @Test
  void anObjectOfALibraryIsNullOrMadeInOneWay() throws Exception {
    Path library =
        compiled(
            8,
            Map.of(
                "Font.java",
                """
                public class Font {
                  public Font() {}
                  public Font(int size) {}
                  public Font(String name, int size) {}
                  public int scale() { return 2; }
                }
                """));
    String jar = jarOf(library);
    Path subject =
        java(
            "Label",
            """
            public class Label {
              private final Font font;
              public Label(Font font) { this.font = font; }
              public int lines(int n) { return n == 4 ? 1 : n == 5 ? 2 : 3; }
              public int width(int n) { return font.scale() * (n == 4 ? 5 : n == 5 ? 7 : 9); }
            }
            """);
    assertThat(generateFor(subject, "--class-path", jar, "--strengthen", "on", "--deterministic"))
        .as(said())
        .isZero();
    assertThat(tests("Label", "Test").split("new Font\\(", -1))
        .filteredOn(each -> !each.contains("import "))
        .extracting(each -> each.substring(0, each.indexOf(')')))
        .isNotEmpty()
        .containsOnly("");
    assertThat(tests("Label", "Test")).contains("new Label(null)");
  }

  @Test
  void allCallsAreAssertedOnRequest() throws Exception {
    suiteFor(
        "Meter",
        8,
        """
        public class Meter {
          public interface Sensor { int read(); }
          public static int twice(Sensor sensor) { return 2 * sensor.read(); }
        }
        """,
        "--strict-checks",
        "all");
    assertThat(failuresWith("2 * sensor.read()", "sensor.read() + sensor.read()")).isPositive();
  }

  @Test
  @Unstrengthened
  void accidentsAreNotAsserted() throws Exception {
    String suite =
        suiteFor(
            "Tags",
            8,
            """
            import java.util.*;
            public class Tags {
              private final int size;
              private final long start = System.currentTimeMillis();
              public Tags(int size) { this.size = size; }
              public long getElapsedSeconds() { return (System.currentTimeMillis() - start) / 1000; }
              @Override public boolean equals(Object o) { return o instanceof Tags && ((Tags) o).size == size; }
              @Override public int hashCode() { return 31 * size + 5; }
              public static List<String> names() { return new ArrayList<>(new HashSet<>(Arrays.asList("a", "b"))); }
              public enum Side { LEFT, RIGHT }
              public static List<Side> sides() { return new ArrayList<>(new HashSet<>(EnumSet.allOf(Side.class))); }
              public static double wave(int n) { return Math.sin(n + 0.5); }
              public static int parse(String text) {
                if (text.isEmpty()) throw new IllegalArgumentException("no digits");
                try { return Integer.parseInt(text); }
                catch (NumberFormatException e) { throw new IllegalStateException(e.getMessage()); }
              }
              public static void log(int level) { if (level > 3) System.out.flush(); }
              public static void idle() {}
            }
            """);
    assertThat(suite)
        .contains(
            "containsAll(Arrays.asList(Tags.Side.LEFT, Tags.Side.RIGHT))",
            "hashCodeAgreesWithEquals",
            "// No assertion:")
        .doesNotContain("For input string", "getElapsedSeconds", "idle");
    assertThat(failuresWith("31 * size + 5", "17 * size")).isZero();
    assertThat(failuresWith("31 * size + 5", "super.hashCode()")).isPositive();
    assertThat(
            failuresWith(
                "new HashSet<>(Arrays.asList(\"a\", \"b\"))", "Arrays.asList(\"b\", \"a\")"))
        .isZero();
    assertThat(failuresWith("\"b\"", "\"c\"")).isPositive();
    assertThat(failuresWith("Math.sin(n + 0.5)", "Math.nextUp(Math.sin(n + 0.5))")).isZero();
    assertThat(failuresWith("Math.sin", "Math.cos")).isPositive();
    assertThat(failuresWith("no digits", "empty")).isPositive();
  }

  @Test
  @Unstrengthened
  void testsUseTheSubjectsConstantsAndNameTheRealCause() throws Exception {
    String suite =
        suiteFor(
            "Gate",
            8,
            """
            public class Gate {
              public static final int MAX_LOAD = 50;
              public static final int NOT_FOUND = -1;
              public static final int RETRIES = 1;
              public int admit(int load) { return load == MAX_LOAD ? NOT_FOUND : 1; }
              public boolean isSign(int ch) { return ch == '+'; }
              public void check(String note, String name) { java.util.Objects.requireNonNull(name); }
              public static void main(String[] args) { int[] none = {}; none[0] = 1; }
            }
            """);
    assertThat(suite)
        .contains(
            "void admitReturnsNotFoundForMaxLoad()",
            "void isSignReturnsTrueForPlus()",
            "assertEquals(Gate.NOT_FOUND, gate.admit(Gate.MAX_LOAD));",
            "gate.isSign('+')",
            "@BeforeEach")
        .containsOnlyOnce("new Gate()")
        .doesNotContain("RETRIES", "NullNote");
    assertThat(tests("Gate", "FindingsTest"))
        .contains("void mainThrowsArrayIndexOutOfBoundsExceptionForEmptyArgs()");
  }

  @Test
  void aClassWithOnlyGeneratedMembersGetsNoTests() throws Exception {
    assertThat(
            generateFor(
                java("Pair", "public record Pair(int left, String right) { enum Side { LEFT } }")))
        .as(said())
        .isZero();
    assertThat(results().resolve("Pair/tests/PairTest.java")).doesNotExist();
  }
}
