package org.farkas.app.project.scope;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Tells test code from the code under test by the usual names. */
@NullMarked
public final class TestFiles {
  private static final Pattern FOLDER =
      Pattern.compile(
          "(?i)(.*[-_.])?(unit)?test(s|ing|suites?)?([-_.].*)?|unity|g(oogle)?(test|mock)|cmocka"
              + "|cmock|catch2?|doctest|cpputest");

  private static final Pattern FILE =
      Pattern.compile(
          "(?i:(unit|run)?[-_]?tests?([-_\\d].*)?|.*[-_.](unit)?tests?(\\d*|[-_].*)"
              + "|unity(_.*)?|cmocka|catch(_amalgamated)?|doctest|greatest|acutest|m(in)?unit|utest)"
              + "|[Tt]est[A-Z].*|.*[a-z\\d]Tests?");

  private TestFiles() {}

  /** Whether a file, named from the project's root, is a test or part of a test framework. */
  public static boolean isTest(Path file) {
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "");
    return isInTestFolder(file) || FILE.matcher(name).matches();
  }

  static boolean isTestFolder(String name) {
    return FOLDER.matcher(name).matches()
        && !name.matches("(?i)self[-_]tests?"); // firmware has one
  }

  private static boolean isInTestFolder(Path file) {
    return IntStream.range(0, file.getNameCount() - 1)
        .anyMatch(i -> isTestFolder(file.getName(i).toString()));
  }
}
