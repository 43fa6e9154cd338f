package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.farkas.source.CType;
import org.farkas.source.CallHistory;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.HistoryInputs;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PreparedInputs;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * The parameters of a C++ entry that one test uses. Most of them belong to calls that its selectors
 * do not choose.
 */
@NullMarked
public final class EntryChoices {
  /** It is odd, like those that follow, so that truth values become true. */
  private static final int FIRST_ARGUMENT = 3;

  private static final int VARIED_CALLS = 3;

  private final InputVector inputs;
  private final Optional<CppEntry> entry;

  /** By the index of a parameter, the id of its object. */
  private final Map<Integer, Integer> objects = new HashMap<>();

  /** Ids of objects; those of the unit's own arguments are first. */
  private final List<Integer> used = new ArrayList<>();

  /** By the id of a row of a {@link CallHistory}, the positions that are used. */
  private final Map<Integer, BitSet> positions = new HashMap<>();

  private final Map<Integer, List<Long>> choices = new HashMap<>();
  private final List<Integer> pointless = new ArrayList<>();

  /** Inputs of other entries than those of C++ have no selectors, and use all parameters. */
  public EntryChoices(SourceModel source, InputVector inputs) {
    this.inputs = inputs;
    this.entry =
        source
            .function(inputs.layout().function())
            .flatMap(FunctionInfo::cpp)
            .flatMap(CppFunction::entry);
    for (InputObject each : inputs.layout().objects()) {
      if (each.origin() instanceof InputObject.Parameter(int index)) {
        objects.put(index, each.id());
      }
    }
    entry.ifPresent(it -> add(it.unit()));
  }

  /** The values that a used selector can take; empty for any other number. */
  List<Long> of(InputCell cell) {
    return choices.getOrDefault(cell.object(), List.of());
  }

  /** The cells without those of unused parameters, the most important first. */
  List<InputCell> relevant(List<InputCell> cells) {
    if (entry.isEmpty()) {
      Set<Integer> idle = PreparedInputs.withoutValue(inputs);
      return cells.stream().filter(cell -> !idle.contains(cell.object())).toList();
    }
    return cells.stream()
        .filter(this::isUsed)
        .sorted(Comparator.comparingInt(cell -> rank(cell.object())))
        .toList();
  }

  /** Whether an input is a value that the test shows: no selector, row or unused parameter. */
  public boolean isArgument(InputObject object) {
    if (entry.isEmpty()) {
      return true;
    }
    return object.origin() instanceof InputObject.Pointee pointee
        ? isArgument(inputs.object(pointee.owner()))
        : !objects.containsValue(object.id())
            || (used.contains(object.id())
                && !choices.containsKey(object.id())
                && !positions.containsKey(object.id()));
  }

  private boolean isUsed(InputCell cell) {
    BitSet row = positions.get(cell.object());
    return row != null
        ? row.get((int) cell.cell().bitOffset() / cell.cell().bitWidth())
        : used.contains(cell.object()) || !objects.containsValue(cell.object());
  }

  private int rank(int object) {
    return used.contains(object) ? used.indexOf(object) : used.size();
  }

  /** The inputs with numbers other than zero in the calls that earlier inputs did not choose. */
  InputVector withArgumentsSince(EntryChoices earlier) {
    InputVector result = inputs;
    int next = FIRST_ARGUMENT;
    for (int id : used) {
      boolean fixed =
          choices.containsKey(id)
              || (inputs.object(id).elementType() instanceof CType.Record
                  && !positions.containsKey(id));
      for (ScalarCell scalar : fixed ? List.<ScalarCell>of() : ScalarCell.of(inputs.object(id))) {
        InputCell cell = new InputCell(id, scalar);
        if (UsedInputs.isNumber(scalar.type())
            && isUsed(cell)
            && !earlier.isUsed(cell)
            && scalar.bitWidth() <= Long.SIZE
            && cell.bits(inputs) == 0) {
          result = cell.with(result, cell.encode(next));
          next += 2;
        }
      }
    }
    return result;
  }

  private InputCell cell(int object) {
    return new InputCell(object, ScalarCell.of(inputs.object(object)).getFirst());
  }

  /** The selectors of calls such as {@code init()} that go to a fake, or repeat the unit. */
  List<InputCell> pointlessCalls() {
    return pointless.stream().map(this::cell).toList();
  }

  private void add(CppCall call) {
    call.inOrder().forEach(this::add);
  }

  private void add(CppArgument argument) {
    switch (argument) {
      case Instance it -> {
        List<Long> values = upTo(it.recipes().size() - 1);
        if (it.passing().nullable()) {
          values.add((long) Instance.NULL);
        }
        it.chosen(select(it.selector(), values)).ifPresent(this::add);
      }
      default -> {
        use(argument.parameter());
        argument
            .parts(select(argument.selector(), upTo(argument.alternatives() - 1)))
            .forEach(this::add);
      }
    }
  }

  private void add(Recipe recipe) {
    Step construction = recipe.construction();
    List<Long> constructors = upTo(construction.choices().size());
    constructors.remove(1); // 0 means the first, too
    add(
        construction
            .chosen(select(construction.selector(), constructors))
            .orElse(construction.choices().getFirst()));
    for (Step step : recipe.preparation()) {
      Optional<HistoryInputs> history = HistoryInputs.of(step, inputs);
      if (history.isPresent()) {
        add(history.get());
        continue;
      }
      List<Long> values = step.usual() ? List.of() : upTo(step.choices().size());
      Optional<CppCall> call = step.chosen(select(step.selector(), values));
      call.ifPresent(this::add);
      String unit = entry.orElseThrow().unit().callee();
      if (step.usual()
          && step.selector() >= 0
          && call.filter(it -> recipe.fake() || it.callee().equals(unit)).isPresent()) {
        pointless.add(objects.get(step.selector()));
      }
    }
  }

  /** A short sequence may get one more call. */
  private void add(HistoryInputs given) {
    CallHistory history = given.history();
    for (int position = 0; position <= Math.min(given.size(), VARIED_CALLS - 1); position++) {
      use(history.calls(), position);
    }
    for (HistoryInputs.Made made : given.made()) {
      history.rowsOf(made.call()).stream()
          .filter(row -> !made.counting() || !history.counter(made.call()).equals(Optional.of(row)))
          .forEach(row -> use(row, made.position()));
      made.call().inOrder().stream()
          .filter(each -> !history.rows().containsKey(each.parameter()))
          .forEach(this::add);
    }
  }

  private void use(int row, int position) {
    use(row);
    positions.computeIfAbsent(objects.get(row), _ -> new BitSet()).set(position);
  }

  private void use(int parameter) {
    Optional.ofNullable(objects.get(parameter))
        .filter(id -> !used.contains(id))
        .ifPresent(used::add);
  }

  /** Returns the selector's value. One without a choice does not count as used. */
  private long select(int selector, List<Long> values) {
    Integer object = objects.get(selector);
    if (object == null) {
      return 0;
    }
    if (values.size() > 1 && choices.put(object, values) == null) {
      used.add(object);
    }
    return inputs.values().get(object).bits(0, Byte.SIZE);
  }

  private static List<Long> upTo(int last) {
    return new ArrayList<>(LongStream.rangeClosed(0, last).boxed().toList());
  }
}
