package org.farkas.app.project.library;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.app.run.StoredLibrary;
import org.farkas.library.api.SystemStubs;
import org.farkas.library.text.CppStubs;
import org.jspecify.annotations.NullMarked;

/**
 * What the suite of a C++ library has beside its own files.
 *
 * @param committedStubs by function of the system, those of the committed suite, if there is one
 * @param addsStubs whether the suite may get further ones
 * @param runsMain whether its tests may run the program that the files make
 * @param isBesideLibraries whether the files are a program beside the project's libraries. Its
 *     tests then only run {@code main}.
 * @param linked the files of those libraries that it needs
 */
@NullMarked
record CppSurroundings(
    Optional<Map<String, String>> committedStubs,
    boolean addsStubs,
    boolean runsMain,
    boolean isBesideLibraries,
    List<LibraryFile> linked) {
  static final CppSurroundings NONE =
      new CppSurroundings(Optional.empty(), false, false, false, List.of());

  /** A committed suite that does not run the program stays so. A check adds no stubs. */
  static CppSurroundings of(Optional<StoredLibrary> stored, LibraryContext context) {
    Optional<Map<String, String>> stubs = stored.map(it -> it.terms().stubs());
    return new CppSurroundings(
        stubs,
        context.options().writesSuites(),
        stubs.map(it -> it.containsKey("main")).orElse(true),
        false,
        List.of());
  }

  CppSurroundings beside(List<LibraryFile> libraries) {
    return new CppSurroundings(committedStubs, addsStubs, runsMain, true, libraries);
  }

  CppSurroundings withoutMain() {
    return new CppSurroundings(committedStubs, addsStubs, false, isBesideLibraries, linked);
  }

  /** The stubs for a library that needs some symbols. */
  CppStubs stubsFor(Set<String> externals) {
    Map<String, String> all = new TreeMap<>(committedStubs.orElse(Map.of()));
    all.values().removeIf(it -> !SystemStubs.isStub(it));
    if (addsStubs) {
      externals.forEach(it -> SystemStubs.ofCpp(it).ifPresent(stub -> all.putIfAbsent(it, stub)));
    }
    return new CppStubs(all);
  }

  /** Whether there is a committed suite, and it lacks one of some stubs. */
  boolean lacksAny(CppStubs stubs) {
    return committedStubs
        .filter(it -> !it.keySet().containsAll(stubs.bySymbol().keySet()))
        .isPresent();
  }
}
