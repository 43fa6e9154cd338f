package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.frontend.clang.text.LineMarkers;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.replay.run.SymbolTable;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * A compiled file of a library, or a {@linkplain FileBatches batch} of files.
 *
 * @param flags for clang, with absolute paths
 * @param headers those of the project that it includes, with absolute paths
 */
@NullMarked
record LibraryFile(
    List<ModuleSource> sources,
    ClangFlags flags,
    Set<Path> headers,
    Optional<MeasuredSource> measured,
    LibraryObject compiled) {

  /**
   * Reading and compiling a C++ library takes about seven times as long as the check of one batch.
   */
  private static final int CHECKS_IN_COMPILE_TIME = 7;

  private static final long LEAST_CHECK_MILLIS = 5_000;

  /** Readings are shared while this many times the elapsed time is left for compiling. */
  private static final int SHARING_DIVISOR = 2;

  /**
   * Compiles each file once. Their slots start at some number.
   *
   * @param limit after it, the library is given up
   */
  static List<LibraryFile> of(
      List<ModuleSource> sources, int firstSlot, LibraryContext context, Optional<Budget> limit) {
    Budget time = limit.orElse(context.whole());
    long checkMillis =
        Math.max(LEAST_CHECK_MILLIS, time.remainingMillis() / CHECKS_IN_COMPILE_TIME);
    List<Read> read =
        context
            .map(
                new FileBatches(context).of(sources, () -> limit.map(it -> it.slice(checkMillis))),
                it -> {
                  requireTime(time);
                  return alone(it, context, time, batch -> read(batch, context, time))
                      .orElse(List.of());
                })
            .stream()
            .flatMap(List::stream)
            .toList();
    List<Optional<LibraryObject.Marked>> marks = new ArrayList<>();
    for (Read each : read) {
      int first =
          firstSlot
              + marks.stream().flatMap(Optional::stream).mapToInt(it -> it.marks().slots()).sum();
      marks.add(
          each.text.map(
              it -> new LibraryObject.Marked(it.model(), new HitMarks(it.model()), first)));
    }
    List<LibraryFile> files =
        context
            .map(
                IntStream.range(0, read.size()).boxed().toList(),
                i -> {
                  requireTime(time);
                  return alone(
                      read.get(i).batch,
                      context,
                      time,
                      _ -> compile(read.get(i), marks.get(i), context));
                })
            .stream()
            .flatMap(Optional::stream)
            .toList();
    if (files.stream().anyMatch(it -> it.language() == Language.CPP)) {
      requireTime(time); // most of its builds are still to come
    }
    return files;
  }

  /** The end of the slots of some files. A file that does not compile leaves a gap in them. */
  static int endSlot(List<LibraryFile> files) {
    return files.stream()
        .flatMap(it -> it.compiled.marked().stream())
        .mapToInt(LibraryObject.Marked::endSlot)
        .max()
        .orElse(0);
  }

  /** A C file that does not compile costs only itself. Its functions count as missing. */
  private static <T> Optional<T> alone(
      List<ModuleSource> batch,
      LibraryContext context,
      Budget time,
      LibraryContext.Task<List<ModuleSource>, T> step)
      throws IOException {
    try {
      return Optional.of(step.run(batch));
    } catch (DiagnosticException e) {
      Path file = batch.getFirst().file();
      if (Language.of(file) != Language.C
          || context.whole().cancelled()
          || !context.sources().isTree()
          || time.over()
          || StoredLibrary.in(context.layout().resolve("")).stream()
              .anyMatch(it -> it.header().sources().contains(file.toString()))) {
        throw e;
      }
      context
          .user()
          .note(
              "warning: library tests leave out %s: %s"
                  .formatted(
                      file,
                      context
                          .layout()
                          .portable(e.diagnostic().message())
                          .lines()
                          .findFirst()
                          .orElse("")));
      return Optional.empty();
    }
  }

  private static LibraryFile compile(
      Read read, Optional<LibraryObject.Marked> marks, LibraryContext context) throws IOException {
    ModuleSource first = read.batch.getFirst();
    FrontEndPass.LIBRARY.countFor(context.root().resolve(first.file()));
    if (read.text.isEmpty()) {
      return unmarked(first, context);
    }
    MeasuredSource text = read.text.get();
    return new LibraryFile(
        read.batch,
        flags(first, context),
        headersIn(text.text()),
        Optional.of(text),
        LibraryObject.of(text, marks.orElseThrow(), context.newFolder()));
  }

  /** The text is empty for a single file in which nothing is measured. */
  private record Read(List<ModuleSource> batch, Optional<MeasuredSource> text) {}

  private static List<Read> read(List<ModuleSource> batch, LibraryContext context, Budget time)
      throws IOException {
    requireTime(time);
    ModuleSource first = batch.getFirst();
    GenerateOptions options = context.of(first).general();
    Language language = Language.of(first.file());
    boolean searches = context.options().writesSuites();
    Path file = context.root().resolve(first.file());
    // The reading for the searches of functions takes longer, and must not cost the library.
    Optional<MeasuredSource.Sharing> sharing =
        context.options().deterministic()
                || time.elapsedMillis() < time.remainingMillis() / SHARING_DIVISOR
            ? context.sources().readings().sharing(file)
            : Optional.empty();
    Path scratch = context.newFolder();
    FrontEndPass.assign(scratch, file);
    Optional<MeasuredSource> text;
    try (var _ = Activity.READING.start()) {
      text =
          MeasuredSource.read(
              new MeasuredSource.Request(
                  new FileBatches(context).file(batch),
                  language,
                  language == Language.C
                      ? new GeneratedFrom(context.root()).flags(checkedFlags(first, context))
                      : checkedFlags(first, context),
                  options.criterion().onRequest(),
                  context.sources().measured(),
                  searches && language == Language.C,
                  searches && options.work().strengthen()
                      ? MeasuredSource.Mutated.OWN_FUNCTIONS
                      : MeasuredSource.Mutated.NOTHING),
              sharing,
              scratch);
    }
    if (batch.size() == 1 || text.filter(it -> !FileBatches.mixesFunctions(it)).isPresent()) {
      return List.of(new Read(batch, text));
    }
    List<Read> halves = new ArrayList<>(read(batch.subList(0, batch.size() / 2), context, time));
    halves.addAll(read(batch.subList(batch.size() / 2, batch.size()), context, time));
    return halves;
  }

  /** The first of its files. All have the same flags. */
  ModuleSource source() {
    return sources.getFirst();
  }

  private static void requireTime(Budget time) {
    if (time.over()) {
      throw tooSlow();
    }
  }

  static DiagnosticException tooSlow() {
    return LibraryProgram.failure(
        "compiling it takes too much of --total-budget; give it more, with --library on");
  }

  static LibraryFile unmarked(ModuleSource source, LibraryContext context) throws IOException {
    ClangFlags flags = flags(source, context);
    return new LibraryFile(
        List.of(source),
        flags,
        Set.of(),
        Optional.empty(),
        LibraryObject.of(
            context.root().resolve(source.file()), flags.original(), context.newFolder()));
  }

  private static List<String> absoluteFlags(ModuleSource source, LibraryContext context) {
    return Stream.concat(
            FlagPaths.beneath(source.flags(), context.root()).stream(),
            Stream.of("-fwrapv").filter(_ -> context.of(source).general().source().wrap()))
        .toList();
  }

  /** The standard library of C++ checks its preconditions, such as that of an index. */
  static List<String> checkedFlags(ModuleSource source, LibraryContext context) {
    return Stream.concat(
            absoluteFlags(source, context).stream(),
            Stream.of("-D_GLIBCXX_ASSERTIONS")
                .filter(_ -> Language.of(source.file()) == Language.CPP))
        .toList();
  }

  Language language() {
    return Language.of(source().file());
  }

  static ClangFlags flags(ModuleSource source, LibraryContext context) {
    return ClangFlags.withToolchain(Language.of(source.file()), absoluteFlags(source, context));
  }

  private static Set<Path> headersIn(String preprocessed) {
    return LineMarkers.PATTERN
        .matcher(preprocessed)
        .results()
        .filter(it -> !LineMarkers.isSystem(it))
        .map(LineMarkers::fileName)
        .filter(it -> it.matches(".*\\.(h(h|pp|xx)?|[it]pp)"))
        .distinct()
        .map(it -> ProjectFiles.real(Path.of(it)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The same object for a suite that does not measure it. */
  LibraryFile withoutMarks() {
    return new LibraryFile(
        sources,
        flags,
        headers,
        Optional.empty(),
        new LibraryObject(
            compiled.object(), Optional.empty(), compiled.symbols(), compiled.millis()));
  }

  HeaderDeclarations declarations(LibraryContext context) throws IOException {
    return HeaderDeclarations.read(context.root().resolve(source().file()), flags.original());
  }

  SymbolTable.Linkage symbols() {
    return compiled.symbols();
  }

  boolean hasMain() {
    return symbols().strong().stream().anyMatch(it -> it.matches("(_Z17)?farkas_other_main.*"));
  }
}
