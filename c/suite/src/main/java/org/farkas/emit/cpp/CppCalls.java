package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CType;
import org.farkas.source.CallHistory;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.HiddenAccess;
import org.farkas.source.constants.ValueSlot;
import org.farkas.testcase.HistoryInputs;
import org.farkas.testcase.HistoryInputs.Made;
import org.jspecify.annotations.NullMarked;

/** The statements that build the objects of one test, in the order of its entry. */
@NullMarked
final class CppCalls {
  /** Fewer repetitions are written out. */
  private static final int LEAST_LOOP = 3;

  private final CppEntry entry;
  private final String unit;
  private final CppObjects objects;
  private final CppExpressions expressions;
  private final long lastCall;

  /** The position and the repetition of that call, if it belongs to a history. */
  private final int lastPosition;

  private final int lastRound;
  private final int thrown;
  private final BiFunction<CppCall, String, String> statement;
  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, String> variables = new LinkedHashMap<>();
  private final Map<Integer, String> selves = new HashMap<>();
  private final Set<String> doubles = new LinkedHashSet<>();
  private final Map<Integer, String> classes = new HashMap<>();

  /** The id of an instance and the name of a member, for each assignment that is left out. */
  private final Set<String> unset = new HashSet<>();

  /** By the index of its line, each single call whose number the entry does not return. */
  private final Map<Integer, String> unchecked = new HashMap<>();

  private Optional<String> throwing = Optional.empty();

  /** The variable of all loops; empty before the first one. */
  private String counter = "";

  /**
   * Starts with no statement.
   *
   * @param lastCall the last call that the run began; see {@link CppEntry#STEP}
   * @param thrown which exception that call threw; see {@link CppEntry#THROWN}
   * @param statement makes a preparing call, with its text, a statement
   */
  CppCalls(
      CppFunction function,
      CppObjects objects,
      long lastCall,
      int thrown,
      BiFunction<CppCall, String, String> statement) {
    this.statement = statement;
    this.entry = function.entry().orElseThrow();
    this.unit = function.qualifiedName();
    this.objects = objects;
    this.lastCall = lastCall % (1 << CallHistory.POSITION_SHIFT);
    this.lastPosition =
        (int) (lastCall % (1 << CallHistory.ROUND_SHIFT)) >> CallHistory.POSITION_SHIFT;
    this.lastRound = (int) (lastCall >> CallHistory.ROUND_SHIFT);
    this.thrown = thrown;
    this.expressions =
        new CppExpressions(objects, new CppExpressions.Scope(lines, variables, selves, doubles));
  }

  List<String> lines() {
    return lines;
  }

  Map<Integer, String> unchecked() {
    return unchecked;
  }

  /** The fakes and callbacks that the statements name. */
  Set<String> doubles() {
    return doubles;
  }

  /** The call that throws, as an expression of type void. Nothing follows it. */
  Optional<String> throwing() {
    return throwing;
  }

  /** The type of its exception, if the file throws that type. */
  Optional<String> exception() {
    return entry.exceptions().stream().skip(Math.max(0, thrown - 1)).findFirst();
  }

  boolean ended() {
    return throwing.isPresent();
  }

  /** The variable of an instance, if the test has one. */
  Optional<String> variable(Instance instance) {
    return Optional.ofNullable(variables.get(instance.id()));
  }

  /** Its views, without those of members that the entry sets and the test does not. */
  List<CppEntry.View> views(Instance object) {
    return object.views().stream()
        .filter(
            it ->
                !unset.contains(
                    object.id() + " " + it.pattern().replaceFirst("^@\\.(\\w+).*", "$1")))
        .toList();
  }

  /** Whether the call is the one that throws; then this keeps its text. */
  boolean throwsIn(CppCall call, String text) {
    if (thrown == 0 || call.id() != lastCall) {
      return false;
    }
    if (call.id() != entry.unit().id()) {
      variables.values().forEach(each -> lines.add("(void)%s;".formatted(each)));
    }
    throwing = Optional.of((text.endsWith(")") ? "(void)%s" : "(void)(%s)").formatted(text));
    return true;
  }

  void buildArguments(CppCall call) {
    call.inOrder().forEach(this::build);
  }

  private void build(CppArgument argument) {
    expressions.parts(argument).forEach(this::build);
    if (argument instanceof Instance object && !ended()) {
      expressions.recipe(object).ifPresent(recipe -> build(object, recipe));
    }
  }

  private Optional<CppCall> chosen(Step step) {
    return step.chosen(objects.selector(step.selector()))
        .filter(call -> !entry.omitted().contains(call.id()));
  }

  private void build(Instance object, Recipe recipe) {
    CppCall construction =
        chosen(recipe.construction()).orElse(recipe.construction().choices().getFirst());
    List<CppCall> preparation = new ArrayList<>();
    Optional<HistoryInputs> history = history(recipe);
    for (CppCall call :
        recipe.preparation().stream()
            .filter(step -> history.filter(it -> it.history().step().equals(step)).isEmpty())
            .flatMap(step -> chosen(step).stream())
            .toList()) {
      // The plan of a stub that throws counts the calls of constructors, too.
      if (entry.idle().contains(call.id()) && thrown == 0) {
        unset.add(object.id() + " " + call.callee().replaceFirst("\\[.*", ""));
      } else {
        preparation.add(call);
      }
    }
    classes.put(object.id(), recipe.fake() ? object.type() : recipe.type());
    buildArguments(construction);
    preparation.forEach(this::buildArguments);
    List<Made> sequence =
        history.map(HistoryInputs::made).orElse(List.of()).stream()
            .filter(each -> !entry.omitted().contains(each.call().id()))
            .toList();
    sequence.stream().map(Made::call).distinct().forEach(this::buildArguments);
    if (recipe.fake()) {
      doubles.add(recipe.type());
    }
    if (ended() || throwsIn(construction, text(construction))) {
      return;
    }
    declare(object, recipe, construction);
    for (CppCall call : preparation) {
      if (!ended() && !throwsIn(call, text(call))) {
        lines.add(statement.apply(call, text(call)));
      }
    }
    if (history.isPresent() && !ended()) {
      makeCalls(history.get().history(), sequence);
    }
  }

  /** A history is the last step. */
  private Optional<HistoryInputs> history(Recipe recipe) {
    return recipe.preparation().isEmpty()
        ? Optional.empty()
        : HistoryInputs.of(recipe.preparation().getLast(), objects.inputs());
  }

  private void makeCalls(CallHistory history, List<Made> sequence) {
    Optional<Made> failing =
        sequence.stream()
            .filter(it -> thrown > 0 && it.call().id() == lastCall && it.position() == lastPosition)
            .findFirst();
    List<Made> completed =
        sequence.subList(0, failing.map(sequence::indexOf).orElse(sequence.size()));
    Map<Integer, Made> checked = new HashMap<>();
    completed.stream().filter(it -> it.times() == 1).forEach(it -> checked.put(it.call().id(), it));
    for (Made each : completed) {
      if (each.equals(checked.get(each.call().id()))) {
        lines.add(statement.apply(each.call(), text(history, each, "0")));
      } else {
        repeat(history, each, each.times());
      }
    }
    failing.ifPresent(
        it -> {
          repeat(history, it, lastRound);
          throwsIn(it.call(), text(history, it, Integer.toString(lastRound)));
        });
  }

  private void repeat(CallHistory history, Made made, int times) {
    String form = entry.procedures().contains(made.call().id()) ? "%s;" : "(void)%s;";
    if (times < LEAST_LOOP) {
      for (int round = 0; round < times; round++) {
        String text = text(history, made, Integer.toString(round));
        if (entry.earlier().containsKey(made.call().id())) {
          unchecked.put(lines.size(), text);
        }
        lines.add(form.formatted(text));
      }
      return;
    }
    if (counter.isEmpty()) {
      counter = objects.fresh("i");
    }
    String body = form.formatted(text(history, made, counter));
    lines.add("for (int %1$s = 0; %1$s < %2$d; ++%1$s) {".formatted(counter, times));
    lines.add("  " + body);
    lines.add("}");
  }

  /**
   * The text of a call in a history.
   *
   * @param round the expression for the number of the repetition
   */
  private String text(CallHistory history, Made made, String round) {
    CppCall call = made.call();
    List<String> values = new ArrayList<>();
    for (CppArgument each : call.arguments()) {
      CType type = history.rows().get(each.parameter());
      if (type == null || !(each instanceof CppArgument.Value value)) {
        values.add(value(call, values.size()));
        continue;
      }
      boolean counts =
          made.counting() && history.counter(call).equals(Optional.of(value.parameter()));
      long offset = made.position() * type.sizeBytes() * Byte.SIZE;
      String text =
          counts
              ? round
              : objects.literal(
                  value.parameter(),
                  CppValues.leaves("", type, offset, slot(call, values.size())).getFirst());
      boolean typed =
          type instanceof CType.Enumeration
              || (value.type().matches("int|double|float|bool")
                  && text.matches("-?\\d[\\w.-]*|true|false|" + round));
      values.add(
          !typed && (call.overloaded() || (counts && round.equals(counter)))
              ? "static_cast<%s>(%s)".formatted(value.type(), text)
              : text);
    }
    return call.text(values);
  }

  private void declare(Instance object, Recipe recipe, CppCall call) {
    String name = objects.fresh(object.name());
    String owner = object.passing().owner();
    String type = recipe.type();
    String initialiser = call.initialiser(values(call));
    variables.put(object.id(), name);
    if (!owner.isEmpty()) {
      lines.add(
          call.form().yields() == CppCall.Yield.OWNER
              ? "%s %s = %s;".formatted(owner, name, text(call))
              : "%s %s(new %s%s);".formatted(owner, name, type, initialiser));
      selves.put(
          object.id(),
          type.equals(object.type())
              ? "(*%s)".formatted(name)
              : "(*static_cast<%s *>(%s.get()))".formatted(type, name));
      return;
    }
    selves.put(object.id(), name);
    String source = text(call);
    if (call.form().yields() == CppCall.Yield.OWNER) {
      String holder = objects.fresh(name + "_ptr");
      lines.add("auto %s = %s;".formatted(holder, source));
      source = holder;
    }
    lines.add(
        switch (call.form().yields()) {
          case OBJECT ->
              call.form() == CppCall.Form.CONSTRUCTOR || call.form() == CppCall.Form.BRACES
                  ? "%s %s%s;".formatted(type, name, unambiguous(initialiser))
                  : call.form() == CppCall.Form.VALUE
                      ? expressions.declaration(type, name, call.arguments().getFirst())
                      : "auto %s = %s;".formatted(name, source);
          case REFERENCE -> "%s &%s = %s;".formatted(type, name, source);
          case POINTER, OWNER -> "%s &%s = *%s;".formatted(type, name, source);
        });
  }

  /** Without further parentheses, {@code Name object(std::string());} declares a function. */
  private static String unambiguous(String initialiser) {
    String empty = "[\\w:]+(?:<[^()]*>)?\\(\\)";
    return initialiser.replaceFirst("^\\((%1$s)(?=(?:, %1$s)*\\)$)".formatted(empty), "(($1)");
  }

  String text(CppCall call) {
    if (HiddenAccess.isGenerated(call.callee())) {
      doubles.add(call.callee());
    }
    return call.text(values(call));
  }

  private List<String> values(CppCall call) {
    return IntStream.range(0, call.arguments().size()).mapToObj(i -> value(call, i)).toList();
  }

  private String value(CppCall call, int index) {
    boolean receiver = index == 0 && call.hasReceiver();
    boolean exact = call.overloaded() || call.form() == CppCall.Form.VALUE;
    return expressions.expression(
        call.arguments().get(index), exact && !receiver, slot(call, index));
  }

  private ValueSlot slot(CppCall call, int index) {
    return ValueSlot.parameter(callee(call), index - (call.hasReceiver() ? 1 : 0));
  }

  /** Its qualified name. An inherited method that prepares an object gets a wrong one. */
  private String callee(CppCall call) {
    if (call.id() == entry.unit().id()) {
      return unit;
    }
    return switch (call.form()) {
      case METHOD ->
          call.arguments().getFirst() instanceof CppArgument.Self(int id)
              ? classes.get(id) + "::" + call.callee()
              : "";
      case CONSTRUCTOR -> call.callee() + "::" + call.callee().replaceFirst(".*::", "");
      case FUNCTION, ACCESSOR, POINTER_FUNCTION, OWNER_FUNCTION ->
          call.callee().replaceFirst("^::", "");
      default -> "";
    };
  }
}
