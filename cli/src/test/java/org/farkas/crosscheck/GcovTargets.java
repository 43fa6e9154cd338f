package org.farkas.crosscheck;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds targets in gcov's counts. {@link GcovComparison} shows that the result is right about each
 * condition and label in each delivered test, so it remains to find a delivered test for the
 * target.
 */
final class GcovTargets {
  private final Ledger ledger;
  private final GcovCounts.Run run;
  private final Set<String> delivered;
  private final Map<String, Comparison> byFile = new LinkedHashMap<>();

  /** The differences that remain if gcov may count more than the result credits. */
  private final List<String> unseen = new ArrayList<>();

  GcovTargets(Ledger ledger, EmittedSuite suite, GcovCounts.Run run) throws IOException {
    this.ledger = ledger;
    this.run = run;
    this.delivered = Set.copyOf(suite.tests());
    for (Map.Entry<String, Ledger.InFile> file : ledger.files().entrySet()) {
      Path source = suite.find(file.getKey(), ledger);
      SourceText text = SourceText.read(source);
      GcovCounts counts = run.in(source);
      Function<Boolean, Comparison> compared =
          exactly ->
              GcovComparison.of(ledger, file.getValue(), text, counts, suite.tests(), exactly);
      byFile.put(file.getKey(), compared.apply(true));
      unseen.addAll(compared.apply(false).differences());
    }
  }

  /** The conditions and labels for which gcov and the result differ in some test. */
  List<String> differences() {
    return byFile.values().stream().flatMap(each -> each.differences().stream()).toList();
  }

  /** Adds what gcov says of an item of the result. */
  void compare(JsonNode item, Comparison targets) {
    String what = item.get("key").asText() + " `" + item.get("text").asText() + "`";
    List<String> tests =
        item.get("tests").valueStream().map(JsonNode::asText).filter(delivered::contains).toList();
    if (tests.isEmpty() || !shownBy(item, tests)) {
      targets.differ(what + ": no delivered test shows it");
    } else if (Stream.of(differences(), unseen)
        .allMatch(all -> all.stream().anyMatch(each -> each.startsWith(place(item))))) {
      targets.differ(what + ": gcov counts otherwise");
    } else {
      withoutBranch(item).ifPresentOrElse(known -> targets.explain(known, what), targets::agree);
    }
  }

  private boolean shownBy(JsonNode item, List<String> tests) {
    return switch (item.get("kind").asText()) {
      case "entry" -> tests.stream().allMatch(test -> entered(item.get("function").asText(), test));
      case "case" -> true;
      case "condition" -> {
        Outcomes wanted = Outcomes.of(item.get("outcome").asBoolean());
        yield tests.stream().allMatch(test -> condition(item).in(test).contains(wanted));
      }
      default -> throw new IllegalStateException("only the targets of mcdc are compared: " + item);
    };
  }

  private boolean entered(String function, String test) {
    return run.reports().get(test).findValues("functions").stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(
            each ->
                each.get("name").asText().equals(function)
                    && each.get("execution_count").asLong() > 0);
  }

  private Ledger.Condition condition(JsonNode item) {
    return ledger.files().get(item.get("file").asText()).conditions().stream()
        .filter(each -> item.get("id").asText().startsWith(each.id() + "."))
        .findFirst()
        .orElseThrow();
  }

  /** How the comparison's remarks about a condition or a label begin. */
  private static String place(JsonNode item) {
    return "%s:%s `%s`".formatted(item.get("line"), item.get("column"), item.get("text").asText());
  }

  /** Why gcov has no count for the item, if it has none. */
  private Optional<Known> withoutBranch(JsonNode item) {
    if (item.get("kind").asText().equals("entry")) {
      return Optional.empty();
    }
    return byFile.get(item.get("file").asText()).explained().entrySet().stream()
        .filter(each -> each.getKey() != Known.CUT_SHORT)
        .filter(each -> each.getValue().stream().anyMatch(what -> what.startsWith(place(item))))
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
