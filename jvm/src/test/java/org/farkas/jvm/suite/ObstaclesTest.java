package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.schedule.Progress;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** What keeps a search from a branch, and how it says so. */
class ObstaclesTest extends SuiteFixture {
  /** The reasons of the branches that a search does not reach. */
  private List<String> reasons(String source, long millis) throws IOException {
    unit(source);
    try (ChildJvm jvm = launcher(TestPlatform.of(classPath)).forCandidates(Environment.SEARCH)) {
      ClassSearch search =
          new ClassSearch(catalog, goals, jvm, CountedWork.budget(millis), 1, Progress.NONE);
      Set<Integer> reached = search.run(JavaStrategy.portfolio(Hybrid.NONE)).keySet();
      return goals.targets().stream()
          .filter(each -> !reached.contains(each))
          .mapToObj(each -> search.fitness().obstacles().explain(each).text())
          .toList();
    }
  }

  @Test
  void aBranchThatDependsOnTheClockNamesIt() throws IOException {
    String source =
        """
        public class Unit {
          private int year() { return java.time.LocalDate.now().getYear(); }
          public int old(boolean strict) {
            int year = year();
            if (year == 1990) {
              return strict ? 1 : 2;
            }
            return 0;
          }
          public boolean early() { return new java.util.Date().getTime() < 5; }
          public boolean hashed(String text) {
            long start = System.nanoTime();
            return text.hashCode() == 987654321;
          }
        }
        """;

    assertThat(reasons(source, 100))
        .satisfiesExactly(
            first ->
                assertThat(first).contains("condition depends on the clock (`LocalDate.now()`)"),
            inner -> assertThat(inner).contains("its guard at line 5 depends on the clock"),
            inner -> assertThat(inner).contains("its guard at line 5 depends on the clock"),
            early -> assertThat(early).contains("depends on the clock (`new Date()`)"),
            hashed -> assertThat(hashed).doesNotContain("clock"));
  }

  @Test
  void onlyTheDefaultOfASwitchWithAllConstantsIsNotTried() throws IOException {
    String source =
        """
        public class Unit {
          enum Size { SMALL, LARGE, HUGE }
          int all(Size size) {
            switch (size) { case SMALL: return 1; case LARGE: case HUGE: return 2; default: return 0; }
          }
          int some(Size size) {
            switch (size) { case SMALL: return 1; case HUGE: return 2; default: return 0; }
          }
        }
        """;

    assertThat(reasons(source, 100))
        .singleElement()
        .asString()
        .contains("a case for each constant");
  }

  @Test
  void aFailingStaticInitialiserIsNamedWithItsCause() throws IOException {
    String source =
        """
        public class Unit {
          static final int PORT = Integer.parseInt("unset");
          public boolean isLow(int port) { return port < PORT; }
        }
        """;

    assertThat(reasons(source, 100))
        .hasSize(2)
        .allSatisfy(each -> assertThat(each).contains("static initialiser", "unset"));
  }

  @Test
  @InTier(Tier.ALL)
  void aSetterThatComputesWithoutEndIsNotBlamedOnTheMethodUnderTest() throws IOException {
    String source =
        """
        public class Unit {
          public boolean isAdmin(Account account) {
            return account.getPassword() == null && account.getLevel() == 4711;
          }
        }
        class Account {
          private int level;
          String getPassword() { return level == 1 ? "" : null; }
          int getLevel() { return level; }
          void setLevel(int level) { this.level = level; }
          void setPassword(String text) { java.math.BigInteger.TEN.pow(50_000_000); }
        }
        """;

    assertThat(reasons(source, 6_000)).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void theExecutorsOfARunEndWithIt() throws IOException {
    unit(
        """
        import java.util.concurrent.*;
        public class Unit {
          private final ExecutorService first = Executors.newSingleThreadExecutor();
          public static int start() {
            int before = Thread.activeCount();
            new Unit().first.execute(() -> {});
            new ScheduledThreadPoolExecutor(1).schedule(() -> {}, 1, TimeUnit.DAYS);
            return before;
          }
        }
        """);
    Messages.Call start =
        new Messages.Call(Messages.Kind.METHOD, "Unit", "start", "()I", "", List.of());

    try (ChildJvm jvm = launcher(TestPlatform.of(classPath)).forCandidates(Environment.SEARCH)) {
      List<Messages.Result> runs =
          jvm.runAll(Collections.nCopies(20, new Messages.Run(List.of(start), 10_000, 1)));

      assertThat((Integer) runs.getLast().results().getFirst().value()).isLessThan(12);
    }
  }
}
