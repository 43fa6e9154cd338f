package org.farkas.search.random;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.FirstGuess;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.Preparation;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * Random inputs for a prepared entry. Most APIs accept small numbers and real buffers, and a
 * constructor call that worked once works again, so most candidates are made of these.
 */
@NullMarked
public final class RandomCalls {
  private static final int MAX_FRUITLESS = 1_000;
  private static final long MAX_INSTRUCTIONS = 50_000;
  private static final int MAX_KNOWN = 32;

  /** How much more often a candidate is reused if it covered something. */
  private static final int GAIN_WEIGHT = 4;

  private static final long[] SMALL = {0, 0, 0, 1, 1, 1, 2, 2, 3, 3, 4, 8, 16};
  private static final long[] TIMES = {1, 1, 1, 1, 2, 3, 4, 5, 8, 9, 16, 17};

  private final UnitTask task;
  private final SplittableRandom random;
  private final SeedVectors seeds;
  private final Machine machine;
  private final List<InputVector> known;

  private RandomCalls(UnitTask task, List<InputVector> known) {
    this.task = task;
    this.random = new SplittableRandom(task.seed());
    this.seeds = SeedVectors.of(task, FirstGuess.of(task), task.seed());
    this.known = new ArrayList<>(known);
    this.machine = task.machine(Simplifications.newContext());
  }

  /**
   * Confirms candidates until the budget ends or many in a row add nothing.
   *
   * @param known tests of this entry or of shorter ones
   */
  public static void run(UnitTask task, Confirmer confirmer, List<InputVector> known) {
    RandomCalls calls = new RandomCalls(task, known);
    int fruitless = 0;
    while (fruitless++ < MAX_FRUITLESS
        && !task.budget().exhausted()
        && !task.ledger().undecided().isEmpty()) {
      InputVector next = calls.next();
      if (ContractWalk.keeps(next, task.options())
          && calls.promising(next)
          && confirmer.confirm(next)) {
        calls.known.addAll(Collections.nCopies(GAIN_WEIGHT, next));
        fruitless = 0;
      }
    }
  }

  /** Asks the machine first: a failed assertion often spins, and a native run would wait for it. */
  private boolean promising(InputVector inputs) {
    ConcreteRun run = machine.runConcretely(inputs, MAX_INSTRUCTIONS);
    task.budget().spend(run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    if (!(run.end() instanceof PathEnd.Returned)) {
      return false;
    }
    if (known.size() < MAX_KNOWN) {
      known.add(inputs);
    }
    return task.ledger().preview(run.trace()).addsSomething();
  }

  private InputVector next() {
    InputVector inputs = seeds.next();
    Map<String, ObjectValue> earlier = new HashMap<>();
    if (!known.isEmpty() && random.nextBoolean()) {
      InputVector test = known.get(random.nextInt(known.size()));
      test.layout()
          .objects()
          .forEach(each -> earlier.put(each.name(), test.values().get(each.id())));
    }
    List<ObjectValue> values = new ArrayList<>(inputs.values());
    Set<String> addresses = BaseAddresses.of(inputs.layout()).keySet();
    for (InputObject object : inputs.layout().objects()) {
      boolean ofStep = !CallSequence.withoutNumbers(object.name()).equals(object.name());
      if (ofStep
          || (object.origin() instanceof InputObject.Parameter
              && !addresses.contains(object.name()))) {
        ObjectValue reused = earlier.get(object.name());
        ObjectValue own = values.get(object.id());
        values.set(
            object.id(),
            reused != null && random.nextInt(ofStep ? 10 : 2) > 0
                ? copied(object, own, reused)
                : modest(object, own));
      }
    }
    return new InputVector(
        inputs.layout(), inputs.dynamicObjects(), values, inputs.stubCalls(), List.of());
  }

  /** The numbers of an earlier value, and its pointers as far as they are NULL or not. */
  private static ObjectValue copied(InputObject object, ObjectValue own, ObjectValue earlier) {
    if (object.terminated() && earlier.sizeBytes() > own.sizeBytes()) {
      return own;
    }
    ObjectValue value =
        new ObjectValue(Arrays.copyOf(earlier.bytes(), own.sizeBytes()), own.pointers());
    for (PointerSlot slot : object.slots()) {
      PointerTarget before = slot.in(earlier);
      boolean same = !(before instanceof PointerTarget.Into) && slot.choices().contains(before);
      value = slot.set(value, same ? before : ownObject(slot).orElse(slot.in(own)));
    }
    return value;
  }

  private ObjectValue modest(InputObject object, ObjectValue own) {
    if (!(object.origin() instanceof InputObject.Parameter) || random.nextInt(5) == 0) {
      return own;
    }
    ObjectValue value = own;
    boolean times = object.name().startsWith(Preparation.TIMES);
    long[] numbers = times ? TIMES : SMALL;
    for (ScalarCell cell : ScalarCell.of(object)) {
      boolean free = times || task.options().rangeAt(cell.path()).isEmpty();
      if (free && cell.type() instanceof CType.Int && cell.valueBits() > 1) {
        value =
            value.withBits(
                cell.bitOffset(), cell.bitWidth(), numbers[random.nextInt(numbers.length)]);
      }
    }
    for (PointerSlot slot : object.slots()) {
      value = slot.set(value, ownObject(slot).orElse(slot.in(own)));
    }
    return value;
  }

  private static Optional<PointerTarget> ownObject(PointerSlot slot) {
    return slot.choices().stream().filter(PointerTarget.Into.class::isInstance).findFirst();
  }
}
