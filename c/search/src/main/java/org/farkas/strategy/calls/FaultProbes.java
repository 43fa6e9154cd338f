package org.farkas.strategy.calls;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.exec.library.BufferLengths;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.NullChecks;
import org.farkas.search.entry.BufferArguments;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.CType;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.entries.Preparation;
import org.farkas.source.language.Language;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for faults near the tests of a public function. Coverage does not lead to them: it needs no
 * buffer that ends where its length says, no long string and no huge size.
 */
@NullMarked
public final class FaultProbes {
  private static final long MILLIS = 120;
  private static final long MAX_INSTRUCTIONS = 100_000;
  private static final int MAX_SHORT_LENGTH = 32;

  /** Longer than most buffers for names and paths. */
  private static final int LONG_STRING = 300;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final Machine machine;
  private final Budget budget;
  private final FunctionInfo unit;
  private final Map<Integer, Boolean> checksNull = new HashMap<>();

  /** By position, the input object of each argument of the unit; negative for a handle. */
  private final List<Integer> ids;

  private FaultProbes(UnitTask task, Confirmer confirmer, FunctionInfo unit, List<Integer> ids) {
    this.task = task;
    this.confirmer = confirmer;
    this.machine = task.machine();
    this.budget = task.budget().slice(MILLIS);
    this.unit = unit;
    this.ids = ids;
  }

  /** Varies the confirmer's tests, unless the user has described the inputs. */
  public static void run(UnitTask task, Confirmer confirmer) {
    Optional<Preparation.Call> last =
        Preparation.named(task.function().name(), task.source()).map(Preparation::last);
    FunctionInfo unit = last.map(Preparation.Call::function).orElse(task.function());
    boolean described =
        last.isEmpty() ? task.options().speaksOfInputs() : !task.options().lengths().isEmpty();
    if (task.source().language() != Language.C
        || unit.fileLocal()
        || unit.name().equals("main")
        || EntryKind.of(unit.name()).isAdded()
        || described
        || unit.parameters().isEmpty()) {
      return;
    }
    List<Integer> ids =
        last.map(Preparation.Call::inputIndices)
            .orElse(IntStream.range(0, unit.parameters().size()).boxed().toList());
    OptionalStep.run(
        "the search for faults near the tests",
        task.progress(),
        () -> {
          FaultProbes probes = new FaultProbes(task, confirmer, unit, ids);
          confirmer.candidates().reversed().stream()
              .filter(test -> test.clean() && test.inputs().stop().none())
              .map(Candidate::inputs)
              .takeWhile(_ -> !probes.budget.exhausted())
              .forEach(probes::vary);
        });
  }

  private void vary(InputVector test) {
    List<BufferArguments> pairs =
        BufferArguments.of(unit, ids).stream()
            .filter(pair -> isSize(ids.indexOf(pair.length())))
            .toList();
    pairs.forEach(pair -> cutBuffer(test, pair));
    for (int i = 0; i < ids.size(); i++) {
      int id = ids.get(i);
      if (id < 0) {
        continue;
      }
      boolean paired = pairs.stream().anyMatch(each -> each.pointer() == id || each.length() == id);
      InputObject argument = test.object(id);
      if (!paired && isSize(i)) {
        ScalarCell cell = ScalarCell.of(argument).getFirst();
        ObjectValue greatest =
            test.values().get(id).withBits(0, cell.bitWidth(), cell.greatest().longValue());
        attempt(test.withValue(id, greatest), UndefinedKind.SIGNED_OVERFLOW);
      }
      if (!paired && argument.elementType() instanceof CType.Pointer type && type.pointeeConst()) {
        lengthenString(test, id);
      }
      if (checksNull.computeIfAbsent(i, at -> NullChecks.exist(task.module(), unit, at))) {
        for (PointerSlot slot : argument.slots()) {
          if (slot.choices().contains(new PointerTarget.Null())) {
            attempt(
                new InputPointer(id, slot).with(test, new PointerTarget.Null()),
                UndefinedKind.NULL_DEREFERENCE);
          }
        }
      }
    }
  }

  private boolean isSize(int position) {
    FunctionInfo.Parameter parameter = unit.parameters().get(position);
    return BufferArguments.isNumber(parameter) && BufferLengths.isSize(parameter.name());
  }

  /** Each length up to the test's own, with a buffer that ends there. */
  private void cutBuffer(InputVector test, BufferArguments pair) {
    InputObject buffer = pair.buffer(test).filter(InputObject::guessedCount).orElse(null);
    if (buffer == null || sharesBuffer(test, buffer)) {
      return;
    }
    ObjectValue contents = test.values().get(buffer.id());
    for (long length = Math.min(buffer.count(), MAX_SHORT_LENGTH); length > 0; length--) {
      InputObject exact =
          new InputObject(
              buffer.id(),
              buffer.origin(),
              buffer.name(),
              buffer.elementType(),
              length,
              false,
              false,
              false,
              List.of());
      ObjectValue cut = contents.resized(exact.sizeBytes());
      // A string with a length may still be meant to have its terminator.
      InputVector inputs =
          pair.withLength(test.with(exact, cut), buffer.terminated() ? length - 1 : length);
      if (!buffer.terminated() || (length > 1 && cut.byteAt(cut.sizeBytes() - 1) == 0)) {
        attempt(inputs, UndefinedKind.OUT_OF_BOUNDS);
      }
    }
  }

  private static boolean sharesBuffer(InputVector test, InputObject buffer) {
    return test.values().stream()
            .flatMap(value -> value.pointers().values().stream())
            .filter(each -> each instanceof PointerTarget.Into into && into.object() == buffer.id())
            .count()
        > 1;
  }

  private void lengthenString(InputVector test, int pointer) {
    if (test.values().get(pointer).pointers().get(0L) instanceof PointerTarget.Into into
        && test.object(into.object()).terminated()
        && test.object(into.object()).guessedCount()
        && test.object(into.object()).elementType().sizeBytes() == 1) {
      ObjectValue text = test.values().get(into.object());
      byte[] bytes = Arrays.copyOf(text.bytes(), LONG_STRING + 1);
      int end = 0;
      while (end < LONG_STRING && bytes[end] != 0) {
        end++;
      }
      Arrays.fill(bytes, end, LONG_STRING, (byte) 'a');
      bytes[LONG_STRING] = 0;
      attempt(
          test.with(
              test.object(into.object()).withCount(bytes.length, List.of()),
              new ObjectValue(bytes, text.pointers())),
          UndefinedKind.OUT_OF_BOUNDS);
    }
  }

  private void attempt(InputVector inputs, UndefinedKind wanted) {
    if (budget.exhausted()) {
      return;
    }
    Machine.Course run = machine.course(inputs, MAX_INSTRUCTIONS);
    budget.spend((run.instructions() + 100) * Effort.CONCRETE_INSTRUCTION_NANOS);
    if (run.end() instanceof PathEnd.Undefined fault
        && fault.kind() == wanted
        && run.stubsWriteOutputs()
        && !confirmer.faults().knowsFinding(wanted.label(), fault.where())) {
      confirmer.confirmFault(inputs);
    }
  }
}
