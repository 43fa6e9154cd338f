package org.farkas.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.MissingRowExplanation.Cause;
import org.farkas.criteria.MissingRowExplanation.Kind;
import org.farkas.model.AssumptionTemplate;
import org.farkas.model.PreconditionKind;
import org.farkas.model.Remedy;
import org.farkas.model.RunFault;
import org.jspecify.annotations.NullMarked;

/**
 * Derives the members that older results lack from their sentences. No other code may do that. The
 * words here are those of earlier releases, so they stay when a message changes.
 */
@NullMarked
final class ResultKinds {
  private static final Pattern SIZE_HINT =
      Pattern.compile(
          "try (?:--|`)(length|string)(?: '?(\\S+)=N|: \\{\"(.*)\": N}` for function (.*) in"
              + " farkas\\.yaml)");

  /** A bound on the size of an object that options can name. */
  private static final Pattern CAPACITY =
      Pattern.compile("(string )?capacity of \\*?([*(&]*[A-Za-z_$](?:[\\w$.\\[\\]{}*)]|->)*+): ");

  /** The stored texts of the templates, with a group for each argument; filled on demand. */
  private static final Map<AssumptionTemplate, Pattern> ASSUMPTIONS = new ConcurrentHashMap<>();

  private ResultKinds() {}

  /** Completes the gaps of a {@code module.json}. */
  static void addToGaps(JsonNode gaps) {
    add(
        gaps,
        "detail",
        "unsupported",
        (text, each) ->
            each.path("kind").asText().equals("OPEN") && text.startsWith("unsupported"));
  }

  /** Completes a {@code result.json}. */
  static void addToResult(JsonNode root) {
    JsonNode items = root.path("items");
    boolean module = root.at("/unit/function").asText().isEmpty();
    add(items, "reason", "reasonKind", (text, _) -> text.replaceFirst("(?s)(:| \\().*", ""));
    add(
        items,
        "reason",
        "remedy",
        (text, each) -> remedy(each.path("reasonKind").asText(), text, module));
    add(items, "assumptions", "assumptionForms", (_, each) -> forms(each.path("assumptions")));
    add(root.path("tests"), "fault", "faultKind", (text, _) -> fault(text));
    add(
        root.path("requiredPreconditions"),
        "message",
        "kind",
        (text, each) -> precondition(text, each.path("parameter")));
    if (module) {
      root.path("requiredPreconditions").forEach(ResultKinds::splitParameter);
    }
    root.path("decisions")
        .forEach(each -> add(each.path("missing"), "reason", "cause", (text, _) -> row(text)));
  }

  /** The parameter of a module's precondition started with the name of its function. */
  private static void splitParameter(JsonNode precondition) {
    String[] parts = precondition.path("parameter").asText().split(": ", 2);
    if (parts.length == 2
        && !precondition.has("function")
        && precondition instanceof ObjectNode it) {
      it.put("function", parts[0]).put("parameter", parts[1]);
    }
  }

  /** Derives a member from an older one, in each of the objects that lacks it. */
  private static void add(
      JsonNode objects, String old, String member, BiFunction<String, JsonNode, Object> derive) {
    for (JsonNode each : objects) {
      boolean hasOld = each.path(old).isTextual() || !each.path(old).isEmpty();
      if (hasOld && !each.has(member) && each instanceof ObjectNode object) {
        object.set(member, RecordJson.node(derive.apply(each.path(old).asText(), each)));
      }
    }
  }

  private static Object forms(JsonNode texts) {
    return texts.valueStream().map(each -> form(each.asText()).orElse(null)).toList();
  }

  private static Optional<AssumptionTemplate.Form> form(String text) {
    for (AssumptionTemplate template : AssumptionTemplate.values()) {
      Matcher found = ASSUMPTIONS.computeIfAbsent(template, ResultKinds::pattern).matcher(text);
      if (found.matches()) {
        List<String> arguments =
            IntStream.rangeClosed(1, found.groupCount()).mapToObj(found::group).toList();
        return Optional.of(new AssumptionTemplate.Form(template, arguments));
      }
    }
    return Optional.empty();
  }

  private static Pattern pattern(AssumptionTemplate template) {
    String text = template.of("\0", "\0", "\0").toString();
    return Pattern.compile(Pattern.quote(text).replace("\0", "\\E(.*?)\\Q"));
  }

  private static Remedy remedy(String reasonKind, String text, boolean module) {
    if (reasonKind.equalsIgnoreCase("bound")) {
      return bound(text, module);
    } else if (text.contains("unreachable on this machine")) {
      return Remedy.of(Remedy.Kind.TARGET);
    } else if (reasonKind.equalsIgnoreCase("approximation") && text.contains("numeric address")) {
      return Remedy.of(Remedy.Kind.NONE);
    }
    return Remedy.of(text.contains("--accept") ? Remedy.Kind.ACCEPT : Remedy.Kind.GENERAL);
  }

  private static Remedy bound(String text, boolean module) {
    Matcher hint = SIZE_HINT.matcher(text);
    Matcher capacity = CAPACITY.matcher(text);
    if (hint.find()) {
      Remedy.Kind kind = Remedy.Kind.valueOf(hint.group(1).toUpperCase(Locale.ROOT));
      return hint.group(2) != null
          ? new Remedy(kind, hint.group(2), "")
          : new Remedy(kind, hint.group(3), hint.group(4));
    } else if (capacity.find()) {
      Remedy.Kind kind = capacity.group(1) == null ? Remedy.Kind.LENGTH : Remedy.Kind.STRING;
      return new Remedy(kind, module ? "" : capacity.group(2), "");
    } else if (text.contains("sharing") || text.contains("alias")) {
      return Remedy.of(Remedy.Kind.ALIAS);
    } else if (text.contains("initial state") || text.contains("more calls")) {
      return Remedy.of(Remedy.Kind.CALLS);
    }
    boolean size = text.matches("(?s).*(larger buffer|more characters|capacity of).*");
    return Remedy.of(size ? Remedy.Kind.LARGER_INPUT : Remedy.Kind.GENERAL);
  }

  private static RunFault.Kind fault(String text) {
    if (text.startsWith("an unsupported")) {
      return RunFault.Kind.UNSUPPORTED;
    } else if (text.startsWith("the run depends on the numeric address")) {
      return RunFault.Kind.ADDRESS;
    }
    return text.contains("() is NULL") ? RunFault.Kind.NULL_FROM_STUB : RunFault.Kind.FAULT;
  }

  /** A module names a parameter as {@code function: parameter}. */
  private static PreconditionKind precondition(String message, JsonNode parameter) {
    if ((": " + parameter.asText() + " is NULL").endsWith(": " + message)) {
      return PreconditionKind.NOT_NULL;
    }
    return message.startsWith("must ") ? PreconditionKind.REQUIREMENT : PreconditionKind.FAULT;
  }

  private static Cause row(String reason) {
    String detail = reason.replaceFirst("^(infeasible|open): ", "");
    Kind other = reason.startsWith("open") ? Kind.OPEN : Kind.NOT_REQUIRED;
    return new Cause(reason.startsWith("infeasible") ? Kind.INFEASIBLE : other, detail);
  }
}
