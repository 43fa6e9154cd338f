package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Injection, the answers of fakes and the effects on them, in plain Java and with Mockito. */
@InTier(Tier.ALL)
class JavaCollaboratorsTest extends JavaFixture {
  private static final String ORDERS =
      """
      import java.util.*;
      public class Orders {
        public @interface Autowired {}
        public interface Crud<T, K> {
          Optional<T> findById(K id);
          <S extends T> S save(S entity);
          %s
        }
        public interface OrderRepository extends Crud<Order, Long> {}
        public interface Mailer { void send(String to, String text); }
        @Autowired private OrderRepository repository;
        @Autowired private Mailer mailer;

        public String ship(long id) {
          Optional<Order> found = repository.findById(id);
          if (!found.isPresent()) return "unknown";
          if (found.get().getVersion() > 40) return "stale";
          Order copy = new Order();
          copy.setCustomer(found.get().getCustomer());
          repository.save(copy);
          try {
            mailer.send(copy.getCustomer(), "shipped");
          } catch (IllegalStateException e) {
            return id > 5 ? "late" : "silent";
          }
          return "shipped";
        }
      }
      class Order {
        private int version;
        private String customer;
        public int getVersion() { return version; }
        public String getCustomer() { return customer; }
        public void setCustomer(String customer) { this.customer = customer; }
      }
      """
          .formatted(
              IntStream.range(0, 30)
                  .mapToObj(i -> "List<T> other" + i + "();")
                  .collect(Collectors.joining("\n")));

  private String suiteFor(String name, String source, String... options) throws Exception {
    List<String> all = new ArrayList<>(List.of("--class", name));
    all.addAll(List.of(options));
    assertThat(generateFor(java(name, source), all.toArray(String[]::new))).as(said()).isZero();
    assertThat(results().resolve(name + "/tests/" + name + "FindingsTest.java")).doesNotExist();
    return tests(name, "Test");
  }

  @Test
  void onlyTheNullsOfTheClassItselfAreFindings() throws Exception {
    String source =
        """
        import java.util.*;
        public class Labels {
          private final Map<Integer, String> names = new HashMap<>();
          private String prefix;
          public void setPrefix(String prefix) { this.prefix = prefix; }
          public int ofArgument(String text) { return text.length(); }
          public int ofField() { return prefix.length(); }
          public int ofLookUp(int key) {
            String name = names.get(key);
            return name.length();
          }
        }
        """;

    generateFor(java("Labels", source), "--class", "Labels", "--budget", "2s");

    assertThat(tests("Labels", "FindingsTest"))
        .contains("ofLookUp(")
        .doesNotContain("ofArgument(", "ofField(");
    assertThat(tests("Labels", "Test")).doesNotContain("NullPointerException");
  }

  @Test
  void aNullThatIsNotTheCauseHidesNoFault() throws Exception {
    String source =
        """
        import java.util.*;
        public class Shares {
          public interface CacheService { Integer cached(); }
          private final Map<Integer, String> names = new HashMap<>();
          private final CacheService cache;
          public Shares(CacheService cache) { this.cache = cache; }
          public int each(int count) {
            Integer known = cache.cached();
            return known != null ? 0 : 100 / count;
          }
          public int width(int key) {
            return cache.cached() != null ? 0 : names.get(key).length();
          }
          public int next() { return cache.cached() + 1; }
          public int checked(String text) { assert text != null; return 1; }
        }
        """;

    generateFor(java("Shares", source), "--class", "Shares", "--budget", "2s");

    assertThat(tests("Shares", "FindingsTest"))
        .contains(".each(0)", ".width(")
        .doesNotContain(".next(", ".checked(");
  }

  private long failuresWith(String name, String source, String old, String changed)
      throws Exception {
    assertThat(source).contains(old);
    return underJunit(name, source.replace(old, changed), 8).getLast();
  }

  @Test
  void aLargeRepositoryIsInjectedAndDeletingAnEffectFailsATest() throws Exception {
    String suite = suiteFor("Orders", ORDERS);

    assertThat(suite)
        .contains("fake(Orders.OrderRepository.class", "\"version\"")
        .doesNotContain("other7", "assertThrows");
    assertThat(underJunit("Orders", ORDERS, 8)).endsWith(0L);
    assertThat(failuresWith("Orders", ORDERS, "repository.save(copy);", "")).isPositive();
    assertThat(failuresWith("Orders", ORDERS, "(), \"shipped\");", "(), \"lost\");")).isPositive();
    assertThat(
            failuresWith("Orders", ORDERS, "Order copy =", "repository.findById(id); Order copy ="))
        .isZero();
  }

  @Test
  void withMockitoTheSuiteHasMocksAndVerifiesTheEffects() throws Exception {
    List<String> jars = new ArrayList<>();
    for (String each :
        List.of(
            "org.mockito.Mockito",
            "net.bytebuddy.ByteBuddy",
            "net.bytebuddy.agent.Installer",
            "org.objenesis.Objenesis")) {
      Class<?> type = Class.forName(each, false, getClass().getClassLoader());
      jars.add(
          Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    }

    String suite =
        suiteFor(
            "Orders",
            ORDERS,
            "--class-path",
            String.join(File.pathSeparator, jars),
            "--strengthen",
            "on");

    assertThat(suite)
        .contains(
            "@Mock private Orders.OrderRepository repository;",
            "@InjectMocks private Orders orders;",
            ".thenReturn(Optional.empty());",
            ".when(mailer).send(",
            "verify(repository).save(orderCaptor.capture());",
            "verify(mailer).send(")
        .doesNotContain("assertThrows");
  }

  @Test
  void aClassThatReadsFilesIsFakedWithAnAnswerForEachCall() throws Exception {
    String source =
        """
        import java.nio.file.*;
        public class Trend {
          private final Rates rates;
          public Trend(Rates rates) { this.rates = rates; }
          public String of() { return rates.next() < rates.next() ? "up" : "down"; }
        }
        class Rates {
          int next() { return Files.exists(Paths.get("rates")) ? 1 : 0; }
        }
        """;

    assertThat(suiteFor("Trend", source)).contains("new Rates() {", "switch (nextCount++)");
    assertThat(underJunit("Trend", source, 8)).endsWith(0L);
  }

  @Test
  void aLambdaThatIsPassedToAFakeRunsAndAHolderIsSetAndCleared() throws Exception {
    String source =
        """
        import java.util.function.Consumer;
        public class Audit {
          public interface RowService { void each(Consumer<Integer> action); }
          private final RowService rows;
          private int large;
          public Audit(RowService rows) { this.rows = rows; }
          public int count() {
            if (UserHolder.getUser() == null) return -1;
            rows.each(size -> { if (size > 70) large++; });
            return large;
          }
        }
        class UserHolder {
          private static final ThreadLocal<String> USER = new ThreadLocal<>();
          public static String getUser() { return USER.get(); }
          public static void setUser(String user) { USER.set(user); }
          public static void clear() { USER.remove(); }
        }
        """;

    assertThat(suiteFor("Audit", source))
        .contains(".accept(", "UserHolder.setUser(", "UserHolder.clear();");
    assertThat(underJunit("Audit", source, 8)).endsWith(0L);
  }

  @Test
  void anExceptionThatWrapsTheNullOfAFakeIsNotExpected() throws Exception {
    String suite =
        suiteFor(
            "Names",
            """
            public class Names {
              public interface NameService { String name(); }
              private final NameService service;
              public Names(NameService service) { this.service = service; }
              public boolean isLong() {
                try {
                  return service.name().length() > 3;
                } catch (RuntimeException e) {
                  throw new UnsupportedOperationException(e);
                }
              }
            }
            """);

    assertThat(suite).contains("assertTrue(", "assertFalse(").doesNotContain("null");
  }

  @Test
  void theReasonOfAnOpenBranchNamesTheFieldThatNothingSets() throws Exception {
    Path source =
        java(
            "Dunning",
            """
            public class Dunning {
              private static StringBuilder shared;
              public String level() {
                int owed = shared.length();
                return owed > 3 ? "firm" : "gentle";
              }
            }
            """);

    assertThat(generateFor(source, "--budget", "2s")).as(said()).isOne();

    assertThat(Files.readString(results().resolve("Dunning/result.json")))
        .contains(
            "unsupported: no run gets past line 4: `Dunning.shared` is null, and Farkas finds no"
                + " way to set it");
  }
}
