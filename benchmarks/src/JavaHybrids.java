import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.run.ChildJvm;
import org.farkas.jvm.run.Environment;
import org.farkas.jvm.run.Launcher;
import org.farkas.jvm.search.ClassSearch;
import org.farkas.jvm.search.Goals;
import org.farkas.jvm.search.JavaStrategy;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.systems.JavaCsbStdgSystem;
import org.jspecify.annotations.NullMarked;

/**
 * {@code benchmarks/java --table hybrids}: the Java search with and without the relaxed model. It
 * runs only the search, because building and trying a suite would take most of the time.
 */
@NullMarked
record JavaHybrids(Path folder, long budgetMillis, int seeds) {
  private static final String BASELINE = "evolve --hybrid none";

  JavaHybrids {
    if (budgetMillis < 1 || seeds < 1) {
      throw new IllegalArgumentException("--millis and --seeds must be at least 1");
    }
  }

  private static Map<String, JavaStrategy> variants() {
    Map<String, JavaStrategy> variants = new LinkedHashMap<>();
    for (Hybrid each : Hybrid.values()) {
      variants.put(
          "evolve --hybrid " + each.label(),
          JavaCsbStdgSystem.strategy(
              new EvolutionOptions(
                  Optional.empty(), Optional.empty(), Optional.of(each), Set.of())));
    }
    return variants;
  }

  /** The table for some classes, each with its class path. */
  String table(Map<String, List<Path>> classes) throws Exception {
    List<String> header = new ArrayList<>(List.of("strategy"));
    Map<String, List<IntSummaryStatistics>> results = new LinkedHashMap<>();
    int branches = 0;
    for (Map.Entry<String, List<Path>> subject : classes.entrySet()) {
      try (ClassPath classPath = new ClassPath(subject.getValue())) {
        ClassUnit unit = new ClassUnit(classPath, subject.getKey());
        int targets = new Goals(new Catalog(unit), false).targets().cardinality();
        branches += targets;
        header.add("%s (%d)".formatted(unit.name().replaceFirst(".*\\.", ""), targets));
        for (Map.Entry<String, JavaStrategy> variant : variants().entrySet()) {
          IntSummaryStatistics covered = new IntSummaryStatistics();
          for (int seed = 1; seed <= seeds; seed++) {
            covered.accept(covered(unit, variant.getValue(), seed));
          }
          System.err.println(header.getLast() + ", " + variant.getKey() + ": " + cell(covered));
          results.computeIfAbsent(variant.getKey(), _ -> new ArrayList<>()).add(covered);
        }
      }
    }
    header.addAll(List.of("all", "points over the first row"));
    return format(header, results, branches);
  }

  private int covered(ClassUnit unit, JavaStrategy strategy, int seed) throws Exception {
    Catalog catalog = new Catalog(unit);
    Goals goals = new Goals(catalog, false);
    Launcher launcher = new Launcher(unit, false, Files.createDirectories(folder), false);
    try (ChildJvm jvm = launcher.forCandidates(Environment.SEARCH)) {
      Budget budget = Budget.ofMillis(budgetMillis).ofWork(budgetMillis);
      Set<Integer> reached =
          new ClassSearch(catalog, goals, jvm, budget, seed, (_, _, _, _) -> {})
              .run(strategy)
              .keySet();
      return (int) goals.targets().stream().filter(reached::contains).count();
    }
  }

  private String format(
      List<String> header, Map<String, List<IntSummaryStatistics>> results, int branches) {
    StringBuilder table =
        new StringBuilder(
            "Branches covered in %d ms of counted work: the mean of seeds 1 to %d, and the range (%s).\n\n"
                .formatted(budgetMillis, seeds, LocalDate.now(ZoneOffset.UTC)));
    Results.row(table, header.toArray());
    table.append("|---".repeat(header.size())).append("|\n");
    double baseline = percent(results.getOrDefault(BASELINE, List.of()), branches);
    results.forEach(
        (name, byClass) -> {
          List<String> row = new ArrayList<>(List.of(name));
          byClass.forEach(each -> row.add(cell(each)));
          double percent = percent(byClass, branches);
          row.add(String.format(Locale.ROOT, "%.1f %%", percent));
          row.add(String.format(Locale.ROOT, "%+.2f", percent - baseline));
          Results.row(table, row.toArray());
        });
    return table.toString();
  }

  private static double percent(List<IntSummaryStatistics> byClass, int branches) {
    return 100 * byClass.stream().mapToDouble(IntSummaryStatistics::getAverage).sum() / branches;
  }

  private static String cell(IntSummaryStatistics covered) {
    return String.format(
        Locale.ROOT, "%.1f (%d–%d)", covered.getAverage(), covered.getMin(), covered.getMax());
  }
}
