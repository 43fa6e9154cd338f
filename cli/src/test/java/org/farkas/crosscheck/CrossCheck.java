package org.farkas.crosscheck;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.job.output.ResultFolders;

/**
 * Compares what Farkas says that its suites cover with what gcov and clang's MC/DC say of the
 * emitted tests on the untouched source. Run through {@code benchmarks/benchmark crosscheck};
 * {@code docs/internals/criteria.md} explains the table and the known kinds of difference.
 */
public final class CrossCheck {
  private final Path root;
  private final Path scratch;
  private final Options options;
  private final List<String> failures = new ArrayList<>();

  private interface Checker<C> {
    C check(String title, Path unit, Path scratch) throws IOException;
  }

  private record Options(
      String budget, List<String> criteria, boolean explain, boolean suites, List<String> names) {
    static Options parse(List<String> arguments) {
      String budget = "30s";
      List<String> criteria = List.of("mcdc");
      boolean explain = false;
      boolean suites = false;
      List<String> names = new ArrayList<>();
      for (int i = 0; i < arguments.size(); i++) {
        switch (arguments.get(i)) {
          case "--budget" -> budget = arguments.get(++i);
          case "--criterion" -> criteria = List.of(arguments.get(++i).split(","));
          case "--explain" -> explain = true;
          case "--suites" -> suites = true;
          default -> names.add(arguments.get(i));
        }
      }
      return new Options(budget, criteria, explain, suites, names);
    }
  }

  private CrossCheck(Path root, Path scratch, Options options) {
    this.root = root;
    this.scratch = scratch;
    this.options = options;
  }

  /** Exit code 1 if there is a difference that no known kind explains. */
  public static void main(String[] arguments) throws IOException {
    Locale.setDefault(Locale.ROOT);
    Path scratch = Files.createTempDirectory("farkas-crosscheck");
    boolean agreed;
    try {
      agreed =
          new CrossCheck(
                  Path.of(arguments[0]).toAbsolutePath(),
                  scratch,
                  Options.parse(Arrays.asList(arguments).subList(1, arguments.length)))
              .run();
    } finally {
      delete(scratch);
    }
    System.exit(agreed ? 0 : 1);
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private boolean run() throws IOException {
    boolean agreed = options.suites ? checkSuites() : compareCounts();
    failures.forEach(failure -> System.out.println("* FAILED " + failure));
    return agreed && failures.isEmpty();
  }

  private boolean checkSuites() throws IOException {
    System.out.println(SuiteCheckTable.HEAD);
    List<SuiteCheck> checks =
        checkAll(SuiteCheck::of, check -> SuiteCheckTable.row(check.name(), List.of(check)));
    System.out.print(SuiteCheckTable.end(checks, options.explain));
    return checks.stream().allMatch(each -> each.differences().isEmpty());
  }

  private boolean compareCounts() throws IOException {
    if (!UnitCheck.hasGcov()) {
      System.out.println("SKIPPED: no comparison with gcov, for gcc and gcov are not both here");
    }
    if (!UnitCheck.hasClang()) {
      System.out.println(
          "SKIPPED: no comparison with clang, for not all of "
              + String.join(", ", ClangCounts.TOOLS)
              + " are here");
    }
    System.out.println(CrossCheckTable.HEAD);
    List<UnitCheck> checks = checkAll(UnitCheck::of, CrossCheckTable::row);
    System.out.print(CrossCheckTable.end(checks, options.explain));
    return checks.stream().allMatch(each -> each.differences().isEmpty());
  }

  /** Checks the given results and the chosen functions, and prints a row for each. */
  private <C> List<C> checkAll(Checker<C> checker, Function<C, String> row) throws IOException {
    List<C> checks = new ArrayList<>();
    BiConsumer<String, Path> check =
        (title, unit) -> {
          try {
            checks.add(checker.check(title, unit, Files.createTempDirectory(scratch, "check")));
            System.out.println(row.apply(checks.getLast()));
          } catch (IOException | IllegalStateException e) {
            failures.add(title + ": " + e.getMessage());
          }
        };
    for (String name : options.names) {
      if (Files.exists(Path.of(name, "result.json"))) {
        check.accept(Path.of(name).toString(), Path.of(name).toAbsolutePath());
      }
    }
    for (CheckedFunction function : functions()) {
      for (String criterion : options.criteria) {
        generate(function, criterion)
            .ifPresent(unit -> check.accept(function.title() + " " + criterion, unit));
      }
    }
    return checks;
  }

  /** The named functions, or all. */
  private List<CheckedFunction> functions() throws IOException {
    List<CheckedFunction> all = new ArrayList<>(CheckedFunction.shipped(root));
    all.removeIf(each -> !options.names.isEmpty() && !options.names.contains(each.name()));
    return all;
  }

  private Optional<Path> generate(CheckedFunction function, String criterion) throws IOException {
    Path out = Files.createTempDirectory(scratch, "suite");
    List<String> command =
        new ArrayList<>(
            List.of(
                root.resolve("farkas").toString(),
                "generate",
                function.file().toString(),
                "--function",
                function.function(),
                "--criterion",
                criterion,
                "--budget",
                options.budget,
                "--out",
                out.toString()));
    command.addAll(function.arguments());
    Shell.Finished finished = Shell.run(root, command);
    List<Path> modules = ResultFolders.holding(out.resolve(ResultFolders.MODULES), "result.json");
    if (!modules.isEmpty()) {
      return Optional.of(modules.getFirst());
    }
    failures.add(
        function.title() + ": no suite, exit " + finished.exit() + "\n" + finished.errors());
    return Optional.empty();
  }
}
