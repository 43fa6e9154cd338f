package org.farkas.benchmarks;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.farkas.benchmarks.campaign.Campaigns;
import org.farkas.benchmarks.field.Field;
import org.farkas.benchmarks.field.history.History;
import org.farkas.benchmarks.field.whole.Funnel;
import org.farkas.benchmarks.papers.AllPaths;
import org.farkas.benchmarks.papers.Constraints;
import org.farkas.benchmarks.papers.Levelling;
import org.farkas.benchmarks.papers.Proofs;
import org.farkas.benchmarks.papers.Trees;
import org.farkas.benchmarks.speed.Speed;
import org.farkas.benchmarks.speed.TestCompTasks;
import org.farkas.benchmarks.systems.Systems;
import org.jspecify.annotations.NullMarked;

/** The program of {@code benchmarks/benchmark}. Its first argument names a benchmark. */
@NullMarked
public final class Benchmarks {
  @FunctionalInterface
  private interface Main {
    void run(String[] arguments) throws Exception;
  }

  private record Benchmark(String name, String measures, Main main) {}

  private static final List<Benchmark> ALL =
      List.of(
          new Benchmark("field", "coverage and faults in public code bases", Field::main),
          new Benchmark("funnel", "what the library search reaches and loses", Funnel::main),
          new Benchmark("history", "kept suites and diff over real commits", History::main),
          new Benchmark("diff", "diff on EqBench", EqBench::main),
          new Benchmark("run", "the verdicts of the C subjects", Run::main),
          new Benchmark(
              "cpp", "the verdicts of the C++ subjects, and two oracles", CppFigures::main),
          new Benchmark("crosscheck", "claimed coverage against gcov and clang", CrossChecks::main),
          new Benchmark("java", "the default strategy on library classes", JavaClasses::main),
          new Benchmark(
              "testcomp", "Farkas against random testing and libFuzzer", TestCompTasks::main),
          new Benchmark("strategies", "each strategy on the C subjects", Strategies::main),
          new Benchmark("speed", "the time of whole runs, against another version", Speed::main),
          new Benchmark("campaign", "Spark campaigns against local runs", Campaigns::main),
          new Benchmark("systems", "the ten systems through their names", Systems::main),
          new Benchmark("proofs", "the tables of Baluda et al. (2011)", Proofs::main),
          new Benchmark("allpaths", "the path counts of Kosmatov (2008)", AllPaths::main),
          new Benchmark("levelling", "the tables of Tiwari (2014)", Levelling::main),
          new Benchmark("trees", "the tables of Lapierre (1998)", Trees::main),
          new Benchmark("constraints", "the tables of Sakti (2014, chapter 4)", Constraints::main));

  private Benchmarks() {}

  public static void main(String[] arguments) throws Exception {
    String name = arguments.length == 0 ? "--help" : arguments[0];
    Optional<Benchmark> chosen = ALL.stream().filter(it -> it.name.equals(name)).findFirst();
    if (chosen.isPresent()) {
      chosen.get().main.run(Arrays.copyOfRange(arguments, 1, arguments.length));
    } else if (name.equals("--help")) {
      System.out.println("usage: benchmarks/benchmark NAME [--help | OPTION...]\n");
      ALL.forEach(it -> System.out.printf("  %-12s %s%n", it.name, it.measures));
    } else {
      System.err.println("There is no benchmark '" + name + "'; see benchmarks/benchmark --help");
      System.exit(2);
    }
  }
}
