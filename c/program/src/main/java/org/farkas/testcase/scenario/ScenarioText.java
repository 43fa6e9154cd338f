package org.farkas.testcase.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.source.CppStub;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/** A scenario in one line, such as {@code put(&queue, 3) with queue = {.size = 1}}. */
@NullMarked
public final class ScenarioText {
  private static final Pattern RUN = Pattern.compile("(?s)(.)\\1{15,}+");

  private final Scenario scenario;
  private final List<String> named = new ArrayList<>();

  private ScenarioText(Scenario scenario) {
    this.scenario = scenario;
  }

  public static String of(Scenario scenario) {
    return new ScenarioText(scenario).text();
  }

  /** A string literal of C. */
  public static String quoted(String text) {
    return text.chars()
        .mapToObj(
            it ->
                it == '\n'
                    ? "\\n"
                    : it == '"' || it == '\\'
                        ? "\\" + (char) it
                        : it < ' ' || it > '~' ? "\\%03o".formatted(it) : Character.toString(it))
        .collect(Collectors.joining("", "\"", "\""));
  }

  /** Such as {@code "ab" + 160 times 'a'}. */
  private static String withoutRuns(String text) {
    List<String> parts = new ArrayList<>();
    int done = 0;
    for (MatchResult run : RUN.matcher(text).results().toList()) {
      if (run.start() > done) {
        parts.add(quoted(text.substring(done, run.start())));
      }
      parts.add(run.group().length() + " times " + quoted(run.group(1)).replaceAll("^\"|\"$", "'"));
      done = run.end();
    }
    if (done < text.length() || parts.isEmpty()) {
      parts.add(quoted(text.substring(done)));
    }
    return String.join(" + ", parts);
  }

  private String text() {
    String calls =
        scenario.operations().stream().map(this::operation).collect(Collectors.joining("; "));
    List<String> given = new ArrayList<>();
    scenario.variables().forEach((name, it) -> given.add(name + " = " + value(it)));
    scenario.surroundings().forEach((name, it) -> given.add(name + " = " + value(it)));
    for (Scenario.StubAnswer each : scenario.stubs()) {
      String call = stub(each.function()) + (each.call() > 0 ? " #" + (each.call() + 1) : "");
      each.result().ifPresent(it -> given.add(call + " returning " + value(it)));
      each.outputs()
          .forEach((name, it) -> given.add(call + " setting " + name + " to " + value(it)));
    }
    for (int i = 0; i < named.size(); i++) {
      given.add(
          i,
          named.get(i)
              + " = "
              + value(Objects.requireNonNull(scenario.objects().get(named.get(i)))));
    }
    scenario.failingAllocations().forEach(it -> given.add("allocation " + (it + 1) + " failing"));
    return calls + (given.isEmpty() ? "" : " with " + String.join(", ", given));
  }

  /** What readers call a stub. */
  public static String stub(String function) {
    return StubNames.isPointerStub(function)
        ? "the callback"
        : function.replace(CppStub.PREFIX, "") + "()";
  }

  private String operation(Scenario.Operation step) {
    Map<String, ScenarioValue> arguments = new LinkedHashMap<>(step.arguments());
    String name =
        Optional.ofNullable(arguments.remove(Scenario.RECEIVER))
            .map(it -> value(it) + "." + step.name().replaceFirst(".*::", ""))
            .orElse(step.name());
    String values = arguments.values().stream().map(this::value).collect(Collectors.joining(", "));
    return (step.times() > 1 ? step.times() + " times " : "")
        + step.result().map(it -> it + " = ").orElse("")
        + name
        + (step.form() == Scenario.Form.ASSIGN ? " = " + values : "(" + values + ")");
  }

  private String value(ScenarioValue value) {
    return switch (value) {
      case ScenarioValue.Scalar it -> it.text();
      case ScenarioValue.Text it -> withoutRuns(it.text());
      case ScenarioValue.Bytes it ->
          "[%d]{%s}"
              .formatted(
                  it.length(), it.hexadecimal().replaceAll("..", ", 0x$0").replaceFirst(", ", ""));
      case ScenarioValue.Elements it when it.length() == 1 ->
          it.elements().values().stream().map(this::value).findFirst().orElse("{}");
      case ScenarioValue.Elements it ->
          "[" + it.length() + "]" + parts(it.elements(), index -> "[" + index + "]");
      case ScenarioValue.Members it -> parts(it.members(), name -> "." + name);
      case ScenarioValue.Null _ -> "NULL";
      case ScenarioValue.Address it -> address(it);
      case ScenarioValue.Callback it ->
          StubNames.isPointerStub(it.function()) ? "callback" : it.function();
      case ScenarioValue.Made it -> (it.address() ? "&" : "") + it.name();
      case ScenarioValue.Counter _ -> "i";
      case ScenarioValue.Composed it ->
          Pattern.compile("\\$(\\d+)")
              .matcher(it.form())
              .replaceAll(
                  part ->
                      Matcher.quoteReplacement(
                          Optional.ofNullable(it.parts().get(Long.valueOf(part.group(1))))
                              .map(this::value)
                              .orElse("0")));
    };
  }

  private <K> String parts(Map<K, ScenarioValue> parts, Function<K, String> label) {
    return parts.entrySet().stream()
        .map(it -> label.apply(it.getKey()) + " = " + value(it.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private String address(ScenarioValue.Address pointer) {
    if (!pointer.variable()
        && scenario.objects().containsKey(pointer.name())
        && !named.contains(pointer.name())) {
      named.add(pointer.name());
    }
    if (pointer.path().isEmpty()
        && scenario.objects().get(pointer.name()) instanceof ScenarioValue.Text) {
      return pointer.name();
    }
    return ("&" + pointer.name() + pointer.path()).replaceFirst("^&\\*", "");
  }
}
