package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.dialect.Dialect;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.frontend.clang.dialect.KeywordHint;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossFlags;
import org.farkas.frontend.clang.text.ContinuedComments;
import org.farkas.frontend.clang.text.NestingDepth;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.DataModel;
import org.farkas.source.language.Language;
import org.farkas.source.marks.UnmarkedCode;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a program after the checks that come before reading: they are within the size limit,
 * and clang compiles them with the {@linkplain #flagsFor flags and overlay} kept here.
 *
 * <p>The file is long because the encoding, the dialect, old-style C and the build's compiler all
 * change the same flags and overlay, and their order matters.
 */
@NullMarked
final class CheckedSources {
  private static final String MISREAD = "the build's compiler reads other lines";
  private static final Pattern OPEN_MP_VERSION =
      Pattern.compile("\\b_OPENMP[ \\t)]*[-+<>=!;,]|[<>=][ \\t(]*_OPENMP\\b");
  private static final Pattern ASSEMBLY = Pattern.compile("\\b_*asm_*\\b");
  private static final String SCANNED = "scanned.c";

  /** Up to these, libclang's stack suffices. */
  private static final int SAFE_DEPTH = 5_000;

  private static final int SAFE_BYTES = 4 << 20;

  private static final Pattern MACRO_LINE = Pattern.compile("(?md)^#(?:define|undef) .*");

  /** The preprocessor's output for a file that it has read without errors and without overlay. */
  private record Scan(List<String> flags, String text) {}

  private final ClangDriver driver;
  private final Path scratch;
  private final FileOverlay overlay;
  private final Set<Path> seen = new HashSet<>();
  private final List<String> notes = new ArrayList<>();

  /** For each file that needs one, a header in the overlay with {@link OldStyleC#declarations}. */
  private final Map<Path, Path> preludes = new HashMap<>();

  private final Map<Path, Scan> scans = new HashMap<>();
  private final Dialect dialect;
  private final List<String> targetMacros;

  /** The texts of the files that {@link #dialect} changes, from before it did. */
  private final Map<Path, String> unchanged = new HashMap<>();

  /** The user's files that {@link #scanned} has found. */
  private List<Path> firstFound = List.of();

  private ClangFlags flags;
  private boolean oldStyle;

  /** Whether the errors of a plain file are left for libclang to find. */
  private boolean optimistic;

  /** Whether the reader finds out if clang compiles the overlay. A check takes long in C++. */
  boolean trustsOverlay;

  /** Whether the overlay makes clang read other lines, as the build's compiler does. */
  private boolean followsCompiler;

  /** The places at which clang cannot read what the build's compiler does. */
  private final List<SourceSpan> misread = new ArrayList<>();

  private CheckedSources(ClangDriver driver, ClangFlags flags, Path scratch) {
    this.driver = driver;
    this.flags = flags;
    this.scratch = scratch;
    this.overlay = new FileOverlay(scratch);
    this.dialect = new Dialect(flags.target());
    this.targetMacros =
        flags.target().map(target -> CrossFlags.macros(target, driver)).orElse(List.of());
  }

  /**
   * Checks the files.
   *
   * @param optimistic whether clang checks only files that are unsafe to parse in this process; if
   *     reading then fails, the caller must start again without it
   * @throws DiagnosticException for the user's errors
   */
  static CheckedSources of(
      List<Path> files, ClangDriver driver, ClangFlags flags, Path scratch, boolean optimistic)
      throws IOException {
    CheckedSources sources = new CheckedSources(driver, flags, scratch);
    sources.optimistic = optimistic;
    for (Path file : files) {
      sources.check(file);
    }
    if (files.size() > 1 && sources.followsCompiler && sources.dialect.rewrites()) {
      sources.check(files.getFirst()); // adapting a later file may have replaced its overlay
    }
    HostCopies copies = sources.copies();
    for (Path file : files) {
      if (copies.nameOf(file.toAbsolutePath().normalize()).isPresent()) {
        sources.notes.add(
            "suites compile an adapted copy of %s; generate them again when it changes"
                .formatted(file));
      }
    }
    return sources;
  }

  /** Only finds the headers of a file; it is not yet known to compile. */
  static CheckedSources scanned(Path file, ClangDriver driver, ClangFlags flags, Path scratch)
      throws IOException {
    CheckedSources sources = new CheckedSources(driver, flags, scratch);
    sources.firstFound = sources.scan(file);
    return sources;
  }

  /**
   * Checks a {@link #scanned} file for a caller that reads it without compiling it to bitcode.
   *
   * @param leavesErrors see {@code optimistic} in {@link #of}; libclang finds no errors in
   *     assembly, so a file that has any is checked all the same
   */
  void checkScanned(Path file, boolean leavesErrors) throws IOException {
    Scan scan = scans.get(file);
    optimistic = leavesErrors && scan != null && !ASSEMBLY.matcher(scan.text()).find();
    check(file, firstFound);
  }

  /** The files that are no system headers. */
  Set<Path> userFiles() {
    return seen;
  }

  /** The user's flags, with those for the target, its dialect and old-style C. */
  ClangFlags flags() {
    return flags.with(dialect.layoutFlags()).around(targetMacros, dialect.flags());
  }

  /** The model of the files as this machine compiles them. */
  DataModel dataModel(int pointerBytes) {
    return flags.dataModel(pointerBytes, dialect.proofObstacle());
  }

  /** The code that the build compiles otherwise. A place belongs to the function before it. */
  List<UnmarkedCode> misread(List<FunctionInfo> functions) {
    Map<List<String>, UnmarkedCode> byOwner = new LinkedHashMap<>();
    for (SourceSpan place : misread) {
      String owner =
          functions.stream()
              .filter(each -> each.defined() && each.where().line() <= place.line())
              .filter(each -> isSame(each.where().file(), place.file()))
              .max(Comparator.comparingInt(each -> each.where().line()))
              .map(FunctionInfo::name)
              .orElse("");
      byOwner.putIfAbsent(
          List.of(place.file(), owner),
          new UnmarkedCode(place, owner, "code that the build's compiler reads differently", true));
    }
    return List.copyOf(byOwner.values());
  }

  private static boolean isSame(String name, String absolute) {
    return Path.of(name).toAbsolutePath().normalize().toString().equals(absolute);
  }

  /** What a suite compiles in place of the user's files. */
  HostCopies copies() throws IOException {
    if (!dialect.rewrites() && dialect.headerFolder().isEmpty()) {
      return HostCopies.NONE;
    }
    Map<Path, String> texts = new HashMap<>();
    Map<Path, String> changed = new HashMap<>();
    for (Path file : seen) {
      if (Files.isRegularFile(file)) {
        // Not from the overlay: the suite's flags still name the encoding of the originals.
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        texts.put(file, text);
        if (unchanged.containsKey(file)) {
          changed.put(file, dialect.rewritten(file, text));
        }
      }
    }
    texts.putAll(changed);
    return HostCopies.of(texts, changed.keySet(), dialect.headerFolder());
  }

  FileOverlay overlay() {
    return overlay;
  }

  /** All flags with which clang reads one of the original files. */
  List<String> flagsFor(Path file) throws IOException {
    List<String> all = new ArrayList<>(flags().original());
    all.addAll(overlay.flags());
    Path prelude = preludes.get(file);
    if (prelude != null) {
      all.addAll(List.of("-include", prelude.toString()));
    }
    return all;
  }

  /**
   * The text that {@link ClangDriver#preprocess} would give now with system headers kept, if the
   * check has produced it already. It is handed out once.
   */
  Optional<String> takePreprocessed(Path file) throws IOException {
    List<String> current = flagsFor(file);
    return Optional.ofNullable(scans.remove(file))
        .filter(scan -> scan.flags().equals(current))
        .map(Scan::text);
  }

  /** What the user should know about how the files were read. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /** Why clang cannot compile the files without the overlay, as a suite would need. */
  Optional<String> clangRefusal() {
    if (followsCompiler && flags.toolchain().isGcc()) {
      return Optional.of("some of its lines are only for gcc");
    }
    return preludes.isEmpty()
        ? flags.inputCharset().map(name -> "it is encoded in " + name)
        : Optional.of("it calls a void function before declaring it");
  }

  private void check(Path file) throws IOException {
    check(file, scan(file));
  }

  /** Checks a file after its first scan, which has found some of the user's files. */
  private void check(Path file, List<Path> scanned) throws IOException {
    List<String> warnings = new ArrayList<>();
    List<Path> found = new ArrayList<>(scanned);
    Optional<Diagnostic> errors = earlyErrors(file);
    while (adapt(errors)) {
      found.addAll(scan(file));
      errors = earlyErrors(file);
    }
    for (Path each : found) {
      for (int line : ContinuedComments.swallowedLines(overlay.text(each))) {
        warnings.add(
            ("%s:%d: warning: this line is part of the // comment above it, which ends in a"
                    + " backslash. If the file is in Shift-JIS or a similar encoding, name it:"
                    + " -- -finput-charset=CP932")
                .formatted(each, line));
      }
    }

    boolean followed = errors.isPresent() && followCompiler(file, false);
    errors = followed ? Optional.empty() : errors;
    if (errors.isPresent() && driver.language().equals("c") && OldStyleC.mayExplain(errors.get())) {
      errors = errorsAsOldStyle(file, errors.get());
    }
    if (errors.isPresent()) {
      Diagnostic error = errors.get();
      String text = overlay.text(Path.of(error.where().file()));
      throw new DiagnosticException(withWarnings(KeywordHint.added(error, text), warnings));
    }
    notes.addAll(warnings);
    if (!followed) {
      followCompiler(file, true);
    }
    if (dialect.hasOwnLibrary()) {
      learnConstants(file);
    }
  }

  /**
   * Makes clang read the lines of a scanned file that the build's compiler reads. Returns whether
   * it now reads other lines, and compiles them.
   */
  boolean followCompiler(Path file, boolean compiles) throws IOException {
    String scanned = Files.readString(scratch.resolve(SCANNED), StandardCharsets.ISO_8859_1);
    CompilerReading reading = new CompilerReading(driver, this, file);
    CompilerReading.Result result = reading.align(scanned, compiles);
    BuildToolchain toolchain = flags.toolchain();
    if (result instanceof CompilerReading.Adapted) {
      followsCompiler = true;
      scans.remove(file);
      scan(file);
      // The values that C++ tests expect come from a build of the original files with clang.
      if (toolchain.language() == Language.CPP) {
        flags = flags.with(toolchain.with(overlay.flags()), flags.proofObstacle());
      }
    }
    if ((toolchain.compiler().isEmpty() || toolchain.standIn())
        && !(result instanceof CompilerReading.Same)) {
      withholdProofs("the code depends on its compiler, which is not installed");
    } else if (result instanceof CompilerReading.Different(List<SourceSpan> places)) {
      misread.addAll(places);
    } else if (result instanceof CompilerReading.Unknown) {
      withholdProofs("the build's compiler cannot preprocess the code");
    }
    if (compiles || result instanceof CompilerReading.Adapted) {
      misread.addAll(reading.changedByOptimisation());
      misread.addAll(reading.onlyInOldStandard());
    }
    if (!misread.isEmpty()) {
      withholdProofs(MISREAD);
    }
    if (flags.replaced().openMp()) {
      for (Path each : seen) {
        if (OPEN_MP_VERSION.matcher(overlay.text(each)).find()) {
          withholdProofs("the code depends on the version of OpenMP");
        }
      }
    }
    return result instanceof CompilerReading.Adapted;
  }

  private Optional<Diagnostic> earlyErrors(Path file) throws IOException {
    return optimistic && isPlain(file) ? Optional.empty() : errors(file);
  }

  /** A crash of libclang would end the JVM, so a child process reads any other file first. */
  private boolean isPlain(Path file) {
    Scan scan = scans.get(file);
    return scan != null
        && !dialect.rewrites()
        && scan.text().length() <= SAFE_BYTES
        && !scan.text().contains(" __debug ")
        && NestingDepth.of(scan.text()) <= SAFE_DEPTH;
  }

  boolean isOptimistic() {
    return optimistic;
  }

  /** Says that some code of the program is not what the build compiles. */
  void withholdProofs(String reason) {
    flags = flags.with(flags.toolchain(), Optional.of(flags.proofObstacle().orElse(reason)));
  }

  private void learnConstants(Path file) throws IOException {
    Path output = scratch.resolve(SCANNED);
    driver.preprocess(file, flagsFor(file), false, output);
    List<String> texts = new ArrayList<>();
    for (Path each : seen) {
      texts.add(unchanged.getOrDefault(each, overlay.text(each)));
    }
    dialect.learnConstants(texts, Files.readString(output, StandardCharsets.ISO_8859_1));
  }

  /** Adapts flags and files to the dialect of the last scan. Returns whether anything changed. */
  private boolean adapt(Optional<Diagnostic> errors) throws IOException {
    if (errors.isEmpty() && !dialect.rewrites()) {
      return false;
    }
    ClangFlags before = flags();
    String scanned = Files.readString(scratch.resolve(SCANNED), StandardCharsets.ISO_8859_1);
    dialect.learn(
        MACRO_LINE.matcher(scanned).replaceAll(""),
        seen,
        errors.map(error -> error.where() + ": " + error.message()).orElse(""));
    boolean changed = !before.equals(flags());
    for (Path file : seen) {
      String current = overlay.text(file);
      String original = unchanged.getOrDefault(file, current);

      String rewritten = dialect.rewritten(file, original);
      if (!rewritten.equals(current)) {
        unchanged.put(file, original);
        overlay.put(file, rewritten);
        changed = true;
      }
    }
    return changed;
  }

  /** Checks the size and converts the encoding. Returns the user's files that were not yet seen. */
  private List<Path> scan(Path file) throws IOException {
    SourceSizeLimit.checkBytes(file, file);
    Path output = scratch.resolve(SCANNED);
    List<Path> found = new ArrayList<>();
    add(List.of(file), found);
    boolean converted;
    do { // a converted header may include more
      List<String> used = flagsFor(file);
      boolean complete = driver.preprocessIgnoringErrors(file, used, output);
      SourceSizeLimit.checkBytes(file, output);
      String text = Files.readString(output, StandardCharsets.ISO_8859_1);
      SourceSizeLimit.checkLines(file, text);
      flags
          .replaced()
          .proofObstacle(text, flags.toolchain().language())
          .filter(_ -> flags.proofObstacle().isEmpty())
          .ifPresent(
              reason -> {
                notes.add("some code gets no proofs, because " + reason);
                withholdProofs(reason);
              });
      // An overlay can change while the flags that name it stay the same.
      if (complete && overlay.flags().isEmpty()) {
        scans.put(file, new Scan(used, text));
      }
      converted = add(UserFiles.named(text), found);
      // CMSIS calls itself a system header, which would hide the assembly that it includes.
      converted |= flags.target().isPresent() && SystemHeaderPragmas.remove(text, overlay);
    } while (converted);
    return found;
  }

  /** Adds the files that were not yet seen, and returns whether any had to be converted. */
  private boolean add(Collection<Path> files, List<Path> found) throws IOException {
    boolean converted = false;
    for (Path file : files) {
      if (seen.add(file.toAbsolutePath().normalize())) {
        found.add(file);
        converted |= convert(file);
      }
    }
    return converted;
  }

  private boolean convert(Path file) throws IOException {
    if (flags.inputCharset().isEmpty()) {
      return false;
    }
    String text = overlay.text(file);
    String utf8 = InputCharset.toUtf8(file, text, flags.inputCharset().get());
    if (!utf8.equals(text)) {
      overlay.put(file, utf8);
    }
    return !utf8.equals(text);
  }

  /** The errors that remain when the file is read as old-style C. */
  private Optional<Diagnostic> errorsAsOldStyle(Path file, Diagnostic strict) throws IOException {
    if (!oldStyle) {
      oldStyle = true;
      flags = flags.with(OldStyleC.FLAGS);
      notes.add(OldStyleC.note(file, strict));
    }
    Optional<Diagnostic> lenient = errors(file);
    Optional<Diagnostic> errors = lenient;
    Set<String> declarations = new LinkedHashSet<>();
    // The name is the same in every run, because the instrumented text holds it.
    Path prelude = Path.of("/farkas/declarations" + preludes.size() + ".h");
    while (errors.isPresent() && declarations.addAll(OldStyleC.declarations(errors.get()))) {
      preludes.put(file, prelude);
      overlay.put(prelude, String.join("\n", declarations) + "\n");
      errors = errors(file);
    }
    return errors.isEmpty() ? errors : lenient;
  }

  Optional<Diagnostic> errors(Path file) throws IOException {
    try {
      driver.check(file, flagsFor(file));
      return Optional.empty();
    } catch (DiagnosticException e) {
      return Optional.of(e.diagnostic());
    }
  }

  /** A swallowed line may be the cause of an error. */
  private static Diagnostic withWarnings(Diagnostic error, List<String> warnings) {
    String advice = (error.advice() + "\n  " + String.join("\n  ", warnings)).strip();
    return new Diagnostic(error.category(), error.code(), error.where(), error.message(), advice);
  }
}
