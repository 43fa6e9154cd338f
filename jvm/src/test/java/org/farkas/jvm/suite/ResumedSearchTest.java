package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.schedule.Progress;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.Test;

/** Searches that run in slices, and share their objects. */
class ResumedSearchTest extends SuiteFixture {
  private static final String SOURCE =
      """
      public class Unit {
        int toll(Permit permit) { return permit.length > 15 ? 9 : 4; }
      }
      final class Permit {
        final int length;
        Permit(int serial, int check, int length) {
          if (serial < 1000 || check != serial * 7 + 311) throw new IllegalArgumentException();
          this.length = length;
        }
      }
      """;

  private final ObjectPool pool = new ObjectPool();

  @Test
  @SuppressWarnings("try") // it gives up the JVM between two slices
  void aBlockedClassGoesOnWithTheObjectOfALaterOne() throws IOException {
    unit(SOURCE);
    Launcher launcher = launcher(TestPlatform.of(classPath));
    ClassUnit permit = new ClassUnit(classPath, "Permit");
    try (ChildJvm jvm = launcher.forCandidates(Environment.SEARCH);
        ChildJvm other = launcher.forUnit(permit).forCandidates(Environment.SEARCH)) {
      ClassSearch blocked = started(catalog, jvm, launcher);
      blocked.resume(CountedWork.budget(100), /* seeksTypes= */ false);
      jvm.close();
      assertThat(blocked.openTargets().stream()).hasSize(2).allMatch(blocked::isBlocked);

      started(new Catalog(permit), other, launcher)
          .resume(CountedWork.budget(1_000), /* seeksTypes= */ false);
      jvm.reopen();
      blocked.resume(CountedWork.budget(300), /* seeksTypes= */ false);

      assertThat(blocked.openTargets().stream()).isEmpty();
    }
  }

  private ClassSearch started(Catalog of, ChildJvm jvm, Launcher launcher) {
    ClassSearch search =
        new ClassSearch(of, new Goals(of, false), jvm, CountedWork.budget(0), 1, Progress.NONE);
    search.share(pool, launcher);
    search.start(JavaStrategy.portfolio(Hybrid.NONE), TestSeeds.NONE);
    return search;
  }

  @Test
  void aTestThatHasEndedTwoJvmsIsNotRunAgain() throws IOException {
    unit(
        """
        public class Unit {
          static void halt() throws Exception {
            Runtime.class.getMethod("halt", int.class).invoke(Runtime.getRuntime(), 3);
          }
        }
        """);
    Messages.Call halt =
        new Messages.Call(Messages.Kind.METHOD, "Unit", "halt", "()V", "", List.of());
    try (ChildJvm jvm = launcher(TestPlatform.of(classPath)).forCandidates(Environment.SEARCH)) {
      assertThat(jvm.runAll(Collections.nCopies(12, new Messages.Run(List.of(halt), 1_000, -1))))
          .hasSize(12)
          .allMatch(it -> it.end() == Messages.End.CRASHED);
    }
    try (Stream<Path> folders = Files.list(folder)) {
      // The first JVM dies in a batch, which does not show the cause. The last one is not used.
      assertThat(folders.filter(it -> it.getFileName().toString().startsWith("jvm"))).hasSize(4);
    }
  }
}
