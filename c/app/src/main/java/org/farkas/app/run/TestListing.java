package org.farkas.app.run;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.Tokens;
import org.farkas.emit.board.TestTable;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.TestOutcome;
import org.jspecify.annotations.NullMarked;

/** Reads the names of a suite's tests from its files, for tests that give no result themselves. */
@NullMarked
final class TestListing {
  /** How the frameworks, plain C++ suites and JUnit list a test. */
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^(?:TEST(?:_F|_C_WRAPPER)?\\(\\s*\\w+,\\s*|TEST_CASE\\(\""
              + "|START_TEST\\(|\\h*RUN_TEST\\("
              + "|\\h*failed \\+= farkas_run\\([+\\w]+, \""
              + "|\\h*\\{\"(?:[^\"\\\\]|\\\\.)*+\",\\s*(?=test_\\w+,\\s*farkas_)"
              + "|\\h*@(?:Parameterized)?Test\\b(?s:.*?)\\bvoid )([\\w$]+)");

  private TestListing() {}

  /** The names in order; only that of the first file if no test is found. */
  static List<String> in(List<Path> files) {
    for (Path file : files) {
      String text = new Tokens(SourceHashes.text(file)).withoutComments();
      List<String> names =
          TestTable.titles(text)
              .orElseGet(
                  () ->
                      TEST.matcher(text)
                          .results()
                          .map(test -> test.group(1))
                          .filter(it -> !it.startsWith("DISABLED_"))
                          .toList());
      if (!names.isEmpty()) {
        return names;
      }
    }
    return List.of(files.getFirst().getFileName().toString());
  }

  static List<String> in(Path folder, SuiteBuild build) {
    return in(build.parts().stream().map(part -> folder.resolve(part.source())).toList());
  }

  /** The same outcome for all tests. */
  static List<TestOutcome> all(List<String> names, TestOutcome.Status status, String cause) {
    return IntStream.range(0, names.size())
        .mapToObj(i -> TestOutcome.of(i + 1, names.get(i), status, cause))
        .toList();
  }
}
