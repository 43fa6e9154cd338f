package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.json.RecordJson;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.FakeFunction;
import org.farkas.library.engine.FaultRun;
import org.farkas.library.engine.PassableFault;
import org.farkas.library.engine.PassedFault;
import org.farkas.library.text.Identifiers;
import org.farkas.library.text.LibraryCalls;
import org.farkas.replay.store.CompactScenario;
import org.farkas.report.ModuleReport.Rank;
import org.farkas.report.ModuleReport.RankedFinding;
import org.farkas.report.ReportBuilder;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Confirms faults by running their printed calls, ranks them, and keeps them for later runs. */
@NullMarked
final class LibraryFaults {
  private static final double EXTREME = 1 << 16;
  private static final int MAX_SHOWN_CALL = 60;

  /** Such a file has other code for a build with sanitizers, which would not show the fault. */
  private static final Pattern KNOWS_SANITIZERS =
      Pattern.compile("__SANITIZE_ADDRESS__|address_sanitizer");

  private final OpenLibrary library;

  /** By their texts, the programs that are built. */
  private final Map<String, Path> programs = new HashMap<>();

  LibraryFaults(OpenLibrary library) {
    this.library = library;
  }

  private String program() {
    return ProjectLayout.TESTS
        + "/findings_"
        + library.unit
        + (library.language == Language.C ? ".c" : ".cpp");
  }

  private String scenarios() {
    return RecordFile.FOLDER + "/" + library.unit + "_findings.json";
  }

  /** Builds the program that {@link #confirm} will need. Returns whether there is one. */
  boolean prepare(List<Scenario> fresh) throws IOException {
    SequencedMap<String, LibraryCalls> tests = testsOf(fresh);
    if (!tests.isEmpty()) {
      built(tests);
    }
    return !tests.isEmpty();
  }

  private Path built(SequencedMap<String, LibraryCalls> tests) throws IOException {
    String text = library.printCalls(tests);
    Path program = programs.containsKey(text) ? programs.get(text) : library.buildChecked(text);
    programs.put(text, program);
    return program;
  }

  private SequencedMap<String, LibraryCalls> testsOf(List<Scenario> fresh) {
    LibraryContext context = library.context;
    SequencedMap<String, LibraryCalls> tests = new LinkedHashMap<>();
    Stream.concat(
            RecordJson.tree(context.layout().resolve(scenarios()))
                .valueStream()
                .flatMap(it -> CompactScenario.read(it, "").stream()),
            fresh.stream())
        .filter(it -> !it.operations().isEmpty() && it.operations().stream().allMatch(this::fits))
        .map(LibraryCalls::of)
        .forEach(
            it ->
                tests.put(
                    Identifiers.ofFunction(it.function())
                        + "_"
                        + it.scenario().id().substring(0, 6),
                    it));
    return tests;
  }

  /** The findings among some new faults and those of earlier runs, one for each line. */
  List<RankedFinding> confirm(List<Scenario> fresh) throws IOException {
    SequencedMap<String, LibraryCalls> tests = testsOf(fresh);
    if (tests.isEmpty()) {
      return List.of();
    }
    Map<String, List<FaultRun>> runs = FaultRun.of(built(tests));
    Map<SourceSpan, RankedFinding> best = new TreeMap<>();
    Map<RankedFinding, LibraryCalls> shownBy = new HashMap<>();
    tests.forEach(
        (name, test) ->
            runs.getOrDefault("finding_" + name, List.of()).stream()
                .flatMap(it -> finding(test, it).stream())
                .forEach(
                    it -> {
                      shownBy.putIfAbsent(it, test);
                      best.merge(
                          it.where(),
                          it,
                          BinaryOperator.minBy(
                              Comparator.comparing(RankedFinding::rank)
                                  .thenComparingInt(each -> each.message().length())));
                    }));
    tests.clear();
    best.values()
        .forEach(it -> tests.put(name(it.where()), Objects.requireNonNull(shownBy.get(it))));
    store(tests);
    return List.copyOf(best.values());
  }

  boolean fits(Scenario.Operation step) {
    return library
        .api()
        .operation(step)
        .filter(
            it ->
                it.parameters().stream()
                        .map(ApiParameter::name)
                        .collect(Collectors.toSet())
                        .containsAll(step.arguments().keySet())
                    && (it.isStructure() || it.parameters().size() == step.arguments().size()))
        .isPresent();
  }

  private void store(SequencedMap<String, LibraryCalls> tests) {
    EditableFiles files = library.context.files();
    boolean commits = library.context.options().writesSuites();
    if (tests.isEmpty()) {
      Stream.of(program(), scenarios()).limit(commits ? 2 : 1).forEach(files::discard);
      return;
    }
    files.replace(
        new OutputFile(
            program(), library.printCalls(tests).getBytes(StandardCharsets.ISO_8859_1), false));
    if (commits) {
      files.replace(
          OutputFile.text(
              scenarios(),
              tests.values().stream()
                  .map(it -> CompactScenario.write(it.scenario(), "").toString())
                  .collect(Collectors.joining(",\n", "[", "]\n")),
              false));
    }
  }

  private static String name(SourceSpan where) {
    return ("at_" + where.file() + "_" + where.line()).replaceAll("\\W", "_");
  }

  private Optional<RankedFinding> finding(LibraryCalls test, FaultRun run) {
    Optional<PassableFault> passed = run.passed().map(it -> it.site().fault());
    return run.frames().stream()
        // Current sanitizers accept this too.
        .filter(_ -> passed.filter(PassableFault::isHarmless).isEmpty())
        .filter(it -> Path.of(it.file()).startsWith(library.context.root()))
        .findFirst()
        .filter(
            it ->
                !KNOWS_SANITIZERS
                    .matcher(ProjectFiles.text(Path.of(it.file()), StandardCharsets.ISO_8859_1))
                    .find())
        .map(
            it ->
                new RankedFinding(
                    run.kind().label(),
                    library.context.layout().portable(it),
                    "%sin %s%s; see %s"
                        .formatted(
                            run.passed()
                                .map(PassedFault::detail)
                                .filter(each -> !each.isEmpty())
                                .map(each -> each + ", ")
                                .orElse(""),
                            calls(test),
                            test.scenario().operations().stream()
                                    .anyMatch(step -> step.name().equals("farkas_fail_allocation"))
                                ? ", after a failed allocation"
                                : "",
                            program()),
                    rank(test.scenario().operations(), run),
                    test.function(),
                    ReportBuilder.LIBRARY
                        + "finding_"
                        + name(library.context.layout().portable(it))));
  }

  private String calls(LibraryCalls test) {
    String text = library.inOneLine(test.scenario());
    return test.scenario().operations().size() == 1
            && text.length() <= MAX_SHOWN_CALL
            && text.startsWith(test.function())
        ? text
        : "a call of " + test.function();
  }

  /** The calls are shrunk, so the fault needs whatever is unusual in them. */
  private Rank rank(List<Scenario.Operation> steps, FaultRun run) {
    UndefinedKind kind = run.kind();
    List<ScenarioValue> values =
        steps.stream().flatMap(it -> it.arguments().values().stream()).toList();
    DoubleSummaryStatistics numbers =
        values.stream()
            .mapToDouble(
                it ->
                    it instanceof ScenarioValue.Scalar(String text)
                            && text.matches("-?\\d[\\d.E-]*")
                        ? Double.parseDouble(text)
                        : 1)
            .summaryStatistics();
    List<Purpose> purposes =
        steps.stream()
            .flatMap(it -> library.api().operation(it).stream())
            .map(ApiOperation::purpose)
            .toList();
    if (Math.max(numbers.getMax(), -numbers.getMin()) >= EXTREME) {
      return Rank.EXTREME;
    } else if (purposes.contains(Purpose.FAIL_CALLBACK)
        || library.mayBlameStubs(run.afterCallback())) {
      return Rank.STUB;
    } else if (purposes.contains(Purpose.FAIL_ALLOCATION)) {
      // A library may demand an allocator that never fails.
      return library.api().fakes().stream()
              .anyMatch(
                  it ->
                      it.kind() == FakeFunction.Kind.ALLOCATE
                          && values.contains(new ScenarioValue.Callback(it.name())))
          ? Rank.STUB
          : Rank.FAULT;
    } else if (numbers.getMin() < 0
        || purposes.contains(Purpose.LITERAL)
        || kind == UndefinedKind.SHIFT_AMOUNT
        || run.passed().filter(it -> it.site().fault().isMild()).isPresent()) {
      return Rank.INPUT;
    }
    boolean concernsLifetime =
        kind == UndefinedKind.NULL_DEREFERENCE
            || kind == UndefinedKind.USE_AFTER_FREE
            || kind == UndefinedKind.INVALID_FREE;
    return concernsLifetime ? Rank.ORDER : Rank.FAULT;
  }
}
