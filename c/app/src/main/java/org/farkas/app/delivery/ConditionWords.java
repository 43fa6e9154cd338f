package org.farkas.app.delivery;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.base.WeakIdentityCache;
import org.farkas.criteria.names.TestedCall;
import org.farkas.model.Condition;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Words {@code rc < 0} as {@code flash_read fails}, if the statement before it has made that call.
 */
@NullMarked
final class ConditionWords {
  private static final int MAX_LINES = 6;
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?i)(r|rc|rv|res|result|ret|retval|err|error|status|ok|len|n)\\b(?![(.\\[-]).*");

  /** The name of a constant for success. */
  static final String OK = "(?!\\w*NOT?_?OK)(\\w+_)?(OK|SUCCESS|NO_?ERR(OR)?)";

  private static final String CODE = "(rc|rv|ret|err|error)";
  private static final Pattern FAILURE =
      Pattern.compile("rc|err|\\w+(<0|==-1|!=" + OK + ")|" + CODE + "!=0");
  private static final Pattern SUCCESS =
      Pattern.compile("\\w+(>=0|!=-1|==" + OK + ")|" + CODE + "==0");

  /** Such a function returns an answer, and no error code. */
  private static final Pattern QUESTION =
      Pattern.compile("(?i).*(cmp|compare|diff).*|(.*_)?(is|has)_.*");

  private static final WeakIdentityCache<SourceModel, ConditionWords> KNOWN =
      new WeakIdentityCache<>(ConditionWords::new);

  private final Set<String> deciding;
  private final Map<String, List<FunctionInfo.Parameter>> parameters = new HashMap<>();
  private final Map<String, List<String>> files = new HashMap<>();
  private final Map<Integer, String> functions = new HashMap<>();
  private final Map<Integer, TestedCall.Words> words = new HashMap<>();

  private ConditionWords(SourceModel source) {
    source
        .decisions()
        .forEach(
            decision ->
                decision.conditions().forEach(id -> functions.put(id, decision.function())));
    deciding = Set.copyOf(functions.values());
    source.functions().stream()
        .filter(it -> deciding.contains(it.name()))
        .forEach(it -> parameters.put(it.name(), it.parameters()));
  }

  static ConditionWords of(SourceModel source) {
    return KNOWN.get(source);
  }

  synchronized TestedCall.Words wordsFor(Condition condition) {
    return words.computeIfAbsent(condition.id(), _ -> worded(condition));
  }

  private TestedCall.Words worded(Condition condition) {
    String text = condition.text();
    Matcher variable = VARIABLE.matcher(text);
    String name = variable.matches() ? variable.group(1) : text;
    Optional<FunctionInfo.Parameter> parameter =
        parameters.getOrDefault(functions.get(condition.id()), List.of()).stream()
            .filter(it -> it.name().equals(name))
            .findFirst();
    if (parameter.isPresent() || !variable.matches()) {
      boolean pointer =
          parameter
              .filter(it -> it.declaredType() instanceof CType.Pointer && name.equals(text))
              .isPresent();
      return new TestedCall.Words(pointer ? text + " != NULL" : text, false);
    }
    Optional<String> callee = assignedFrom(name, condition.where());
    String dense =
        callee.filter(QUESTION.asMatchPredicate()).isPresent() ? "" : text.replace(" ", "");
    String outcome =
        FAILURE.matcher(dense).matches()
            ? TestedCall.FAILS
            : SUCCESS.matcher(dense).matches() ? TestedCall.SUCCEEDS : "";
    return callee
        .map(
            it ->
                new TestedCall.Words(
                    it + (outcome.isEmpty() ? text.substring(name.length()) : outcome),
                    !outcome.isEmpty() && deciding.contains(it)))
        .orElseGet(
            () ->
                !outcome.isEmpty() && name.matches("rc|rv|ret")
                    ? new TestedCall.Words("a call" + outcome, true)
                    : new TestedCall.Words(text, false));
  }

  /** The function whose result the statement before a condition assigns to a variable. */
  private Optional<String> assignedFrom(String variable, SourceSpan where) {
    List<String> lines =
        files.computeIfAbsent(
            where.file(),
            it ->
                Files.isRegularFile(Path.of(it))
                    ? ProjectFiles.text(Path.of(it), StandardCharsets.ISO_8859_1).lines().toList()
                    : List.of());
    if (where.line() < 1 || where.line() > lines.size()) {
      return Optional.empty();
    }
    String own = lines.get(where.line() - 1);
    String before =
        String.join("\n", lines.subList(Math.max(0, where.line() - MAX_LINES), where.line() - 1))
            + "\n"
            + own.substring(0, Math.min(own.length(), where.column()));
    return Pattern.compile(
            "(?<![\\w.>])"
                + variable
                + "\\s*[+|]?=\\s*(?:\\([\\w ]+\\)\\s*)?[\\w.>:-]*?(\\w+)"
                + "\\s*\\([^;{}]*\\);\\s*if\\s*\\([^;{}]*$")
        .matcher(before.replaceAll("//.*|/\\*.*?\\*/", ""))
        .results()
        .findFirst()
        .map(it -> it.group(1));
  }
}
