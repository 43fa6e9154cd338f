package org.farkas.proof.walk;

import java.util.List;
import java.util.Set;
import org.farkas.cfg.CallGraph;
import org.farkas.proof.query.Unit;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.BaseAddresses;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.SharedChoices;
import org.farkas.testcase.UsedMembers;

/** The layout of inputs that the checker goes by: first guesses of sizes, all ways to share. */
public final class CheckedLayout {
  private CheckedLayout() {}

  /** Pointers that are equal have objects of their own here; {@link FixedByUser} says the rest. */
  static InputLayout of(Unit unit) {
    InputLayout whole = of(unit, UsedMembers.ALL);
    if (SharedChoices.complete(whole)) {
      return whole;
    }
    Set<String> functions =
        CallGraph.of(unit.module()).reachableFrom(List.of(unit.function().name()));
    return of(unit, UsedMembers.of(unit.source(), functions));
  }

  /** The layout in which only the pointers that the user has called equal share an object. */
  static InputLayout apart(Unit unit) {
    return LayoutBuilder.build(
        unit.source(),
        unit.signature(),
        unit.variables(),
        unit.shapes().with(unit.shapes().aliases().stream().filter(Aliases.Alias::equal).toList()),
        withRegisters(unit, ShapeGuess.FIRST));
  }

  /** Whether the inputs may hold a pointer to a function that Farkas cannot see. */
  public static boolean mayHoldFunction(Unit unit) {
    return apart(unit).objects().stream()
        .flatMap(object -> object.slots().stream())
        .anyMatch(
            slot ->
                slot.type().pointee() instanceof CType.Function
                    || slot.type().pointee() instanceof CType.Void
                    || slot.choices().contains(new PointerTarget.Beyond()));
  }

  private static InputLayout of(Unit unit, UsedMembers members) {
    List<Aliases.Alias> mayShare =
        unit.shapes().aliases().stream().filter(alias -> !alias.equal()).toList();
    return LayoutBuilder.build(
        unit.source(),
        unit.signature(),
        unit.variables(),
        unit.shapes().with(mayShare),
        withRegisters(unit, ShapeGuess.FIRST.withSharing(true)),
        members);
  }

  /** A guess with memory where the user says that a parameter is an address. */
  private static ShapeGuess withRegisters(Unit unit, ShapeGuess guess) {
    ShapeGuess result = guess;
    for (int i = 0; i < unit.function().parameters().size(); i++) {
      String name = CallSequence.nameOf(unit.function().parameters().get(i), i);
      if (unit.function().parameters().get(i).declaredType() instanceof CType.Array array
          && unit.signature().parameters().get(i).declaredType() instanceof CType.Pointer
          && array.count() > 0) {
        result = result.withCapacity(name, array.count());
      }
      if (BaseAddresses.given(unit.shapes(), name)) {
        result = result.withCapacity(BaseAddresses.pointer(name), BaseAddresses.FIRST_CAPACITY);
      }
    }
    return result;
  }
}
