package org.farkas.app.project.library;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.BuildErrors;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.job.Suggestions;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.LinkedCppSuite;
import org.farkas.library.text.NamedSteps;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.EarlyTrial;
import org.farkas.rows.Row;
import org.farkas.rows.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the build's compiler read the first rows of a search. If it refuses the calls of an
 * operation, the search can still reach their goals with other operations.
 */
@NullMarked
final class FirstRows implements EarlyTrial {
  private static final String FILE = "first_rows.cpp";

  private final OpenLibrary library;
  private final RowPrinter.Source source;
  private Optional<Background<Set<Integer>>> running = Optional.empty();

  FirstRows(OpenLibrary library, RowPrinter.Source source) {
    this.library = library;
    this.source = source;
  }

  @Override
  public void start(List<Row> rows) {
    running =
        Optional.of(
            Background.start("first rows", () -> library.context.run(this::faultsOf, rows)));
  }

  @Override
  public Set<Integer> faultyOperations() {
    return running.map(Background::result).orElse(Set.of());
  }

  @Override
  public void close() {
    running.ifPresent(Background::close);
  }

  private Set<Integer> faultsOf(List<Row> rows) throws IOException {
    RowSheet sheet = NewRows.print(source, rows, SuiteText.EMPTY, false, library).numbered();
    SuiteText suite = new SuiteText(Map.of(FILE, library.printPlain(sheet)));
    Set<String> failed =
        errorsIn(suite).keySet().stream()
            .flatMap(it -> RowSupport.testsOf(suite, it).stream())
            .collect(Collectors.toSet());
    Map<Integer, String> faults =
        blamed(
            sheet.tables().stream()
                .filter(it -> failed.contains(it.name()))
                .map(it -> it.entries().getFirst().row().calls())
                .toList());
    warn(faults);
    return faults.keySet();
  }

  /**
   * The operations that make some rows fail, with their errors. A compiler reports a faulty
   * template only for its first use, so it reads the starts of each row again, from the shortest.
   */
  private Map<Integer, String> blamed(List<List<Step>> rows) throws IOException {
    Map<Integer, String> faults = new TreeMap<>();
    if (rows.isEmpty()) {
      return faults;
    }
    SequencedMap<String, LibraryCalls> starts = new LinkedHashMap<>();
    for (int row = 0; row < rows.size(); row++) {
      for (int end = 1; end <= rows.get(row).size(); end++) {
        NamedSteps names = new NamedSteps(library.api(), source.samplePaths());
        starts.put(row + "_" + end, LibraryCalls.of(names.of(rows.get(row).subList(0, end))));
      }
    }
    Map<String, String> errors = new HashMap<>();
    errorsIn(new SuiteText(Map.of(FILE, library.printCalls(starts))))
        .forEach((piece, error) -> errors.put(piece.name(), error));
    for (int row = 0; row < rows.size(); row++) {
      for (int end = 1; end <= rows.get(row).size(); end++) {
        String error = errors.get(LinkedCppSuite.nameOfFinding(row + "_" + end));
        if (error != null) {
          faults.putIfAbsent(rows.get(row).get(end - 1).operation(), error);
          break;
        }
      }
    }
    // If the bare calls of a row compile, the fault is in the text that shows its last one.
    rows.stream()
        .filter(row -> row.stream().noneMatch(it -> faults.containsKey(it.operation())))
        .toList()
        .forEach(row -> faults.put(row.getLast().operation(), "only its bare calls compile"));
    return faults;
  }

  private Map<Piece, String> errorsIn(SuiteText suite) throws IOException {
    String text = "#line 1 \"%s\"\n%s".formatted(FILE, suite.texts().get(FILE));
    return BuildErrors.in(
        suite, library.plainCompiler().errorsIn(text, library.precompiledIncludes()));
  }

  private void warn(Map<Integer, String> faults) {
    IntFunction<String> name = it -> library.api().operations().get(it).name();
    faults.forEach(
        (it, error) -> DebugLog.log("a row of %s does not build: %.300s", name.apply(it), error));
    if (!faults.isEmpty() && !library.isInternal()) {
      library
          .context
          .user()
          .note(
              "warning: test_%s leaves out some calls of %s, because the build's compiler refuses them; --verbose shows why"
                  .formatted(
                      library.unit,
                      Suggestions.listing(
                          faults.keySet().stream().map(name::apply).distinct().toList())));
    }
  }
}
