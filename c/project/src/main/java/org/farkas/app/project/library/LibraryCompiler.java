package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.instrument.HitMarks;
import org.farkas.job.Suggestions;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Reads and compiles the files of libraries, each once. In a project, a file that does not compile
 * costs only itself, and its functions count as missing.
 */
@NullMarked
final class LibraryCompiler {
  /** Readings are shared while this many times the elapsed time is left for compiling. */
  private static final int SHARING_DIVISOR = 2;

  private final LibraryContext context;
  private final FileBatches batches;
  private final Budget time;

  /** The text is empty for a single file in which nothing is measured. */
  private record Read(List<ModuleSource> batch, Optional<MeasuredSource> text) {}

  LibraryCompiler(LibraryContext context, Optional<Budget> limit) {
    this.context = context;
    this.batches = new FileBatches(context);
    this.time = limit.orElse(context.whole());
  }

  /** Compiles all files, or fails at the limit. Their slots start at some number. */
  List<LibraryFile> all(List<ModuleSource> sources, int firstSlot) {
    List<List<Read>> read =
        context.map(
            batches.of(sources),
            it -> {
              requireTime();
              return read(it);
            });
    return compile(
        read,
        firstSlot,
        _ -> {
          requireTime();
          return true;
        });
  }

  /**
   * Compiles the files whose reading starts before the limit, and names the others. This suits C++,
   * where no test may reach a missing function, so the tests hold when the other files join.
   */
  List<LibraryFile> asManyAsFit(List<ModuleSource> sources, int firstSlot) {
    Map<Boolean, List<ModuleSource>> byBundled =
        sources.stream().collect(Collectors.partitioningBy(this::isBundled));
    List<List<ModuleSource>> all =
        new ArrayList<>(batches.of(byBundled.getOrDefault(false, List.of())));
    all.addAll(batches.of(byBundled.getOrDefault(true, List.of())));
    Set<ModuleSource> late = ConcurrentHashMap.newKeySet();
    List<List<Read>> read =
        context.map(
            all,
            it -> {
              if (time.over() && all.indexOf(it) >= context.options().cores()) {
                late.addAll(it);
                return List.of();
              }
              return read(it);
            });
    // A file without marks has cost little so far.
    List<LibraryFile> files =
        compile(
            read,
            firstSlot,
            it -> !(time.over() && isBundled(it.batch.getFirst()) && late.addAll(it.batch)));
    if (!late.isEmpty()) {
      context
          .user()
          .note(
              "warning: there is no time to compile %s for the library tests; the next run adds them"
                  .formatted(names(sources.stream().filter(late::contains).toList())));
    }
    return files;
  }

  private boolean isBundled(ModuleSource source) {
    return context.sources().isBundled().test(context.root().resolve(source.file()));
  }

  private void requireTime() {
    if (time.over()) {
      throw LibraryProgram.failure(
          "compiling it takes too much of --total-budget; give it more, with --library on");
    }
  }

  private List<LibraryFile> compile(
      List<List<Read>> parts, int firstSlot, Predicate<Read> isInTime) {
    List<Read> read = parts.stream().flatMap(List::stream).toList();
    List<Optional<LibraryObject.Marked>> marks = new ArrayList<>();
    int next = firstSlot;
    for (Read each : read) {
      int first = next;
      marks.add(
          each.text.map(
              it -> new LibraryObject.Marked(it.model(), new HitMarks(it.model()), first)));
      next = marks.getLast().map(LibraryObject.Marked::endSlot).orElse(first);
    }
    return context
        .map(
            IntStream.range(0, read.size()).boxed().toList(),
            i -> {
              if (!isInTime.test(read.get(i))) {
                return List.<LibraryFile>of();
              }
              try {
                return List.of(compile(read.get(i), marks.get(i)));
              } catch (DiagnosticException e) {
                leaveOut(read.get(i).batch, e);
                return List.<LibraryFile>of();
              }
            })
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private LibraryFile compile(Read read, Optional<LibraryObject.Marked> marks) throws IOException {
    ModuleSource first = read.batch.getFirst();
    FrontEndPass.LIBRARY.countFor(context.root().resolve(first.file()));
    if (read.text.isEmpty()) {
      return LibraryFile.unmarked(first, context);
    }
    MeasuredSource text = read.text.get();
    return new LibraryFile(
        read.batch,
        LibraryFile.flags(first, context),
        LibraryFile.headersIn(text.text()),
        Optional.of(text),
        LibraryObject.of(text, marks.orElseThrow(), context.newFolder()));
  }

  /** Tells the user of the loss. A file of a committed suite must not be lost, so that fails. */
  private void leaveOut(List<ModuleSource> files, DiagnosticException cause) {
    Set<String> paths = files.stream().map(it -> it.file().toString()).collect(Collectors.toSet());
    if (context.whole().cancelled()
        || context.whole().over()
        || !context.sources().isTree()
        || StoredLibrary.in(context.layout().resolve("")).stream()
            .flatMap(it -> it.header().sources().stream())
            .anyMatch(paths::contains)) {
      throw cause;
    }
    String reason = context.layout().portable(cause.diagnostic().message());
    context
        .user()
        .note(
            "warning: library tests leave out %s: %s"
                .formatted(names(files), reason.lines().findFirst().orElse("")));
  }

  private static String names(List<ModuleSource> files) {
    return Suggestions.listing(files.stream().map(it -> it.file().toString()).toList());
  }

  /** A batch that cannot be read as one text is read in parts. */
  private List<Read> read(List<ModuleSource> batch) throws IOException {
    List<List<ModuleSource>> parts;
    try {
      Optional<MeasuredSource> text = text(batch);
      if (batch.size() == 1 || text.filter(it -> !FileBatches.mixesFunctions(it)).isPresent()) {
        return List.of(new Read(batch, text));
      }
      parts = FileBatches.halves(batch);
    } catch (DiagnosticException e) {
      if (batch.size() == 1 || context.whole().cancelled()) {
        leaveOut(batch, withOwnError(batch, e));
        return List.of();
      }
      parts = batches.split(batch);
    }
    List<Read> all = new ArrayList<>();
    for (List<ModuleSource> each : parts) {
      all.addAll(read(each));
    }
    return all;
  }

  /** C++ is read without a check, so the reader knows only the errors of its own text. */
  private DiagnosticException withOwnError(List<ModuleSource> batch, DiagnosticException failure)
      throws IOException {
    if (Language.of(batch.getFirst().file()) == Language.C || context.whole().cancelled()) {
      return failure;
    }
    return batches.firstError(batch).map(it -> LibraryProgram.failure(it.text())).orElse(failure);
  }

  private Optional<MeasuredSource> text(List<ModuleSource> batch) throws IOException {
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
    List<String> flags = LibraryFile.checkedFlags(first, context);
    try (var _ = Activity.READING.start()) {
      return MeasuredSource.read(
          new MeasuredSource.Request(
              batches.file(batch),
              language,
              language == Language.C ? new GeneratedFrom(context.root()).flags(flags) : flags,
              options.criterion().onRequest(),
              context.sources().measured(),
              searches && language == Language.C,
              searches && options.work().strengthen()
                  ? MeasuredSource.Mutated.OWN_FUNCTIONS
                  : MeasuredSource.Mutated.NOTHING),
          sharing,
          scratch);
    }
  }
}
