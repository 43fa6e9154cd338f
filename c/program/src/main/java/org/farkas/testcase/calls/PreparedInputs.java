package org.farkas.testcase.calls;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.PreparedEntry;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Which inputs of a {@link PreparedEntry} a test uses, and what readers call them. */
@NullMarked
public final class PreparedInputs {
  private static final Pattern OF_STEP = Pattern.compile("(.+)\\$(\\d+)");

  private final InputVector inputs;
  private final PreparedEntry entry;
  private final Map<String, InputObject> parameters = new HashMap<>();

  private PreparedInputs(InputVector inputs, PreparedEntry entry) {
    this.inputs = inputs;
    this.entry = entry;
    inputs.layout().objects().stream()
        .filter(object -> object.origin() instanceof InputObject.Parameter)
        .forEach(object -> parameters.put(object.name(), object));
  }

  /** The ids of the parameters of calls that a test does not make, and of their pointees. */
  public static Set<Integer> unused(InputVector inputs) {
    return inputs
        .kind()
        .prepared()
        .map(entry -> new PreparedInputs(inputs, entry).findUnused())
        .orElse(Set.of());
  }

  /** The {@linkplain #unused unused} inputs, and those that choose the calls: no call gets them. */
  public static Set<Integer> withoutValue(InputVector inputs) {
    Set<Integer> ids = new HashSet<>(unused(inputs));
    inputs.layout().objects().stream()
        .filter(each -> inputs.kind().isPrepared() && InputRole.of(each) != InputRole.VALUE)
        .forEach(each -> ids.add(each.id()));
    return ids;
  }

  /** How often a step makes its call. */
  public static long times(InputVector inputs, Preparation.Step step) {
    return step.times().map(each -> control(inputs, each)).orElse(1L);
  }

  /** The call that a step makes, if any. */
  public static Optional<Preparation.Call> callOf(InputVector inputs, Preparation.Step step) {
    long choice = step.choice().map(each -> control(inputs, each)).orElse(0L);
    return times(inputs, step) == 0 || choice >= step.calls().size()
        ? Optional.empty()
        : Optional.of(step.calls().get((int) choice));
  }

  /** The operations between the constructors and the unit. */
  public static CountedSteps operations(InputVector inputs, Preparation preparation) {
    List<Preparation.Step> steps =
        preparation.steps().stream().filter(step -> step.times().isPresent()).toList();
    return new CountedSteps(
        steps.stream().map(step -> (int) times(inputs, step)).toList(),
        counts -> {
          InputVector result = inputs;
          for (int i = 0; i < steps.size(); i++) {
            result = with(result, steps.get(i).times(), counts.get(i));
          }
          return result;
        },
        /* joinable= */ false);
  }

  /** The inputs with another choice or number of repetitions, if the step has such an input. */
  public static InputVector with(
      InputVector inputs, Optional<Preparation.Input> control, long number) {
    return control
        .map(Preparation.Input::index)
        .map(id -> inputs.withValue(id, inputs.values().get(id).withBits(0, Short.SIZE, number)))
        .orElse(inputs);
  }

  private static long control(InputVector inputs, Preparation.Input input) {
    return inputs.values().get(input.index()).bits(0, Short.SIZE);
  }

  /** An input's path without the marks that keep it apart from the user's names. */
  public static String label(InputVector inputs, String path) {
    Optional<PreparedEntry> entry = inputs.kind().prepared();
    if (entry.isEmpty()) {
      return path;
    }
    String label =
        path.replaceFirst(": __(function|times)$", ": $1")
            .replaceFirst(Preparation.STORAGE + "\\d+_", "");
    for (String function : functions(entry.get())) {
      label = label.replaceFirst("\\b" + function + Preparation.SEPARATOR, function + "().");
    }
    return label;
  }

  private static List<String> functions(PreparedEntry entry) {
    return Stream.of(List.of(entry.setup()), entry.constructors(), entry.operations())
        .flatMap(List::stream)
        .filter(PreparedEntry::accepts)
        .toList();
  }

  private Set<Integer> findUnused() {
    Set<Integer> unused = new HashSet<>();
    for (InputObject object : inputs.layout().objects()) {
      if ((object.origin() instanceof InputObject.Parameter && !isUsed(object.name()))
          || (object.origin() instanceof InputObject.Pointee pointee
              && unused.contains(pointee.owner()))) {
        unused.add(object.id());
      }
    }
    return unused;
  }

  private boolean isUsed(String parameter) {
    Matcher numbered = OF_STEP.matcher(parameter);
    if (!numbered.matches()) {
      return !parameter.startsWith(Preparation.UNUSED);
    }
    int step = Integer.parseInt(numbered.group(2));
    InputObject times = parameters.get(CallSequence.numbered(Preparation.TIMES, step));
    if (times != null && number(times) == 0) {
      return false;
    }
    InputObject choice = parameters.get(CallSequence.numbered(Preparation.CHOICE, step));
    if (choice == null
        || !(choice.elementType() instanceof CType.Enumeration choices)
        || Set.of(Preparation.CHOICE, Preparation.TIMES).contains(numbered.group(1))) {
      return true;
    }
    String owner =
        functions(entry).stream()
            .filter(function -> parameter.startsWith(function + Preparation.SEPARATOR))
            .max(Comparator.comparingInt(String::length))
            .orElse(entry.unit());
    return choices.constants().contains(new CType.EnumConstant(owner, number(choice)));
  }

  private long number(InputObject control) {
    return inputs.values().get(control.id()).bits(0, Short.SIZE);
  }
}
