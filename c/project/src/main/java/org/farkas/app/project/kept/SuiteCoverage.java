package org.farkas.app.project.kept;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Resources;
import org.farkas.base.text.Include;
import org.farkas.frontend.clang.Program;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.search.Candidate;
import org.farkas.source.SourceModel;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** What each test of a suite covers, measured by running its text on the instrumented source. */
@NullMarked
final class SuiteCoverage {
  private static final String SOURCE = "farkas_marked.h";
  private static final String RUNTIME = "farkas_marks.c";
  private static final Pattern LINE = Pattern.compile("@farkas(?: \\p{XDigit}{8}){2,}+");

  private final TraceReader reader;

  /** The number 0 stands for what runs before the first test. */
  private final Map<String, Integer> numbers = new HashMap<>();

  private final Map<Integer, Observations> shown = new HashMap<>();

  private SuiteCoverage(SourceModel source, SuiteText text) {
    this.reader = new TraceReader(source);
    text.tests().forEach(it -> numbers.put(it, numbers.size() + 1));
  }

  /** Empty if the instrumented suite does not build. */
  static Optional<SuiteCoverage> of(Draft suite, ModuleCode code, Budget whole) {
    return of(suite, code.layout().resolve(ProjectLayout.TESTS), code, whole);
  }

  /** The same for a suite that lies in another folder. */
  static Optional<SuiteCoverage> of(Draft suite, Path home, ModuleCode code, Budget whole) {
    Program program = code.engine().program();
    SuiteCoverage coverage = new SuiteCoverage(program.source(), suite.text());
    List<OutputFile> files = new ArrayList<>(suite.others());
    files.add(Draft.file(SOURCE, program.mutated().markedText()));
    files.add(Draft.file(RUNTIME, runtime(program.source())));
    SuiteText text = coverage.instrumented(suite.text(), program);
    for (boolean clang : List.of(true, false)) {
      CommittedSuite.Outcome outcome =
          new Draft(text, build(suite.build(), clang), files)
              .run(home, code.layout(), whole, coverage::take);
      if (outcome.end() == CommittedSuite.End.RAN) {
        DebugLog.log("%s: measured %d tests", code.source().name(), coverage.numbers.size());
        return Optional.of(coverage);
      }
      DebugLog.log("the instrumented suite %s", outcome.problem());
    }
    return Optional.empty();
  }

  private static String runtime(SourceModel source) {
    return Resources.text(SuiteCoverage.class, "marks.c")
        .replace(
            "@COMPOUND@",
            source.conditions().stream()
                .map(
                    it -> source.decisions().get(it.decision()).conditions().size() > 1 ? "1" : "0")
                .collect(Collectors.joining()));
  }

  /** The instrumented source is preprocessed, so it holds the headers of {@code -include}. */
  private static SuiteBuild build(SuiteBuild plain, boolean clang) {
    List<SuiteBuild.Part> parts = new ArrayList<>();
    for (SuiteBuild.Part each : plain.parts()) {
      List<String> flags = new ArrayList<>(plain.flagsOf(each));
      for (int at = flags.indexOf("-include");
          at >= 0 && parts.isEmpty();
          at = flags.indexOf("-include")) {
        flags.subList(at, Math.min(at + 2, flags.size())).clear();
      }
      parts.add(new SuiteBuild.Part(each.source(), flags));
    }
    parts.add(new SuiteBuild.Part(RUNTIME, List.of("-ffreestanding")));
    return plain.withParts(parts, clang);
  }

  /** Each test says when it starts. The instrumented source stands for all files that it holds. */
  private SuiteText instrumented(SuiteText text, Program program) {
    String source = fileName(program.originalFile());
    Set<String> held =
        program.userFiles().stream().map(SuiteCoverage::fileName).collect(Collectors.toSet());
    held.removeIf(it -> it.matches("unity.*\\.h") || text.texts().containsKey(it));
    Map<String, String> files =
        text.startingTestsWith(test -> "__farkas_test(%d);".formatted(numbers.get(test))).texts();
    files.replaceAll(
        (name, each) ->
            (name.endsWith(".h")
                    ? ""
                    : (name.endsWith(".c") ? "" : "extern \"C\" ") + "void __farkas_test(int);\n")
                + including(each.replaceFirst("^\u00ef\u00bb\u00bf", ""), source, held));
    return new SuiteText(files);
  }

  private static String including(String text, String source, Set<String> held) {
    StringBuilder result = new StringBuilder(text);
    for (Include each : Include.in(text).reversed()) {
      String name = each.name().substring(each.name().lastIndexOf('/') + 1);
      if (each.isQuoted() && (name.equals(source) || held.contains(name))) {
        result.replace(
            text.lastIndexOf('#', each.start()),
            each.start() + each.name().length() + 1,
            name.equals(source) ? "#include \"" + SOURCE + "\"" : "");
      }
    }
    return result.toString();
  }

  private static String fileName(Path file) {
    return new String(
        String.valueOf(file.getFileName()).getBytes(StandardCharsets.UTF_8),
        StandardCharsets.ISO_8859_1);
  }

  private boolean take(String line) {
    if (!LINE.matcher(line).matches()) {
      return line.isEmpty();
    }
    int[] words =
        Stream.of(line.split(" ", -1)).skip(1).mapToInt(HexFormat::fromHexDigits).toArray();
    try {
      add(
          reader.read(Trace.of(Arrays.copyOfRange(words, 1, words.length), false)),
          shown.computeIfAbsent(words[0], _ -> none()));
    } catch (DiagnosticException e) {
      DebugLog.failure("an evaluation earns no coverage", e);
    }
    return true;
  }

  private static Observations none() {
    return new Observations(new LinkedHashSet<>(), new LinkedHashSet<>());
  }

  private static void add(Observations some, Observations all) {
    all.rows().addAll(some.rows());
    all.selections().addAll(some.selections());
  }

  Observations of(String test) {
    Observations all = none();
    Stream.of(0, numbers.getOrDefault(test, 0))
        .forEach(it -> add(shown.getOrDefault(it, none()), all));
    return all;
  }

  /** Whether the text of a test shows all that the run of some inputs does. */
  boolean bearsOut(String test, Candidate run) {
    return shows(test, reader.read(run.usable()));
  }

  boolean shows(String test, Observations claimed) {
    Observations seen = of(test);
    return seen.rows().containsAll(claimed.rows())
        && seen.selections().containsAll(claimed.selections());
  }
}
