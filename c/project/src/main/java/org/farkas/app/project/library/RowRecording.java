package org.farkas.app.project.library;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.jspecify.annotations.NullMarked;

/**
 * A trial of a suite in which the rows of some tests print their results.
 *
 * @param results by test, those of its rows. One is empty unless both runs have printed the same.
 * @param ends by test, how many of its rows have printed a result in both runs
 */
@NullMarked
record RowRecording(
    LibraryTrial.Result trial,
    Map<String, List<Optional<String>>> results,
    Map<String, Integer> ends) {
  static RowRecording of(LibraryTrial trial, Draft suite, Set<String> tests) {
    Map<String, Integer> firsts = new HashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    SuiteText text =
        suite
            .text()
            .map(
                piece -> {
                  Optional<String> test = suite.text().testOf(piece).filter(tests::contains);
                  RowLines rows = new RowLines(test.isPresent() ? piece.text() : "");
                  if (rows.size() == 0) {
                    return piece.text();
                  }
                  int first = counts.values().stream().mapToInt(it -> it).sum();
                  firsts.put(test.orElseThrow(), first);
                  counts.put(test.orElseThrow(), rows.size());
                  return rows.recording(first);
                });
    Map<String, String> files = text.texts();
    files.replaceAll(
        (name, each) ->
            name.endsWith(".h")
                ? each
                : RowLines.RECORDING + each.replaceFirst("^\u00ef\u00bb\u00bf", ""));
    LibraryTrial.Result result = trial.runNew(suite.with(new SuiteText(files)));
    Map<String, List<Optional<String>>> results = new HashMap<>();
    Map<String, Integer> ends = new HashMap<>();
    firsts.forEach(
        (test, first) -> {
          List<Integer> numbers =
              IntStream.range(first, first + counts.getOrDefault(test, 0)).boxed().toList();
          results.put(
              test,
              numbers.stream()
                  .map(
                      it ->
                          Optional.ofNullable(result.rows().get(it))
                              .filter(each -> each.equals(result.checkedRows().get(it))))
                  .toList());
          ends.put(
              test,
              (int)
                  numbers.stream()
                      .takeWhile(
                          it ->
                              result.rows().containsKey(it) && result.checkedRows().containsKey(it))
                      .count());
        });
    return new RowRecording(result, results, ends);
  }

  List<Optional<String>> of(String test) {
    return results.getOrDefault(test, List.of());
  }
}
