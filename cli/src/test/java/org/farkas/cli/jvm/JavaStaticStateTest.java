package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each candidate and each delivered test starts from the static state of a fresh JVM. */
class JavaStaticStateTest extends JavaFixture {
  private static final int ORDERS = 8;

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(strings = {"portfolio", "jtexpert"})
  void aSharedInstanceKeepsNothingOfEarlierCandidates(String strategy) throws Exception {
    assertFullyCoveredInAnyOrder(
        "Basket",
        """
        public class Basket {
          public static final Basket SHARED = new Basket();
          private final java.util.List<String> items = new java.util.ArrayList<>();
          private boolean paid;
          public void put(String item) { items.add(item); }
          public void pay() { paid = true; }
          public int stage(int days) {
            if (items.isEmpty()) return 0;
            if (!paid) return 1;
            return days > 0 ? 2 : 3;
          }
        }
        """,
        "--strategy",
        strategy);
  }

  @Test
  @InTier(Tier.ALL)
  void singletonsEnumsAndContainersOfTheProjectAreRestored() throws Exception {
    assertFullyCoveredInAnyOrder(
        "Shop",
        """
        import java.util.*;
        import java.util.concurrent.atomic.*;
        public class Shop extends Base {
          private static final int[][] GRID = new int[2][2];
          private static final List<String> PAIR = Arrays.asList("a", "b");
          private static final Map<String, Till> TILLS = Collections.singletonMap("a", new Till());
          private static final AtomicBoolean OPEN = new AtomicBoolean();
          private static final AtomicLong TOTAL = new AtomicLong();
          private static final AtomicReference<Till> SPARE = new AtomicReference<>(new Till());
          private static final BitSet SEEN = new BitSet();
          private static final StringBuilder LOG = new StringBuilder();
          public static int eager() { return Till.eager().sales++ == 0 ? 1 : 2; }
          public static int lazy() { return Till.getInstance().sales++ == 0 ? 1 : 2; }
          public static int constant() { return Door.valueOf("FRONT").uses++ == 0 ? 1 : 2; }
          public static int inherited() { return NAMES.put("a", 1) == null ? 1 : 2; }
          public static int array() { return GRID[1][1]++ == 0 ? 1 : 2; }
          public static int fixedSize() { return PAIR.set(0, "c").length() + (PAIR.set(1, "") == "" ? 1 : 2); }
          public static int element() { return TILLS.get("a").sales++ == 0 ? 1 : 2; }
          public static int flag() { return OPEN.getAndSet(true) ? 1 : 2; }
          public static int total() { return TOTAL.getAndIncrement() == 0 ? 1 : 2; }
          public static int reference() { return SPARE.getAndSet(null) == null ? 1 : 2; }
          public static int bits() { SEEN.set(SEEN.length()); return SEEN.get(1) ? 1 : 2; }
          public static int text() { return LOG.append('x').length() == 1 ? 1 : 2; }
        }
        class Base { static final Map<String, Integer> NAMES = new HashMap<>(); }
        enum Door { FRONT, BACK; int uses; }
        class Till {
          int sales;
          private static Till instance;
          private static class Holder { static final Till ONE = new Till(); }
          static Till eager() { return Holder.ONE; }
          static Till getInstance() { return instance == null ? instance = new Till() : instance; }
        }
        """);
  }

  @Test
  @InTier(Tier.ALL)
  void whatALateStaticInitialiserRegistersIsKept() throws Exception {
    assertFullyCoveredInAnyOrder(
        "Codecs",
        """
        import java.util.*;
        public class Codecs {
          private static final List<String> KNOWN = new ArrayList<>();
          private static class Zip { static { KNOWN.add("zip"); } static void load() {} }
          public static int find(int n) {
            KNOWN.size();
            Zip.load();
            return KNOWN.get(0).length() + (n == 4711 ? 1 : 2);
          }
        }
        """);
    assertThat(tests("Codecs", "Test")).doesNotContain("saveStaticState");
  }

  @Test
  @InTier(Tier.ALL)
  void objectsOfTheSameJarAreRestoredAndThoseOfLibrariesAreLeftAlone() throws Exception {
    Path classes =
        compiled(
            8,
            Map.of(
                "lib/Log.java",
                "package lib; public class Log { int lines; public void add() { lines++; } }",
                "app/Tally.java",
                "package app; class Tally { static final Tally ONE = new Tally(); int count; }",
                "app/Door.java",
                """
                package app;
                public class Door {
                  private static final lib.Log LOG = new lib.Log();
                  public static int pass() { LOG.add(); return Tally.ONE.count++ == 0 ? 1 : 2; }
                }
                """));
    ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
    for (String name : List.of("app", "lib")) {
      String file = folder.resolve(name + ".jar").toString();
      assertThat(jar.run(System.out, System.err, "cf", file, "-C", classes.toString(), name))
          .isZero();
    }

    String classPath = "--class-path=%1$s/app.jar:%1$s/lib.jar".formatted(folder);
    assertThat(farkas("generate", "--class=app.Door", classPath, "--out=" + results()))
        .as(said())
        .isZero();

    assertThat(tests("app.Door", "Test"))
        .contains("field(\"app.Tally\", \"count\")")
        .doesNotContain("LOG", "lines");
  }

  private void assertFullyCoveredInAnyOrder(String name, String source, String... options)
      throws Exception {
    assertThat(generateFor(java(name, source), options)).as(said()).isZero();
    assertThat(reasons(result(name))).isEmpty();
    Path classes = withSuite(name, source, 8);
    long count = result(name).get("tests").size();
    for (int seed = 0; seed < ORDERS; seed++) {
      Map<String, String> shuffled =
          Map.of(
              MethodOrderer.DEFAULT_ORDER_PROPERTY_NAME,
              MethodOrderer.Random.class.getName(),
              MethodOrderer.Random.RANDOM_SEED_PROPERTY_NAME,
              String.valueOf(seed));
      assertThat(underJunit(name, classes, shuffled)).containsExactly(count, 0L);
    }
  }
}
