package org.farkas.report.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the verdict "covered" and its tests assume. Each text completes "Farkas assumes that". */
@NullMarked
public final class CoverageAssumptions {
  private static final String OF_ALL =
      "the program can produce the inputs, the state and the results of stubs that a test sets up";

  private static final List<String> OF_JAVA =
      List.of(
          "samples of dates, locales, random numbers and timing have shown every outcome of a test",
          "the static state of libraries does not carry over from one test to the next",
          "a scheduled task changes no file in a later run, and neither does the initialiser of a"
              + " library that finds one");

  private CoverageAssumptions() {}

  /** The assumptions for the tests of some files. */
  public static List<String> of(List<FileCoverage> files) {
    boolean hasJava = files.stream().anyMatch(file -> file.name().endsWith(".java"));
    return Stream.concat(Stream.of(OF_ALL), hasJava ? OF_JAVA.stream() : Stream.empty()).toList();
  }
}
