package org.farkas.replay.trial;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/** What {@code variation.c} reports of the runs of one program. Tests are counted from 0. */
@NullMarked
public final class VariedRuns {
  private static final Pattern REPORT =
      Pattern.compile("@farkas (block|asked|end) (\\d{1,10}) (\\d{1,10}) (\\d{1,10})");

  /** The paths within the standard library of C++ and within the suite's helpers do not count. */
  private static final Pattern NOT_OF_SOURCE =
      Pattern.compile("_ZZ?N?K?(?:S[tabsiod]|9__gnu_cxx).*|(?:.*\\d)?farkas_(?!other_main).*");

  /** The runs in which one influence is varied, or the first run, in which none is. */
  private static final class Series {
    final Set<Integer> judged = new HashSet<>();
    final Set<Integer> failed = new HashSet<>();

    /** By test and block, the number of runs that have reached it. */
    final Map<Integer, Map<Block, Integer>> blocks = new HashMap<>();

    int runs;

    Map<Block, Integer> blocksOf(int test) {
      return blocks.getOrDefault(test, Map.of());
    }
  }

  /** A basic block. The name of its function has no digits, since a line number may be in it. */
  private record Block(String function, long functionBytes, long offset) {}

  private final Map<Influence, Series> varied = new EnumMap<>(Influence.class);
  private final Map<Integer, Set<Influence>> asked = new HashMap<>();
  private Series unvaried = new Series();

  private VariedRuns() {}

  /** Empty if the program has not run all its tests. */
  static Optional<VariedRuns> of(String output, SymbolTable symbols, int tests) {
    VariedRuns runs = new VariedRuns();
    Series series = new Series();
    for (String line : output.lines().toList()) {
      Optional<TapVerdict> verdict = TapVerdict.of(line);
      Matcher report = REPORT.matcher(line);
      if (verdict.isPresent()) {
        series.judged.add(verdict.get().number() - 1);
        if (!verdict.get().ok()) {
          series.failed.add(verdict.get().number() - 1);
        }
      } else if (report.matches()) {
        series = runs.add(report, series, symbols);
      }
    }
    return Optional.of(runs).filter(it -> it.unvaried.judged.size() == tests);
  }

  /** Returns the series that the next lines belong to. */
  private Series add(Matcher report, Series series, SymbolTable symbols) {
    int first = Integer.parseInt(report.group(2));
    long second = Long.parseLong(report.group(3));
    switch (report.group(1)) {
      case "block" ->
          symbols
              .at(second - 1)
              .filter(it -> !NOT_OF_SOURCE.matcher(it.name()).matches())
              .map(
                  it ->
                      new Block(
                          it.name().replaceAll("\\d", ""), it.sizeBytes(), second - it.address()))
              .ifPresent(
                  block ->
                      series
                          .blocks
                          .computeIfAbsent(first - 1, _ -> new HashMap<>())
                          .put(block, Integer.valueOf(report.group(4))));
      case "asked" ->
          asked.put(
              first - 1,
              Influence.AT_RUN_TIME.stream()
                  .filter(it -> ((second >> Influence.AT_RUN_TIME.indexOf(it)) & 1) != 0)
                  .collect(Collectors.toSet()));
      default -> {
        series.runs = (int) second;
        if (first < Influence.AT_RUN_TIME.size()) {
          varied.put(Influence.AT_RUN_TIME.get(first), series);
        } else {
          unvaried = series;
        }
        return new Series();
      }
    }
    return series;
  }

  /** What a test has asked the system for. */
  public Set<Influence> askedBy(int test) {
    return asked.getOrDefault(test, Set.of());
  }

  /** Whether a test fails although nothing is varied at run time. */
  public boolean failsUnvaried(int test) {
    return unvaried.failed.contains(test);
  }

  /** The influences under which a test fails. A run that has given it no verdict counts, too. */
  public Set<Influence> failing(int test) {
    return among(test, it -> it.failed.contains(test) || !it.judged.contains(test));
  }

  /** The influences under which a traced test reaches other code than in the unvaried run. */
  public Set<Influence> changingPath(int test) {
    Set<Block> usual = unvaried.blocksOf(test).keySet();
    return among(
        test,
        it ->
            !it.blocksOf(test).keySet().equals(usual)
                || it.blocksOf(test).values().stream().anyMatch(runs -> runs != it.runs));
  }

  private Set<Influence> among(int test, Predicate<Series> differs) {
    Set<Influence> found = EnumSet.noneOf(Influence.class);
    varied.forEach(
        (influence, series) -> {
          if (askedBy(test).contains(influence) && differs.test(series)) {
            found.add(influence);
          }
        });
    return found;
  }

  /**
   * Whether a traced test reaches the same code in another build. A constant of another size moves
   * the blocks of its function, so only their number is compared there.
   */
  public boolean hasSamePath(int test, VariedRuns other) {
    List<Block> own = new ArrayList<>(unvaried.blocksOf(test).keySet());
    List<Block> others = new ArrayList<>(other.unvaried.blocksOf(test).keySet());
    own.removeAll(other.unvaried.blocksOf(test).keySet());
    others.removeAll(unvaried.blocksOf(test).keySet());
    for (Block each : own) {
      Optional<Block> moved =
          others.stream()
              .filter(it -> it.function.equals(each.function))
              .filter(it -> it.functionBytes != each.functionBytes)
              .findFirst();
      if (moved.isEmpty()) {
        return false;
      }
      others.remove(moved.get());
    }
    return others.isEmpty();
  }
}
