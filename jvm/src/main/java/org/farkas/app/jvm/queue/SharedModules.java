package org.farkas.app.jvm.queue;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.jvm.builds.BuiltModule;
import org.farkas.app.jvm.existing.ModuleTests;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.generate.TestSeeds;
import org.farkas.jvm.pool.ObjectPool;
import org.farkas.jvm.run.TestPlatform;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/** What the classes of each module have in common during a run. Safe for several threads. */
@NullMarked
public final class SharedModules {
  private final ModuleTests tests = new ModuleTests();
  private final Map<ClassPath, ColdStarts> starts = new ConcurrentHashMap<>();
  private final Map<ClassPath, ObjectPool> pools = new ConcurrentHashMap<>();

  public ColdStarts startsOf(ClassPath module, TestPlatform platform, int processors) {
    return starts.computeIfAbsent(
        module, _ -> new ColdStarts(platform.startMillis(module), processors));
  }

  public ObjectPool poolOf(ClassPath module) {
    return pools.computeIfAbsent(module, _ -> new ObjectPool());
  }

  /** What the tests of its module show of a class. */
  public TestSeeds seedsOf(Catalog catalog, BuiltModule module, Progress progress) {
    return OptionalStep.get(
            "reading the existing tests",
            progress,
            () -> TestSeeds.of(catalog, tests.codeOf(module, catalog.unit().classPath())))
        .orElse(TestSeeds.NONE);
  }
}
