package org.farkas.app.questions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the questions return. In JSON, members without a value are left out. */
@NullMarked
public final class Answers {
  /** Longer lists are cut, and say how many items they lack. */
  static final int MAX_ITEMS = 30;

  private Answers() {}

  /**
   * What the tests miss in a file.
   *
   * @param targets their numbers by verdict
   * @param nextLine the line at which a cut list goes on
   */
  public record Gaps(
      String file,
      String targets,
      String suite,
      List<String> failingTests,
      List<Gap> gaps,
      @Nullable Integer nextLine) {}

  /** Targets at one place that are missed for one reason. */
  public record Gap(int line, String function, List<String> targets, String why) {}

  /**
   * The targets of a line.
   *
   * @param patch adds the new tests to the suite
   * @param advice how to keep them if there is no patch
   */
  public record Reach(
      String file, int line, List<Verdict> targets, List<Test> tests, String patch, String advice) {
    public boolean isDecided() {
      return targets.stream().allMatch(it -> it.reason.isEmpty());
    }
  }

  /** A target with one of these: the name of its test, its checked proof, or why it is open. */
  public record Verdict(String target, String verdict, String test, String proof, String reason) {}

  /** A test that has passed in the sandbox. */
  public record Test(String name, boolean isNew, String code) {}

  /**
   * What a test does to its suite.
   *
   * @param gains as {@code LINE: TARGET}
   * @param patch puts the test into the suite
   */
  public record Judgement(
      String test,
      boolean passes,
      String failure,
      List<String> gains,
      List<String> loses,
      List<String> killsMutants,
      List<String> losesMutants,
      String note,
      String patch) {}

  /**
   * The verdicts of {@code diff}.
   *
   * @param omitted how many further functions there are; they are the least important ones
   */
  public record Comparison(
      String summary,
      List<Change> functions,
      @Nullable Integer omitted,
      List<String> notCompared,
      List<String> errors) {}

  /** A function with its examples, or the reason of its verdict. */
  public record Change(String name, String file, int line, String verdict, List<String> details) {}

  static List<String> cut(List<String> items) {
    return items.size() <= MAX_ITEMS
        ? items
        : Stream.concat(
                items.stream().limit(MAX_ITEMS),
                Stream.of("and %d more".formatted(items.size() - MAX_ITEMS)))
            .toList();
  }

  public static String json(Record answer) {
    JsonNode tree = RecordJson.node(answer);
    prune(tree);
    return tree.toString();
  }

  private static void prune(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.removeIf(
          it ->
              it.isNull()
                  || (it.isTextual() && it.asText().isEmpty())
                  || (it.isArray() && it.isEmpty()));
    }
    node.forEach(Answers::prune);
  }
}
