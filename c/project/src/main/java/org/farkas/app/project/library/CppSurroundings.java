package org.farkas.app.project.library;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.run.StoredLibrary;
import org.jspecify.annotations.NullMarked;

/**
 * What the suite of a C++ library has beside its own files.
 *
 * @param runsMain whether its tests may run the program that the files make
 * @param isBesideLibraries whether the files are a program beside the project's libraries. Its
 *     tests then only run {@code main}.
 * @param linked the files of those libraries that it needs
 */
@NullMarked
record CppSurroundings(boolean runsMain, boolean isBesideLibraries, List<LibraryFile> linked) {
  static final CppSurroundings NONE = new CppSurroundings(false, false, List.of());

  /** A committed suite that does not run the program stays so. */
  static CppSurroundings of(Optional<StoredLibrary> stored) {
    Optional<Map<String, String>> stubs = stored.map(it -> it.terms().stubs());
    return new CppSurroundings(stubs.map(it -> it.containsKey("main")).orElse(true), false, List.of());
  }

  CppSurroundings beside(List<LibraryFile> libraries) {
    return new CppSurroundings(runsMain, true, libraries);
  }
}
