package org.farkas.jvm.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.trial.Javac;
import org.farkas.jvm.trial.JunitTrial;
import org.farkas.jvm.trial.Suite;
import org.farkas.schedule.Progress;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A class {@code Unit} whose suites are written and tried. */
abstract class SuiteFixture {
  @TempDir Path folder;
  ClassPath classPath;
  ClassUnit unit;
  Catalog catalog;
  Goals goals;

  /** Further entries of the class path. */
  final List<Path> extra = new ArrayList<>();

  /** Compiles it, with libraries from the folders of {@code target/test-libraries}. */
  void unit(String source, String... libraries) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    List<Path> entries = new ArrayList<>(List.of(classes));
    entries.addAll(extra);
    for (String each : libraries) {
      try (Stream<Path> jars = Files.list(Path.of("target/test-libraries", each))) {
        jars.sorted().forEach(entries::add);
      }
    }
    Javac.Output output = Javac.compile(Map.of("Unit.java", source), entries, List.of(), 11);
    assertThat(output.problems()).isEmpty();
    for (Map.Entry<String, byte[]> each : output.classes().entrySet()) {
      Files.write(classes.resolve(each.getKey() + ".class"), each.getValue());
    }
    classPath = new ClassPath(entries);
    unit = new ClassUnit(classPath, "Unit");
    catalog = new Catalog(unit);
    goals = new Goals(catalog, false);
  }

  Launcher launcher(TestPlatform platform) {
    return new Launcher(unit, false, folder, false, platform);
  }

  /** Searches briefly, and builds the suite. */
  Suite generated(TestPlatform platform) {
    Launcher launcher = launcher(platform);
    try (ChildJvm jvm = launcher.forCandidates(Environment.SEARCH)) {
      ClassSearch search =
          new ClassSearch(catalog, goals, jvm, CountedWork.budget(1_000), 1, Progress.NONE);
      return new SuiteBuilder(catalog, goals, launcher, false)
          .build(
              search.run(JavaStrategy.portfolio(Hybrid.NONE)),
              search,
              jvm,
              CountedWork.budget(3_000),
              Optional.empty());
    }
  }

  static String text(Suite suite) {
    return suite.sources().get("UnitTest.java");
  }

  Suite tried(String source, TestPlatform platform) {
    Suite suite =
        new JunitTrial(unit, goals, launcher(platform)).of(Map.of("UnitTest.java", source));
    assertThat(suite.problems()).isEmpty();
    return suite;
  }

  static List<String> failed(Suite suite) {
    return suite.tests().stream().filter(Suite.Test::failed).map(Suite.Test::method).toList();
  }

  static String failures(Suite suite) {
    return suite.tests().stream()
        .filter(Suite.Test::failed)
        .map(Suite.Test::failure)
        .toList()
        .toString();
  }

  /** The number of targets that a suite covers. */
  long covered(Suite suite) {
    return suite.tests().stream()
        .flatMapToInt(each -> each.covered().stream())
        .filter(goals.targets()::get)
        .distinct()
        .count();
  }

  @AfterEach
  void closeClassPath() {
    if (classPath != null) {
      classPath.close();
    }
  }
}
