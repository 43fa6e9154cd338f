package org.farkas.source.entries;

import java.util.List;
import java.util.Optional;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * The calls that a {@link PreparedEntry} makes: the setup function, a constructor for each handle,
 * some operations, and the unit. The front end writes them with all choices, and the emitter writes
 * those that one test has chosen.
 *
 * @param parameters of the entry; the unit's come first, and those of handles are not used
 * @param handles in the order in which they are built
 * @param last the call of the unit
 */
@NullMarked
public record Preparation(
    PreparedEntry entry,
    List<Input> parameters,
    List<Handle> handles,
    List<Step> steps,
    Call last) {
  /** The name of the input that chooses a step's function, before the step's number. */
  public static final String CHOICE = "__function";

  /** The name of the input that says how often a step calls its function. */
  public static final String TIMES = "__times";

  /** Separates a function's name from its parameter's in the name of an input. */
  public static final String SEPARATOR = "__";

  /** The name of a parameter that a handle replaces. */
  public static final String UNUSED = "__unused";

  /** Starts the name of a parameter that points to the zeroed memory in which a handle is kept. */
  public static final String STORAGE = "__storage_";

  public sealed interface Argument {}

  /**
   * A parameter of the entry.
   *
   * @param owner the function that it is passed to
   * @param position among that function's parameters; negative if it is passed to none
   */
  public record Input(int index, FunctionInfo.Parameter parameter, FunctionInfo owner, int position)
      implements Argument {
    /** Its type as a call passes it. */
    CType type() {
      return position < 0
          ? parameter.declaredType()
          : CallSequence.parameterTypes(owner).get(position);
    }
  }

  /**
   * A handle that the entry builds.
   *
   * @param holder the argument that points to the structure in which it is stored
   * @param place the member path in that structure, or a file-scope lvalue; empty if it is only
   *     passed
   * @param storage for a complete type, the parameter that points to the handle. Its pointee is an
   *     input object, so tests check it like any other.
   * @param inPlace whether that parameter points to the structure itself
   */
  public record Handle(
      int number,
      String name,
      CType.Record type,
      Optional<Input> holder,
      String place,
      Optional<Input> storage,
      boolean inPlace)
      implements Argument {}

  /** The address of a handle, for a function that stores or replaces it. */
  public record Output(Handle handle) implements Argument {}

  public record Call(FunctionInfo function, List<Argument> arguments) {
    /** By position, the index of each argument among the inputs; negative for a handle. */
    public List<Integer> inputIndices() {
      return arguments.stream()
          .map(each -> each instanceof Input input ? input.index() : -1)
          .toList();
    }

    /** Whether a constructor returns a handle, instead of getting it as an argument. */
    public boolean returns(Handle handle) {
      return !arguments.contains(handle) && !arguments.contains(new Output(handle));
    }
  }

  /**
   * One of several calls.
   *
   * @param choice the input that holds the index of the call; empty if there is only one
   * @param times the input that holds the number of repetitions; empty for one
   * @param builds the handle of which the calls are constructors
   */
  public record Step(
      List<Call> calls, Optional<Input> choice, Optional<Input> times, Optional<Handle> builds) {}

  /** The calls of an entry; empty if the source no longer has its functions. */
  public static Optional<Preparation> of(PreparedEntry entry, SourceModel source) {
    return PreparationBuilder.build(entry, source);
  }

  /** The calls of the function of this name; empty if that is no prepared entry. */
  public static Optional<Preparation> named(String function, SourceModel source) {
    return EntryKind.of(function).prepared().flatMap(entry -> of(entry, source));
  }

  /** Whether an entry can call a function. */
  public static boolean canCall(FunctionInfo function) {
    return PreparedEntry.accepts(function.name())
        && function.name().equals(function.spelling())
        && CallSequence.nameable(function.type().result())
        && CallSequence.parameterTypes(function).stream().allMatch(CallSequence::nameable);
  }

  /** The entry as a function. */
  FunctionInfo info() {
    FunctionInfo unit = last.function();
    return new FunctionInfo(
        entry.name(),
        new CType.Function(
            unit.type().result(), parameters.stream().map(Input::type).toList(), false, true),
        parameters.stream().map(Input::parameter).toList(),
        unit.fileLocal(),
        true,
        false,
        false,
        unit.where());
  }
}
