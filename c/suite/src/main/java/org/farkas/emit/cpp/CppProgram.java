package org.farkas.emit.cpp;

import java.util.List;
import org.farkas.emit.request.EmittedFile;
import org.jspecify.annotations.NullMarked;

/**
 * A printed C++ test program, with what a build needs to know about its text.
 *
 * @param endOfSource the length of the part that includes the source, and that no test changes
 * @param quiet the warnings that are switched off after that part
 * @param libraries those of its framework; none without a framework
 */
@NullMarked
public record CppProgram(
    EmittedFile file, int endOfSource, List<String> quiet, List<String> libraries) {
  /** What a program for GoogleTest is linked with. */
  public static final List<String> GOOGLE_TEST = List.of("-lgtest_main", "-lgtest", "-pthread");

  static final String GOOGLE_MOCK = "-lgmock";

  public boolean hasMocks() {
    return libraries.contains(GOOGLE_MOCK);
  }

  private String head() {
    return file.content().substring(0, endOfSource);
  }

  private String rest() {
    return file.content().substring(endOfSource);
  }

  /** The text of the same program with all warnings on. */
  public String withAllWarnings() {
    return head() + rest().substring(CppPreface.silencing(quiet).length());
  }
}
