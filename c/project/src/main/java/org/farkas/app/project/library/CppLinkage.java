package org.farkas.app.project.library;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DebugLog;
import org.farkas.emit.frameworks.TestFramework;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.InstalledLibraries;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.engine.LibraryProgram;
import org.farkas.library.text.CppStubs;
import org.farkas.library.text.LinkedCppSuite;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The files that a C++ library has so far, as one program.
 *
 * @param measured what the instrumented suite is linked with
 * @param reachable the externals that run for real
 * @param installed the flags for the shared libraries of this machine that it calls
 */
@NullMarked
record CppLinkage(
    LibraryProgram program,
    LibraryProgram measured,
    Set<String> externals,
    Set<String> reachable,
    List<String> installed,
    LinkedCppSuite suite) {
  static CppLinkage of(CppLibrary library, LibraryObject thunks, Optional<TestFramework> framework)
      throws IOException {
    LibraryContext context = library.context;
    List<LibraryFile> files = library.files;
    List<LibraryObject> objects =
        Stream.concat(files.stream().map(LibraryFile::compiled), Stream.of(thunks)).toList();
    Set<String> externals = Externals.of(objects.stream().map(LibraryObject::symbols).toList());
    List<String> installed = new ArrayList<>();
    Set<String> undefined = undefined(library, externals, installed);
    if (!undefined.isEmpty() && installed.addAll(InstalledLibraries.flagsFor(undefined))) {
      undefined = undefined(library, undefined, installed);
    }
    CppStubs stubs = library.choices.surroundings().stubsFor(externals);
    Map<String, String> replacements = Externals.ofCpp(externals, undefined, stubs.bySymbol());
    LibraryProgram program =
        new LibraryProgram(
            objects,
            replacements,
            Language.CPP,
            linkFlags(library, installed),
            context.newFolder());
    // Stored suites number the stubs for their sources first.
    List<String> missing =
        undefined.stream()
            .sorted(
                Comparator.comparing(
                        (String it) ->
                            files.stream().noneMatch(file -> file.symbols().needed().contains(it)))
                    .thenComparing(it -> it))
            .toList();
    DebugLog.log(
        "%s has %d operations from %d headers; it calls %s",
        library.unit,
        library.api().operations().size(),
        library.exposed.headers().size(),
        replacements.keySet());
    return new CppLinkage(
        program,
        // The variables of the sources must exist once, so the suite's own marked copy replaces the
        // thunks.
        library.isInternal() ? program.without(thunks, context.newFolder()) : program,
        externals,
        externals.stream().filter(it -> !replacements.containsKey(it)).collect(Collectors.toSet()),
        installed,
        new LinkedCppSuite(
            library.unit,
            library.isInternal(),
            framework,
            library.exposed.preamble(context.tests()::relativize),
            context.tests().relativize(context.root()) + "/",
            missing,
            stubs));
  }

  private static List<String> linkFlags(CppLibrary library, List<String> installed) {
    return Stream.concat(
            library.suiteFlags(library.own.getFirst()).stream().filter("-fopenmp"::equals),
            installed.stream())
        .toList();
  }

  private static Set<String> undefined(
      CppLibrary library, Set<String> symbols, List<String> installed) throws IOException {
    return LibraryProgram.undefined(
        symbols,
        library.toolchain,
        true,
        linkFlags(library, installed),
        library.context.newFolder());
  }
}
