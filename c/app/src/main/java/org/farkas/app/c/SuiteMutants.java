package org.farkas.app.c;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.ScratchFolder;
import org.farkas.app.delivery.SuiteOrder;
import org.farkas.app.delivery.TriedSuite;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.emit.cpp.CppProgram;
import org.farkas.emit.frameworks.PlainCpp;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.job.Delivered;
import org.farkas.job.SuiteUnit;
import org.farkas.model.Mutant;
import org.farkas.model.OpenReason;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.MutantTrial;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.Remark;
import org.farkas.source.cpp.IncludedSource;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Finds the mutants that a delivered C or C++ suite kills. */
@NullMarked
final class SuiteMutants {
  /** Delivered suites are built without it, so the crashes that it adds would be no kills. */
  private static final String LIBRARY_CHECKS = "-D_GLIBCXX_ASSERTIONS";

  private final Program program;
  private final boolean cpp;
  private final Path work;

  private SuiteMutants(Program program, Path work) {
    this.program = program;
    this.cpp = program.source().language() == Language.CPP;
    this.work = work;
  }

  /**
   * Writes a suite that can be run on mutants later. It then runs as a plain program, which has the
   * same tests and checks as the suite for any framework.
   */
  static TriedSuite write(
      SuiteWriter writer, Program program, SuiteOrder order, GenerateOptions options) {
    TriedSuite suite = writer.write(order, options);
    Delivered delivered = suite.delivered();
    Function<SuiteUnit, Map<Integer, MutantRun>> run =
        unit -> {
          try (ScratchFolder scratch = ScratchFolder.create()) {
            SuiteMutants mutants = new SuiteMutants(program, scratch.path());
            Optional<SuiteFormat> plainFormat =
                mutants.cpp ? Optional.of(new PlainCpp()) : Optional.empty();
            TriedSuite plain =
                mutants.isPlain(suite, options)
                    ? suite
                    : writer.write(order, options.withFormat(plainFormat));
            if (plain.build().isEmpty()
                || !plain.delivered().remarks().keySet().equals(delivered.remarks().keySet())) {
              throw unsupported("it has other tests as a plain program");
            }
            try {
              return mutants.run(order, plain, unit);
            } catch (IOException e) {
              throw NativeBuild.scratchFailure(scratch.path(), e);
            }
          }
        };
    return new TriedSuite(
        new Delivered(delivered.files(), delivered.remarks(), delivered.problem(), run),
        suite.build(),
        suite.tried());
  }

  private boolean isPlain(TriedSuite suite, GenerateOptions options) {
    return cpp
        ? suite
            .build()
            .filter(each -> each.libraries().containsAll(CppProgram.GOOGLE_TEST))
            .isEmpty()
        : options.format().isEmpty() || options.testComp();
  }

  private Map<Integer, MutantRun> run(SuiteOrder order, TriedSuite plain, SuiteUnit unit)
      throws IOException {
    // The order has the planned tests first, and then those of findings.
    List<String> tests = new ArrayList<>();
    for (int i = 0; i < order.plan().tests().size(); i++) {
      String name = order.plan().tests().get(i).name();
      if (order.tests().get(i).finding().isEmpty()
          && !(plain.delivered().remarks().get(name) instanceof Remark.LeftOut)) {
        tests.add(name);
      }
    }
    Map<String, String> texts = new HashMap<>();
    plain.delivered().files().stream()
        .filter(it -> it.path().startsWith("tests/"))
        .forEach(
            it ->
                texts.put(
                    it.path().substring("tests/".length()),
                    new String(it.content(), StandardCharsets.UTF_8)));
    return run(plain.build().orElseThrow(), texts, tests, unit);
  }

  /**
   * Runs a plain suite as the team has edited it.
   *
   * @param texts by the names of its files
   * @param tests in the order in which it runs them
   */
  static Map<Integer, MutantRun> run(
      Program program,
      SuiteBuild build,
      Map<String, String> texts,
      List<String> tests,
      SuiteUnit unit) {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      try {
        return new SuiteMutants(program, scratch.path()).run(build, texts, tests, unit);
      } catch (IOException e) {
        throw NativeBuild.scratchFailure(scratch.path(), e);
      }
    }
  }

  private Map<Integer, MutantRun> run(
      SuiteBuild build, Map<String, String> texts, List<String> tests, SuiteUnit unit)
      throws IOException {
    MutatedText text = program.mutated().text();
    Map<Integer, MutantRun> runs = new HashMap<>();
    List<Integer> compiled = new ArrayList<>();
    for (Mutant mutant : unit.ledger().mutants()) {
      if (text.has(mutant)) {
        compiled.add(mutant.id());
      } else {
        runs.put(
            mutant.id(),
            new MutantRun.NotRun(
                new OpenReason.Unsupported("a mutant in this line does not compile")));
      }
    }
    runs.putAll(built(build, texts, text).run(compiled, tests, unit.whole()));
    return runs;
  }

  private MutantTrial built(SuiteBuild build, Map<String, String> texts, MutatedText text)
      throws IOException {
    List<String> flags = new ArrayList<>(program.instrumentedFlags());
    if (!program.clangFlags().contains(LIBRARY_CHECKS)) {
      flags.remove(LIBRARY_CHECKS);
    }
    flags.addAll(Program.semanticsFlags(program.source()));
    Path tests = written(texts, build.parts().getFirst().source(), text);
    List<SuiteBuild.Part> parts =
        new ArrayList<>(List.of(new SuiteBuild.Part(tests.toString(), flags)));
    List<Program.Companion> others = program.companions();
    for (int i = 0; i < others.size(); i++) {
      List<String> renamings = build.parts().get(build.parts().size() - others.size() + i).flags();
      if (cpp) {
        Path file = others.get(i).originalFile();
        parts.add(
            new SuiteBuild.Part(
                file.toString(),
                Stream.of(
                        program.clangFlags(),
                        BuildSettings.SEMANTICS_FLAGS,
                        List.of(OtherFile.RENAMES_MAIN))
                    .flatMap(List::stream)
                    .filter(Language.of(file)::takesFlag)
                    .toList()));
        continue;
      }
      parts.add(
          new SuiteBuild.Part(
              others.get(i).instrumentedFile().toString(),
              Stream.concat(
                      flags.stream(), renamings.stream().filter(each -> each.startsWith("-D")))
                  .toList()));
    }
    SuiteBuild mutated =
        new SuiteBuild(
            build.program(), true, ClangFrontEnd.widthFlags(flags), parts, build.libraries());
    return new MutantTrial(program.toolchain(), mutated, program.source().mutants().size(), work);
  }

  /** Writes the suite so that it includes the text with the switches in place of the source. */
  private Path written(Map<String, String> texts, String name, MutatedText text)
      throws IOException {
    String header = name.replaceFirst("\\.\\w+$", ".h");
    if (texts.containsKey(header)) {
      Files.writeString(work.resolve(header), texts.get(header));
    }
    String suite = Objects.requireNonNull(texts.get(name));
    String source = Pattern.quote(String.valueOf(program.originalFile().getFileName()));
    // The text is preprocessed, so it holds the headers of -include already.
    String forced = cpp ? "" : "(#include \".*\"\n)*";
    Matcher include =
        Pattern.compile("(?m)^" + forced + "#include \"(?<path>(.*/)?" + source + ")\"$")
            .matcher(suite);
    if (!include.find()) {
      throw unsupported("it does not include the source");
    }
    // It also holds the files of value classes, which follow the source.
    int end =
        suite.lastIndexOf('#', include.start("path"))
            + IncludedSource.directives(include.group("path"), program.doubles().included())
                .length();
    Files.writeString(
        work.resolve("farkas_mutated.h"), text.forSuites(), StandardCharsets.ISO_8859_1);
    Files.writeString(work.resolve(SharedRuntimeStyle.HEADER), SharedRuntimeStyle.header());
    return Files.writeString(
        work.resolve(name),
        suite.substring(0, include.start())
            + "#include \"farkas_mutated.h\"\n"
            + suite.substring(end));
  }

  private static DiagnosticException unsupported(String message) {
    return DiagnosticException.unsupported("mutants-not-run", message, "");
  }
}
