package org.farkas.frontend.clang.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.frontend.clang.ast.IncludeErrors;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.ast.Readings;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Some public headers of a C++ library. They are parsed once, and precompiled for the probes. */
@NullMarked
public final class ParsedHeaders {
  /** Instances of templates name further instances, and each level needs another reading. */
  private static final int MAX_PROBINGS = 5;

  private static final Pattern ACCESS = Pattern.compile("(?:\\.|->)(\\w++)");

  private final List<String> arguments;
  private final TemplateProbes probes;
  private final Function<TranslationUnit, InterfaceReader> readers;
  private final Path scratch;
  private final FirstReading first;

  /**
   * What the headers show without probes.
   *
   * @param error the first one
   * @param faulty the public headers that lead to errors, each with its first message
   * @param definers the headers that define a function which only one file may have
   */
  public record FirstReading(
      CppInterface declared,
      Optional<String> error,
      Map<Path, String> faulty,
      Set<Path> definers) {}

  /**
   * The project's tests and examples.
   *
   * @param files some of their C++ sources, with real paths
   * @param committed the files of the library's suite, if it has one
   */
  public record Callers(Collection<String> texts, List<Path> files, List<Path> committed) {
    private List<Path> sources() {
      return Stream.concat(committed.stream().filter(FileKind.SOURCE::has), files.stream())
          .toList();
    }
  }

  /**
   * Parses the headers.
   *
   * @param includes the lines that include them
   */
  public ParsedHeaders(
      String includes, List<String> flags, Exposure exposure, Callers callers, Path scratch)
      throws IOException {
    Set<String> usedMembers =
        callers.texts.stream()
            .flatMap(it -> ACCESS.matcher(it).results())
            .map(it -> it.group(1))
            .collect(Collectors.toSet());
    this.scratch = scratch;
    this.arguments = new ArrayList<>(HeaderDeclarations.arguments(Language.CPP, flags));
    this.probes = new TemplateProbes();
    this.readers = unit -> new InterfaceReader(unit, exposure, probes, usedMembers);
    Path file = Files.writeString(scratch.resolve("interface.cpp"), includes);
    this.first = Readings.run(() -> readFirst(file, exposure, callers));
  }

  private FirstReading readFirst(Path file, Exposure exposure, Callers callers) throws IOException {
    try (TranslationUnit unit = TranslationUnit.parseHeaders(file, arguments)) {
      FirstReading reading =
          QueryCache.during(
              () -> {
                InterfaceReader reader = readers.apply(unit);
                return new FirstReading(
                    reader.read(),
                    unit.firstError().map(TranslationUnit.SyntaxError::text),
                    IncludeErrors.of(unit, exposure.isPublic()),
                    reader.definers());
              });
      if (reading.error.isEmpty() && probes.count() > 0) {
        arguments.addAll(unit.precompileTo(scratch.resolve("interface.pch")));
        if (probes.meetsTemplates && !callers.sources().isEmpty()) {
          readCallers(callers, exposure::isOfLibrary);
          // This reading asks for the instances that they use.
          QueryCache.during(() -> readers.apply(unit).read());
        }
      }
      return reading;
    }
  }

  private void readCallers(Callers callers, Predicate<Path> isOwn) throws IOException {
    Path file =
        Files.writeString(scratch.resolve("callers.cpp"), UsedInstances.joined(callers.sources()));
    try (TranslationUnit unit = TranslationUnit.parseCalls(file, arguments)) {
      DeclarationFiles files = new DeclarationFiles(unit);
      QueryCache.during(
          () -> {
            Predicate<CXCursor> isOfLibrary = it -> files.isIn(it, isOwn);
            probes.used.read(unit, it -> files.isIn(it, callers.files::contains), isOfLibrary, 1);
            probes.used.read(
                unit,
                it -> files.isIn(it, callers.committed::contains),
                isOfLibrary,
                UsedInstances.COMMITTED);
            return true;
          });
    }
    DebugLog.log("the instances in %d tests and examples are read", callers.sources().size());
  }

  public FirstReading first() {
    return first;
  }

  /** All calls of headers that have no error, with those on instances of templates. */
  public CppInterface declared() throws IOException {
    CppInterface declared = first.declared;
    int answered = 0;
    for (int i = 0; i < MAX_PROBINGS && probes.count() > answered; i++) {
      answered = probes.count();
      Path file = Files.writeString(scratch.resolve("probes.cpp"), probes.text());
      declared =
          Readings.run(
              () -> {
                try (TranslationUnit unit = TranslationUnit.parseAllErrors(file, arguments)) {
                  return QueryCache.during(() -> readers.apply(unit).read());
                }
              });
    }
    return declared;
  }
}
