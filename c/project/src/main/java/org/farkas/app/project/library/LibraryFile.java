package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.text.LineMarkers;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibraryObject;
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

  /** The end of the slots of some files. A file that does not compile leaves a gap in them. */
  static int endSlot(List<LibraryFile> files) {
    return files.stream()
        .flatMap(it -> it.compiled.marked().stream())
        .mapToInt(LibraryObject.Marked::endSlot)
        .max()
        .orElse(0);
  }

  /** The first of its files. All have the same flags. */
  ModuleSource source() {
    return sources.getFirst();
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

  static Set<Path> headersIn(String preprocessed) {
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
    return symbols().strong().stream()
        .anyMatch(it -> it.equals("main") || it.equals(Externals.MAIN));
  }
}
