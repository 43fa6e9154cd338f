package org.farkas.job.options;

import static org.farkas.job.options.Options.ALGORITHM;
import static org.farkas.job.options.Options.CRITERION;
import static org.farkas.job.options.Options.DISABLE;
import static org.farkas.job.options.Options.FITNESS;
import static org.farkas.job.options.Options.HYBRID;
import static org.farkas.job.options.Options.STRATEGY;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A system of the five works. As a value of {@code --strategy}, its name stands for options, which
 * apply where the user gives no other value.
 *
 * @param name in lower case
 * @param options the strategy first
 */
@NullMarked
public record PublishedSystem(
    String name, String title, boolean forC, boolean forJava, List<Setting> options) {
  public static final List<PublishedSystem> ALL =
      List.of(
          c("arc", "ARC: refinement and coarsening (Baluda et al. 2011)", "refine")
              .with(CRITERION, "branch"),
          c("late-aliases", "all paths with late aliases (Kosmatov 2008)", "portfolio")
              .with(CRITERION, "paths"),
          c("tiwari", "levelling, then control dependence (Tiwari 2014)", "levelling-cdg")
              .with(CRITERION, "condition"),
          c("tao", "TAO: execution trees as linear programs (Lapierre 1998)", "trees")
              .with(CRITERION, "unconstrained-edges"),
          c("cpa-stdg", "CPA-STDG: constraint programming (Sakti 2014)", "constraints"),
          of("csb-stdg", "CSB-STDG: search with a relaxed model (Sakti 2014)", true, true, "evolve")
              .with(HYBRID, "both")
              .with(CRITERION, "branch"),
          c("cb-ff", "CB-FF: fitness by the difficulty of branches (Sakti 2014)", "evolve")
              .with(ALGORITHM, "annealing")
              .with(FITNESS, "dl")
              .with(DISABLE, "extra-steps,seeding")
              .with(CRITERION, "branch"),
          c("egaf-stdg", "EGAF-STDG: a genetic algorithm on schemas (Sakti 2014)", "evolve")
              .with(ALGORITHM, "egaf")
              .with(FITNESS, "rr")
              .with(DISABLE, "extra-steps,seeding")
              .with(CRITERION, "branch"),
          java("jtexpert", "JTExpert: sequences of calls (Sakti 2014)"),
          java("jtexpert-exceptions", "exception-oriented JTExpert (Sakti 2014)")
              .with(CRITERION, "exceptions"));

  /** The system that a value of {@code --strategy} names, in any case. */
  public static Optional<PublishedSystem> named(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return ALL.stream().filter(each -> each.name.equals(lower)).findFirst();
  }

  public String languages() {
    if (!forC) {
      return "Java";
    }
    // C++ has neither refinement nor path criteria.
    if (options.contains(new Setting(STRATEGY, "refine"))
        || options.contains(new Setting(CRITERION, "paths"))) {
      return "C";
    }
    return forJava ? "C, C++ and Java" : "C and C++";
  }

  /** The options as they are typed. */
  public String commandLine() {
    return options.stream()
        .sorted(Comparator.comparing(each -> each.option().equals(Options.STRENGTHEN)))
        .map(each -> each.option().flag() + " " + each.text())
        .collect(Collectors.joining(" "));
  }

  private static PublishedSystem c(String name, String title, String strategy) {
    return of(name, title, /* forC= */ true, /* forJava= */ false, strategy);
  }

  private static PublishedSystem java(String name, String title) {
    return of(name, title, /* forC= */ false, /* forJava= */ true, "jtexpert");
  }

  private static PublishedSystem of(
      String name, String title, boolean forC, boolean forJava, String strategy) {
    return new PublishedSystem(
        name,
        title,
        forC,
        forJava,
        List.of(new Setting(STRATEGY, strategy), new Setting(Options.STRENGTHEN, "off")));
  }

  private PublishedSystem with(Option<?> option, String value) {
    List<Setting> more =
        Stream.concat(options.stream(), Stream.of(new Setting(option, value))).toList();
    return new PublishedSystem(name, title, forC, forJava, more);
  }
}
