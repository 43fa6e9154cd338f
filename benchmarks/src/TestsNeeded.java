import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** How many tests of a suite reach a coverage, if the one that adds most is always the next. */
@NullMarked
final class TestsNeeded {
  private static final List<Integer> PERCENTS = List.of(40, 60, 80);

  /** By strategy: for each function, the coverage in percent after each test. */
  private final Map<String, List<List<Double>>> growth = new LinkedHashMap<>();

  void add(String strategy, JsonNode result) {
    List<Set<String>> tests = new ArrayList<>();
    for (JsonNode test : result.required("tests")) {
      if (test.required("program").asText().equals("compared")) {
        tests.add(
            new HashSet<>(test.required("covers").valueStream().map(JsonNode::asText).toList()));
      }
    }
    List<Double> percents = new ArrayList<>();
    int covered = 0;
    while (!tests.isEmpty()) {
      Set<String> best = Collections.max(tests, Comparator.comparingInt(Set::size));
      tests.remove(best);
      tests.forEach(each -> each.removeAll(best));
      covered += best.size();
      percents.add(100.0 * covered / result.requiredAt("/targets/total").asInt());
    }
    growth.computeIfAbsent(strategy, _ -> new ArrayList<>()).add(percents);
  }

  /** A cell has the mean number of tests, over the functions that reach the coverage. */
  String table() {
    StringBuilder table = new StringBuilder();
    Results.header(table, "strategy | 40 % | 60 % | 80 %");
    growth.forEach(
        (strategy, functions) -> {
          List<Object> row = new ArrayList<>(List.of(strategy));
          for (int percent : PERCENTS) {
            var needed =
                functions.stream()
                    .filter(each -> !each.isEmpty() && each.getLast() >= percent)
                    .mapToLong(each -> each.stream().filter(it -> it < percent).count() + 1)
                    .summaryStatistics();
            row.add(
                String.format(Locale.ROOT, "%.1f (%d)", needed.getAverage(), needed.getCount()));
          }
          Results.row(table, row.toArray());
        });
    return table.toString();
  }
}
