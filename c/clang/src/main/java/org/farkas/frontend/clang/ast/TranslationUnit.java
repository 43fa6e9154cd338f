package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.*;
import static org.bytedeco.llvm.global.clang.CXChildVisit_Continue;
import static org.bytedeco.llvm.global.clang.CXCursor_MacroExpansion;
import static org.bytedeco.llvm.global.clang.CXDiagnostic_Error;
import static org.bytedeco.llvm.global.clang.CXTranslationUnit_DetailedPreprocessingRecord;
import static org.bytedeco.llvm.global.clang.CXTranslationUnit_ForSerialization;
import static org.bytedeco.llvm.global.clang.CXTranslationUnit_Incomplete;
import static org.bytedeco.llvm.global.clang.CXTranslationUnit_KeepGoing;
import static org.bytedeco.llvm.global.clang.CXTranslationUnit_None;
import static org.bytedeco.llvm.global.clang.CXVisit_Continue;
import static org.bytedeco.llvm.global.clang.clang_Location_isFromMainFile;
import static org.bytedeco.llvm.global.clang.clang_Location_isInSystemHeader;
import static org.bytedeco.llvm.global.clang.clang_TargetInfo_dispose;
import static org.bytedeco.llvm.global.clang.clang_TargetInfo_getPointerWidth;
import static org.bytedeco.llvm.global.clang.clang_TargetInfo_getTriple;
import static org.bytedeco.llvm.global.clang.clang_Type_visitFields;
import static org.bytedeco.llvm.global.clang.clang_defaultDiagnosticDisplayOptions;
import static org.bytedeco.llvm.global.clang.clang_disposeDiagnostic;
import static org.bytedeco.llvm.global.clang.clang_disposeTranslationUnit;
import static org.bytedeco.llvm.global.clang.clang_formatDiagnostic;
import static org.bytedeco.llvm.global.clang.clang_getCursorLocation;
import static org.bytedeco.llvm.global.clang.clang_getDiagnostic;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticLocation;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticSeverity;
import static org.bytedeco.llvm.global.clang.clang_getFileName;
import static org.bytedeco.llvm.global.clang.clang_getLocationForOffset;
import static org.bytedeco.llvm.global.clang.clang_getNumDiagnostics;
import static org.bytedeco.llvm.global.clang.clang_getSpellingLocation;
import static org.bytedeco.llvm.global.clang.clang_getTranslationUnitCursor;
import static org.bytedeco.llvm.global.clang.clang_getTranslationUnitTargetInfo;
import static org.bytedeco.llvm.global.clang.clang_isPreprocessing;
import static org.bytedeco.llvm.global.clang.clang_parseTranslationUnit2;
import static org.bytedeco.llvm.global.clang.clang_saveTranslationUnit;
import static org.bytedeco.llvm.global.clang.clang_visitCXXBaseClasses;
import static org.bytedeco.llvm.global.clang.clang_visitChildren;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.clang.CXClientData;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXCursorVisitor;
import org.bytedeco.llvm.clang.CXDiagnostic;
import org.bytedeco.llvm.clang.CXFieldVisitor;
import org.bytedeco.llvm.clang.CXFile;
import org.bytedeco.llvm.clang.CXIndex;
import org.bytedeco.llvm.clang.CXSourceLocation;
import org.bytedeco.llvm.clang.CXTargetInfo;
import org.bytedeco.llvm.clang.CXTranslationUnit;
import org.bytedeco.llvm.clang.CXType;
import org.bytedeco.llvm.clang.CXUnsavedFile;
import org.bytedeco.llvm.global.clang;
import org.farkas.base.Activity;
import org.farkas.base.Background;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;

/**
 * A parsed C file. To be used by one thread, inside a {@code PointerScope} that frees the cursors;
 * {@link #close} frees the rest.
 */
public final class TranslationUnit implements AutoCloseable {

  private static final String PRECOMPILED = "-include-pch";

  private final CXTranslationUnit handle;
  private final ChildCollector childCollector = new ChildCollector();
  private final FieldCollector fieldCollector = new FieldCollector();
  private final Map<Long, String> fileNames = new HashMap<>();
  private final List<CXCursor> instantiations = new ArrayList<>();
  private List<AstNode> topLevel;
  private List<MacroUse> macroUses;

  private TranslationUnit(CXTranslationUnit handle) {
    this.handle = handle;
  }

  /**
   * Parses a file, and records its macros.
   *
   * @throws DiagnosticException if libclang does not start
   */
  public static TranslationUnit parse(Path file, List<String> flags) {
    return new TranslationUnit(parse(file, flags, CXTranslationUnit_DetailedPreprocessingRecord));
  }

  /** Parses a file without its macros, and goes on behind a missing header. */
  public static TranslationUnit parseAllErrors(Path file, List<String> flags) {
    return new TranslationUnit(parse(file, flags, CXTranslationUnit_KeepGoing));
  }

  /** The same, but function templates get no bodies, and no faulty name is corrected. */
  public static TranslationUnit parseCalls(Path file, List<String> flags) {
    return new TranslationUnit(
        parse(
            file,
            Stream.concat(flags.stream(), Stream.of("-fno-spell-checking", "-ferror-limit=0"))
                .toList(),
            CXTranslationUnit_KeepGoing | CXTranslationUnit_Incomplete));
  }

  /** Parses C++ headers that later files will {@linkplain #precompileTo include}. */
  public static TranslationUnit parseHeaders(Path file, List<String> flags) {
    return new TranslationUnit(
        parse(
            file,
            Stream.concat(flags.stream(), Stream.of("-fpch-instantiate-templates")).toList(),
            CXTranslationUnit_KeepGoing
                | CXTranslationUnit_Incomplete
                | CXTranslationUnit_ForSerialization));
  }

  /** Stores parsed headers, and returns the flags with which another file starts with them. */
  public List<String> precompileTo(Path file) throws IOException {
    BytePointer name = new BytePointer(file.toString());
    if (Readings.parsing(() -> clang_saveTranslationUnit(handle, name, 0)) != 0) {
      throw new IOException("cannot write " + file);
    }
    return List.of(PRECOMPILED, file.toString());
  }

  /**
   * Starts to parse a file while the caller parses another one. Macros are not recorded.
   *
   * @param asWritten whether function templates stay uninstantiated, which halves the time
   */
  public static Pending parseAhead(Path file, List<String> flags, boolean asWritten) {

    int options = asWritten ? CXTranslationUnit_Incomplete : CXTranslationUnit_None;
    return new Pending(
        Background.start("parser", LargeStack.STACK_BYTES, () -> parse(file, flags, options)));
  }

  /** A file that another thread parses. Closing it frees the unit. */
  public static final class Pending implements AutoCloseable {
    private final Background<CXTranslationUnit> handle;
    private TranslationUnit unit;

    private Pending(Background<CXTranslationUnit> handle) {
      this.handle = handle;
    }

    /** Waits for the unit. */
    public TranslationUnit unit() {
      if (unit == null) {
        unit = new TranslationUnit(Readings.parsing(handle::result));
      }
      return unit;
    }

    @Override
    public void close() {
      try {
        unit().close();
      } catch (DiagnosticException _) {
        // A file that was not parsed has nothing to free, and unit() reports it.
      }
    }
  }

  private static CXTranslationUnit parse(Path file, List<String> flags, int options) {
    boolean showsInstances = flags.contains("c++") && !flags.contains(PRECOMPILED);
    return Readings.parsing(
        () -> ParserIndex.lend(showsInstances, it -> parse(it, file, flags, options)));
  }

  private static CXTranslationUnit parse(
      CXIndex index, Path file, List<String> flags, int options) {
    PointerPointer<BytePointer> arguments = new PointerPointer<>(flags.size());
    for (int i = 0; i < flags.size(); i++) {
      arguments.put(i, new BytePointer(flags.get(i)));
    }
    CXTranslationUnit handle = new CXTranslationUnit();
    try (var _ = Activity.COMPILERS.start()) {
      int status =
          clang_parseTranslationUnit2(
              index,
              new BytePointer(file.toString()),
              arguments,
              flags.size(),
              (CXUnsavedFile) null,
              0,
              options,
              handle);
      if (status != 0) {
        throw DiagnosticException.internal("parse-failed", "libclang failed to parse " + file);
      }
      return handle;
    }
  }

  CXTranslationUnit handle() {
    return handle;
  }

  /** The names of the warnings, without {@code -W}. */
  public Set<String> warnings() {
    Set<String> names = new TreeSet<>();
    for (int i = clang_getNumDiagnostics(handle) - 1; i >= 0; i--) {
      CXDiagnostic diagnostic = clang_getDiagnostic(handle, i);
      String option = clang.clang_getDiagnosticOption(diagnostic, null).getString();
      if (option.startsWith("-W")) {
        names.add(option.substring(2));
      }
      clang_disposeDiagnostic(diagnostic);
    }
    return names;
  }

  /**
   * Requires that there are none.
   *
   * @throws DiagnosticException for the first error, if there is one
   */
  public void requireNoErrors() {
    firstError()
        .ifPresent(
            error -> {
              throw DiagnosticException.internal(
                  "parse-failed",
                  "the file compiles, but its preprocessed text does not: " + error.text());
            });
  }

  /**
   * An error.
   *
   * @param line as line markers have it; in generated text, if the error or one of its notes is
   *     there
   */
  public record SyntaxError(String text, int line) {}

  /** The first error, if there is one. */
  public Optional<SyntaxError> firstError() {
    for (int i = 0; i < clang_getNumDiagnostics(handle); i++) {
      CXDiagnostic diagnostic = clang_getDiagnostic(handle, i);
      try {
        if (clang_getDiagnosticSeverity(diagnostic) >= CXDiagnostic_Error) {
          String text =
              clang_formatDiagnostic(diagnostic, clang_defaultDiagnosticDisplayOptions())
                  .getString();
          return Optional.of(new SyntaxError(text, line(diagnostic)));
        }
      } finally {
        clang_disposeDiagnostic(diagnostic);
      }
    }
    return Optional.empty();
  }

  private static int line(CXDiagnostic error) {
    List<SourceSpan> places =
        IncludeErrors.withNotes(error)
            .map(each -> OriginalText.presumed(clang_getDiagnosticLocation(each)))
            .toList();
    return places.stream()
        .filter(each -> each.file().startsWith("farkas-"))
        .findFirst()
        .orElse(places.getFirst())
        .line();
  }

  /** Whether the target is an x86, where {@code long double} has 80 bits. */
  boolean x86() {
    CXTargetInfo target = clang_getTranslationUnitTargetInfo(handle);
    try {
      String triple = clang_TargetInfo_getTriple(target).getString();
      return triple.matches("(x86_64|i[3-6]86|amd64)-.*") && !triple.contains("msvc");
    } finally {
      clang_TargetInfo_dispose(target);
    }
  }

  public int pointerBytes() {
    CXTargetInfo target = clang_getTranslationUnitTargetInfo(handle);
    try {
      return clang_TargetInfo_getPointerWidth(target) / 8;
    } finally {
      clang_TargetInfo_dispose(target);
    }
  }

  /** Declarations at file scope, system headers' included, in source order. */
  public List<AstNode> topLevel() {
    visitTopLevel();
    return topLevel;
  }

  /** The functions that clang has instantiated from templates outside system headers. */
  public List<CXCursor> instantiations() {
    visitTopLevel();
    return instantiations;
  }

  /** A macro that is expanded in the file itself, at a byte offset. */
  public record MacroUse(String name, int offset) {}

  /** Macros that are expanded in the file itself, if macros are recorded. */
  public List<MacroUse> macroUses() {
    visitTopLevel();
    return macroUses;
  }

  private void visitTopLevel() {
    if (topLevel != null) {
      return;
    }
    topLevel = new ArrayList<>();
    macroUses = new ArrayList<>();
    for (CXCursor cursor : children(clang_getTranslationUnitCursor(handle))) {
      int kind = cursor.kind();
      if (clang_isPreprocessing(kind) == 0) {
        AstNode node = new AstNode(this, cursor, null, topLevel.size());
        if (!node.inSystemHeader() && node.isInstantiatedBody()) {
          instantiations.add(cursor);
        } else {
          topLevel.add(node);
        }
      } else if (kind == CXCursor_MacroExpansion
          && clang_Location_isFromMainFile(clang_getCursorLocation(cursor)) != 0) {
        int offset = fileLocation(clang_getCursorLocation(cursor)).offset();
        macroUses.add(new MacroUse(Cursors.name(cursor), offset));
      }
    }
  }

  List<CXCursor> children(CXCursor cursor) {
    return childCollector.collect(cursor);
  }

  /** The members of a record type, anonymous ones and unnamed bit-fields as such. */
  public List<CXCursor> fields(CXType type) {
    return fieldCollector.collect(type);
  }

  /** The base specifiers of a class, also of an instance of a template. */
  public List<CXCursor> bases(CXType type) {
    return fieldCollector.collectBases(type);
  }

  /** A position in a file. */
  public record Position(String file, int line, int column, int offset) {
    static final Position NOWHERE = new Position("", 0, 0, 0);
  }

  /** Where the source text of a location stands, in a macro's argument if it came from one. */
  public Position fileLocation(CXSourceLocation location) {
    return position(location, clang::clang_getFileLocation);
  }

  /** Where the outermost macro that a location came from is used. */
  Position expansionLocation(CXSourceLocation location) {
    return position(location, clang::clang_getExpansionLocation);
  }

  /** Where a location's characters stand: in the definition of a macro if they came from one. */
  Position spellingLocation(CXSourceLocation location) {
    return position(location, clang::clang_getSpellingLocation);
  }

  /** Whether a location's characters are spelled in a system header, in a macro's body say. */
  boolean spelledInSystemHeader(CXSourceLocation location) {
    CXFile inFile = new CXFile();
    int[] unused = new int[1];
    int[] offset = new int[1];
    clang_getSpellingLocation(location, inFile, unused, unused, offset);
    return !inFile.isNull()
        && clang_Location_isInSystemHeader(clang_getLocationForOffset(handle, inFile, offset[0]))
            != 0;
  }

  /** One of libclang's functions that split a location. */
  private interface Locator {
    void locate(CXSourceLocation location, CXFile file, int[] line, int[] column, int[] offset);
  }

  private Position position(CXSourceLocation location, Locator locator) {
    CXFile inFile = new CXFile();
    int[] line = new int[1];
    int[] column = new int[1];
    int[] offset = new int[1];
    locator.locate(location, inFile, line, column, offset);
    return new Position(name(inFile), line[0], column[0], offset[0]);
  }

  String name(CXFile inFile) {
    if (inFile.isNull()) {
      return "";
    }
    return fileNames.computeIfAbsent(inFile.address(), _ -> clang_getFileName(inFile).getString());
  }

  @Override
  public void close() {
    childCollector.close();
    fieldCollector.close();
    clang_disposeTranslationUnit(handle);
  }

  /** JavaCPP allows ten live callbacks of a class, so each unit has one and uses it for all. */
  private static final class ChildCollector extends CXCursorVisitor {
    private List<CXCursor> found;

    List<CXCursor> collect(CXCursor cursor) {
      found = new ArrayList<>();
      clang_visitChildren(cursor, this, null);
      return found;
    }

    @Override
    public int call(CXCursor cursor, CXCursor parent, CXClientData data) {
      found.add(cursor);
      return CXChildVisit_Continue;
    }
  }

  private static final class FieldCollector extends CXFieldVisitor {
    private List<CXCursor> found;

    List<CXCursor> collect(CXType type) {
      found = new ArrayList<>();
      clang_Type_visitFields(type, this, null);
      return found;
    }

    List<CXCursor> collectBases(CXType type) {
      found = new ArrayList<>();
      clang_visitCXXBaseClasses(type, this, null);
      return found;
    }

    @Override
    public int call(CXCursor cursor, CXClientData data) {
      found.add(cursor);
      return CXVisit_Continue;
    }
  }
}
