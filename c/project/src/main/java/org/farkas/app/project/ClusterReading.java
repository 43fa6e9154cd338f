package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.cpp.CppSuite;
import org.farkas.job.project.Cluster;
import org.jspecify.annotations.NullMarked;

/**
 * Has the executors of a campaign read the modules that have changed. A module that fails here is
 * skipped: it fails again when it is opened, and is reported then.
 */
@NullMarked
final class ClusterReading {
  private ClusterReading() {}

  /** Gives each of these modules its answer. */
  static void run(CProject project, Cluster cluster, Budget whole) {
    cluster.share(() -> travellingFiles(project));
    DebugLog.log("looking for changed modules");
    List<CModule> stale =
        project.chosen().stream().filter(each -> attempt(each::hasChanged).orElse(false)).toList();
    DebugLog.log("found %d changed modules", stale.size());
    // Broken and empty files have no stored result, but alone they are no reason to start Spark.
    List<CModule> changed =
        stale.stream()
            .dropWhile(
                each ->
                    whole.cancelled()
                        || !attempt(() -> each.request().hasFunctions()).orElse(false))
            .toList();
    Map<CModule, Cluster.Query> queries = new LinkedHashMap<>();
    for (CModule module : changed) {
      if (!whole.cancelled()) {
        attempt(() -> module.request().program())
            .ifPresent(
                task ->
                    queries.put(
                        module,
                        new Cluster.Query(
                            task.file(), new LinkTask(task, project.shared()), module.weight())));
      }
    }
    Iterator<Supplier<String>> answers =
        cluster.ask(List.copyOf(queries.values()), whole).iterator();
    queries.keySet().forEach(module -> module.take(answers.next()));
  }

  private static Collection<Path> travellingFiles(CProject project) {
    ProjectLayout layout = project.layout;
    TravellingFiles files = new TravellingFiles(layout.root(), layout.resolve(""));
    for (CModule module : project.chosen()) {
      attempt(() -> module.request().withFlags()).ifPresent(files::add);
      attempt(() -> module.request().namedOthers()).ifPresent(others -> others.forEach(files::add));
    }
    for (ModuleSource callee : project.linked.code().files()) {
      attempt(() -> List.copyOf(callee.flags())).ifPresent(_ -> files.add(callee));
    }
    List<Path> all = new ArrayList<>(files.all());
    all.add(layout.resolve(ProjectLayout.TESTS).resolve(SharedRuntimeStyle.HEADER));
    Optional.of(layout.resolve(ProjectLayout.TESTS).resolve(CppSuite.SHARED_STUBS))
        .filter(Files::exists)
        .ifPresent(all::add);
    all.add(Path.of(project.shared().fileList()));
    return all;
  }

  /**
   * What an executor has read. Empty if the driver must read the file itself: the executor may lack
   * a header, and a real error must be that of a local run.
   *
   * @throws DiagnosticException if the cluster has failed, or the file makes Farkas crash
   */
  static <T extends Record> Optional<T> result(Supplier<String> answer, Class<T> type) {
    try {
      return Optional.of(RecordJson.parse(answer.get(), type));
    } catch (DiagnosticException e) {
      String code = e.diagnostic().code();
      if (code.startsWith(Cluster.CODE_PREFIX) || code.equals(Cluster.CRASHED)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static <T> Optional<T> attempt(Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      DebugLog.failure("preparing a module", e);
      return Optional.empty();
    }
  }
}
