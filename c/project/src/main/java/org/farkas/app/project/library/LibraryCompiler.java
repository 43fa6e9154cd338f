package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.run.StoredLibrary;
import org.farkas.base.Activity;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.MeasuredSource;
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
  record Read(List<ModuleSource> batch, Optional<MeasuredSource> text) {}

  /** A text that has its slots. */
  record Numbered(Read read, Optional<LibraryObject.Marked> marks) {}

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
    SlotRanges slots = new SlotRanges(firstSlot);
    List<Numbered> numbered = number(read.stream().flatMap(List::stream).toList(), slots);
    return context
        .map(
            numbered,
            it -> {
              requireTime();
              return compile(it, slots);
            })
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private void requireTime() {
    if (time.over()) {
      throw LibraryProgram.failure(
          "compiling it takes too much of --total-budget; give it more, with --library on");
    }
  }

  List<Numbered> number(List<Read> texts, SlotRanges slots) {
    return texts.stream().map(it -> new Numbered(it, it.text.map(slots::take))).toList();
  }

  /** Some errors show only when code is generated. Then the parts of a batch get new slots. */
  List<LibraryFile> compile(Numbered text, SlotRanges slots) throws IOException {
    List<ModuleSource> batch = text.read.batch;
    try {
      return List.of(compile(text.read, text.marks));
    } catch (DiagnosticException e) {
      if (batch.size() == 1 || context.whole().cancelled()) {
        leaveOut(batch, e);
        return List.of();
      }
    }
    List<LibraryFile> files = new ArrayList<>();
    for (List<ModuleSource> half : FileBatches.halves(batch)) {
      for (Numbered each : number(read(half), slots)) {
        files.addAll(compile(each, slots));
      }
    }
    return files;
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

  static String names(List<ModuleSource> files) {
    return Suggestions.listing(files.stream().map(it -> it.file().toString()).toList());
  }

  /** A batch that cannot be read as one text is read in parts. */
  List<Read> read(List<ModuleSource> batch) throws IOException {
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
