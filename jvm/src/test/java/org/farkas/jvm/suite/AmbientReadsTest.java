package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.trial.Suite;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The trial fails a test that may fail on another day, in another place or by chance. */
class AmbientReadsTest extends SuiteFixture {
  @Test
  @InTier(Tier.ALL)
  void theNumberOfMemoryPoolsIsNotAsserted() throws Exception {
    unit(
        "public class Unit { static int pools(boolean all) { return all ?"
            + " java.lang.management.ManagementFactory.getMemoryPoolMXBeans().size() : 0; } }");

    assertThat(text(generated(TestPlatform.of(classPath))))
        .contains("Unit.pools(true)")
        .doesNotContain(", Unit.pools(true))");
  }

  @Test
  void theNumberOfPlatformBeansIsNotAsserted() throws Exception {
    unit(
        """
        public class Unit {
          static int beans(boolean all) {
            return all ? java.lang.management.ManagementFactory.getPlatformMBeanServer().queryNames(null, null).size() : 0;
          }
        }
        """);

    assertThat(text(generated(TestPlatform.of(classPath))))
        .contains("Unit.beans(true)")
        .doesNotContain(", Unit.beans(true))");
  }

  @Test
  void aRunIsUnsteadyIfTheBudgetCannotPayForAllDates() throws Exception {
    unit(
        """
        public class Unit {
          static int era() {
            java.math.BigInteger.TEN.pow(60_000);
            return java.time.Year.now().getValue() > 2000 ? 71 : 0;
          }
        }
        """);
    Messages.Call era =
        new Messages.Call(Messages.Kind.METHOD, "Unit", "era", "()I", "", List.of());
    Messages.Run run = new Messages.Run(List.of(era), 1_000_000, 1);

    try (ChildJvm jvm = launcher(TestPlatform.of(classPath)).forCandidates(Environment.REHASHED)) {
      assertThat(jvm.vary(run, Budget.ofMillis(0)).unsteady().stream()).containsExactly(0);
      assertThat(jvm.vary(run, Budget.ofMillis(Long.MAX_VALUE)).unsteady().stream()).isEmpty();
    }
  }

  private static final String IMPORTS =
      "import java.text.*; import java.time.*; import java.time.format.*; import java.util.*;\n";

  /** Each is true in both JVMs of the trial on most days. */
  private static final List<String> FRAGILE =
      List.of(
          "LocalDate.now().getDayOfMonth() != 1",
          "LocalDate.now().getDayOfYear() != 200",
          "!MonthDay.now().equals(MonthDay.of(2, 29))",
          "!Set.of(MonthDay.of(7, 14)).contains(MonthDay.now())",
          "Year.now().getValue() != 2061",
          "LocalTime.now().getMinute() != 47",
          "new Date().before(new Date(3_000_000_000_000L))",
          "Calendar.getInstance(Locale.US).get(Calendar.DAY_OF_YEAR) != 100",
          "new GregorianCalendar().get(Calendar.YEAR) < 2070",
          "((java.util.function.LongSupplier) System::currentTimeMillis).getAsLong() < 3e12",
          "Clock.systemUTC().millis() < 3e12",
          "System.nanoTime() - System.nanoTime() > -15_000_000",
          "\"title\".toUpperCase().equals(\"TITLE\")",
          "String.format(\"%d\", 7).equals(\"7\")",
          "new SimpleDateFormat(\"yyyy\").format(new Date(9_000_000_000L)).equals(\"1970\")",
          "!Locale.getDefault().getLanguage().equals(\"fr\")",
          "ZoneId.systemDefault().getRules().getOffset(Instant.EPOCH).getTotalSeconds() != 32400",
          "Math.random() > 1e-6",
          "new Random().nextInt(100_000) != 77",
          "CHANCE.nextDouble() < 0.999999",
          "java.util.concurrent.ThreadLocalRandom.current().nextInt(100_000) != 0",
          "new java.security.SecureRandom().nextInt(100_000) != 5",
          "UUID.randomUUID().toString().charAt(0) != 'a'",
          "Set.of(1, 2, 3, 4, 5, 6, 7, 8).iterator().next() != 3");

  private static final List<String> SOUND =
      List.of(
          "LocalDate.now(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)).getDayOfMonth() == 1",
          "LocalDate.now().isAfter(LocalDate.of(2020, 2, 29))",
          "Instant.now().isBefore(Instant.parse(\"2100-01-01T00:00:00Z\"))",
          "System.currentTimeMillis() <= System.currentTimeMillis()",
          "String.format(Locale.ROOT, \"%d\", 7).equals(\"7\")",
          "String.format(\"%s\", 7).equals(\"7\")",
          "\"abc\".toUpperCase().equals(\"ABC\")",
          "new Random(42).nextInt(10) == 0",
          "UUID.randomUUID().toString().length() == 36",
          "!UUID.randomUUID().equals(UUID.randomUUID())",
          "new Random().nextLong() != new Random().nextLong()");

  @Test
  void exactlyTheFragileTestsFail() throws Exception {
    Map<String, String> conditions = new LinkedHashMap<>();
    Stream.concat(FRAGILE.stream(), SOUND.stream())
        .forEach(each -> conditions.put("m" + conditions.size(), each));
    unit(
        IMPORTS
            + """
            public class Unit {
              static final Random CHANCE = new Random();
            """
            + conditions.entrySet().stream()
                .map(
                    it ->
                        "static boolean %s() { return %s; }\n"
                            .formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining())
            + "}");

    Suite suite =
        varied(
            conditions.keySet().stream()
                .map("@Test void %s() { Assertions.assertTrue(Unit.%<s()); }\n"::formatted)
                .collect(Collectors.joining()));

    assertThat(failed(suite).stream().map(conditions::get))
        .containsExactlyInAnyOrderElementsOf(FRAGILE);
  }

  @Test
  @InTier(Tier.ALL)
  void whatAStaticInitialiserReadsIsVariedToo() throws Exception {
    unit(
        IMPORTS
            + """
            public class Unit {
              static final MonthDay STARTED = MonthDay.now();
              static final String UPPER = "id".toUpperCase(), LOWER = "AB".toLowerCase();
            }
            """);

    Suite suite =
        varied(
            """
            @Test void day() { Assertions.assertNotEquals("--12-31", Unit.STARTED.toString()); }
            @Test void upper() { Assertions.assertEquals("ID", Unit.UPPER); }
            @Test void lower() { Assertions.assertEquals("ab", Unit.LOWER); }
            """);

    assertThat(failed(suite)).containsExactly("day", "upper");
  }

  @Test
  @InTier(Tier.ALL)
  void aGeneratedSuiteAssertsAllButTheValuesThatDependOnARead() throws Exception {
    unit(
        IMPORTS
            + """
            public class Unit {
              private final Instant created = Instant.now();
              private final String id = UUID.randomUUID().toString();
              public Instant getCreated() { return created; }
              public String getId() { return id; }
              public boolean isFresh() { return created.toEpochMilli() % 1000 != 999; }
              public int getTotal() {
                java.util.logging.Logger.getGlobal().info("total of " + id);
                return 4711;
              }
              public static Unit open() { return new Unit(); }
              public static boolean due() { return LocalDate.now().getDayOfMonth() == 1; }
              public static int rare() {
                LocalDateTime now = LocalDateTime.now();
                return now.getDayOfMonth() == 17 && now.getHour() == 3 && now.getMinute() == 9 ? 0 : 815;
              }
              public static int closed() {
                if (LocalDate.now().getDayOfYear() == 123) throw new IllegalStateException();
                return 1;
              }
            }
            """);

    Suite suite = generated(TestPlatform.of(classPath));

    assertThat(text(suite))
        .contains("assertEquals(4711, ")
        .doesNotContain("815", "closed()")
        .doesNotContainPattern("assert(True|False|Equals)\\(.*(due|isFresh|getId|getCreated)\\(");
    assertThat(covered(suite)).isZero();
  }

  @Test
  @InTier(Tier.ALL)
  void aBranchThatDependsOnTheDayIsNotCoveredButTheOthersAre() throws Exception {
    unit(
        IMPORTS
            + """
            public class Unit {
              static final int FEE = LocalDate.now().getDayOfMonth() == 1 ? 0 : 2;
              static int price(int count) {
                int price = count > 5 ? 9 : 10;
                return LocalDate.now().getDayOfYear() == 222 ? price / 2 : price;
              }
            }
            """);

    Suite suite =
        varied("@Test void few() { Unit.price(1); } @Test void many() { Unit.price(6); }");

    assertThat(failed(suite)).isEmpty();
    assertThat(covered(suite)).isEqualTo(2);
  }

  @Test
  @InTier(Tier.ALL)
  void aSuiteOfAnEarlierVersionIsNotVaried() throws Exception {
    unit("public class Unit { static String shout() { return \"hi\".toUpperCase(); } }");
    String source =
        """
        import org.junit.jupiter.api.*;
        class UnitTest { @Test void shout() { Assertions.assertEquals("HI", Unit.shout()); } }
        """;

    assertThat(failed(tried(source, TestPlatform.of(classPath)))).isEmpty();
  }

  private Suite varied(String methods) {
    return tried(
        "import org.junit.jupiter.api.*;\n%s\nclass UnitTest {\n%s}"
            .formatted(Suite.VARIED, methods),
        TestPlatform.of(classPath));
  }
}
