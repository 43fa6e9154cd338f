package org.farkas.app.jvm;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.app.jvm.kept.SequenceJson;
import org.farkas.base.Budget;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.MethodGraph;
import org.farkas.jvm.sequence.EntryPoints;
import org.farkas.jvm.suite.VersionOracle;
import org.farkas.jvm.suite.VersionSearch;
import org.farkas.report.DiffReport;
import org.farkas.report.DiffReport.Compared;
import org.farkas.report.DiffReport.Difference;
import org.farkas.report.DiffReport.Kind;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.console.Phrases;
import org.farkas.schedule.OptionalStep;
import org.farkas.schedule.Progress;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the affected methods of one class.
 *
 * @param methods by their keys in a {@link MethodGraph}
 * @param lines the changed ones of its source
 */
@NullMarked
record ClassDiff(
    JavaDiff project,
    JavaCode.Entry old,
    JavaCode.Entry entry,
    Map<String, Place> methods,
    Set<Integer> lines) {
  private static final String TESTS = DiffJob.EVIDENCE + "/tests/";

  boolean isEdited() {
    return methods.keySet().stream().anyMatch(project.edited::contains);
  }

  void run(Budget time) {
    DiffJob job = project.job;
    project.edited.stream()
        .flatMap(it -> Stream.ofNullable(methods.get(it)))
        .forEach(job::showFirst);
    if (time.exhausted()) {
      methods.values().forEach(it -> job.add(Compared.open(it, DiffReport.LATE, Map.of())));
      return;
    }
    OpenClass before = OpenClass.of(project.before, old, project.options);
    OpenClass after = OpenClass.of(project.after, entry, project.options);
    EntryPoints entries = before.catalog().entryPoints();
    Set<String> nearest =
        before.unit().methods().stream()
            .filter(it -> project.edited.contains(it.key()))
            .flatMap(entries::nearestBodies)
            .map(MethodFacts::key)
            .collect(Collectors.toSet());
    List<MethodFacts> callable =
        entries.all().stream()
            .flatMap(it -> entries.body(it).stream())
            .distinct()
            .filter(it -> methods.containsKey(it.key()))
            .toList();
    boolean named = callable.stream().anyMatch(it -> job.wants(it.title()));
    Map<String, VersionSearch.Result> results = new LinkedHashMap<>();
    try (VersionSearch search =
        new VersionSearch(
            version(before),
            version(after),
            project.affected,
            it -> new SequenceJson(before.catalog()).taken(it, after.catalog()),
            project.options.strategy(),
            job.work.seed(),
            job.whole,
            job.millis(isEdited()))) {
      callable.stream()
          .filter(it -> !named || job.wants(it.title()))
          .forEach(
              it ->
                  results.put(
                      it.key(),
                      search.compare(it, time.slice(job.millis(nearest.contains(it.key()))))));
      Map<VersionOracle.Example, String> tests =
          OptionalStep.get(
                  "writing the tests",
                  job.user.warningOfFailures(entry.name(), Progress.NONE),
                  () -> search.write((path, text) -> job.store(TESTS + path, text)))
              .orElse(Map.of());
      methods.forEach((key, place) -> job.add(verdict(key, place, results, after.unit(), tests)));
    }
  }

  private static List<VersionOracle.Example> alone(VersionSearch.Result result) {
    return result.examples().stream().filter(it -> it.setUp().isEmpty()).toList();
  }

  private static VersionSearch.Version version(OpenClass open) {
    return new VersionSearch.Version(open.catalog(), open.goals(), open.launcher());
  }

  /**
   * A method that tests cannot call has the results of the callers that have run it, and so has an
   * edited one without an example of its own. A constructor also has those of the unchanged methods
   * that read its fields.
   */
  private Compared verdict(
      String key,
      Place place,
      Map<String, VersionSearch.Result> results,
      ClassUnit unit,
      Map<VersionOracle.Example, String> tests) {
    MethodGraph.Method method = Objects.requireNonNull(project.now.methods.get(key));
    VersionSearch.Result own = results.get(key);
    Set<String> callers =
        own != null
                && !(project.edited.contains(key)
                    && (method.node().name.equals("<init>") || own.examples().isEmpty()))
            ? Set.of(key)
            : project.now.reaching(List.of(key), project.was);
    BitSet probes = new BitSet();
    long runs = 0;
    List<Compared> found = new ArrayList<>();
    for (String caller : callers) {
      if (!caller.equals(key) && results.containsKey(key) && project.edited.contains(caller)) {
        continue;
      }
      VersionSearch.Result result =
          results.getOrDefault(caller, new VersionSearch.Result(List.of(), 0, new BitSet()));
      List<VersionOracle.Example> examples =
          alone(result).isEmpty() || !caller.equals(key) ? result.examples() : alone(result);
      List<Difference> differences =
          examples.stream()
              .filter(
                  it ->
                      caller.equals(key)
                          || method.node().name.equals("<clinit>")
                          || !Collections.disjoint(method.lines(), unit.coveredLines(it.probes())))
              .map(
                  it ->
                      new Difference(
                          Kind.valueOf(it.kind().name()),
                          it.input(),
                          it.what(),
                          it.was(),
                          it.now(),
                          Optional.ofNullable(tests.get(it)).map(TESTS::concat).orElse("")))
              .toList();
      if (!differences.isEmpty()) {
        List<MethodFacts> setUp =
            examples.stream().flatMap(it -> it.setUp().stream()).distinct().toList();
        found.add(
            caller.equals(key)
                ? Compared.after(
                    place,
                    setUp.stream().map(MethodFacts::title).toList(),
                    setUp.stream()
                        .flatMap(it -> Stream.ofNullable(results.get(it.key())))
                        .anyMatch(it -> !alone(it).isEmpty()),
                    differences)
                : Compared.through(
                    place,
                    methods.getOrDefault(caller, place).name(),
                    Stream.concat(Stream.of(caller), setUp.stream().map(MethodFacts::key))
                        .anyMatch(project.affectedBesides(key)::contains),
                    differences));
      }
      runs += result.runs();
      probes.or(result.probes());
    }
    if (!found.isEmpty()) {
      return Collections.min(found, Comparator.comparing(Compared::verdict));
    }
    List<Integer> changed = method.lines().stream().filter(lines::contains).toList();
    long covered = changed.stream().filter(unit.coveredLines(probes)::contains).count();
    String reason =
        runs == 0
            ? "no call was found that both versions can run"
            : "no difference in "
                + Phrases.count(runs, "run")
                + (changed.isEmpty()
                    ? "; it uses changed code"
                    : ", which cover %d of %s"
                        .formatted(covered, Phrases.count(changed.size(), "changed line")));
    return Compared.open(
        place,
        reason,
        Map.of("runs", runs, "changedLines", (long) changed.size(), "coveredLines", covered));
  }
}
