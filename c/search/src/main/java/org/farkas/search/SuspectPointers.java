package org.farkas.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.shrink.InputPointer;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ShapeOptions;

/** Pointers among the inputs that callers may never pass so: a fault may be theirs. */
public final class SuspectPointers {
  /** Faults that a pointer to an object of another type leads to. */
  private static final Set<String> ACCESS_FAULTS =
      Stream.of(
              UndefinedKind.NULL_DEREFERENCE,
              UndefinedKind.INVALID_POINTER,
              UndefinedKind.OUT_OF_BOUNDS,
              UndefinedKind.MISALIGNED_ACCESS,
              UndefinedKind.INVALID_FREE,
              UndefinedKind.CALL_MISMATCH,
              UndefinedKind.POINTER_ARITHMETIC)
          .map(UndefinedKind::label)
          .collect(Collectors.toUnmodifiableSet());

  /** Those that a number in the place of a pointer leads to. */
  private static final Set<String> JUNK_FAULTS =
      Stream.of(
              UndefinedKind.NULL_DEREFERENCE,
              UndefinedKind.INVALID_POINTER,
              UndefinedKind.MISALIGNED_ACCESS)
          .map(UndefinedKind::label)
          .collect(Collectors.toUnmodifiableSet());

  private SuspectPointers() {}

  /**
   * Each pointer inside a union that may hold another member: its object has the type of the member
   * that we chose, so what goes wrong when memory is accessed need not be the unit's fault.
   *
   * @param kind of what goes wrong
   */
  public static List<InputPointer> ofUnion(String kind, InputVector inputs) {
    if (!ACCESS_FAULTS.contains(kind)) {
      return List.of();
    }
    return ofLayout(inputs)
        .filter(each -> each.slot().firstValid().isPresent() && !each.isNull(inputs))
        .filter(
            each ->
                each.slot().choices().stream()
                    .anyMatch(
                        c ->
                            c instanceof PointerTarget.Beyond || c instanceof PointerTarget.Number))
        .toList();
  }

  /**
   * Each pointer that may lead to objects of several types, for instance a part of one structure or
   * of another: which of them the unit takes it for is for callers to know.
   *
   * @param kind of what goes wrong
   */
  public static List<InputPointer> ofSeveralTypes(String kind, InputVector inputs) {
    if (!JUNK_FAULTS.contains(kind)) {
      return List.of();
    }
    return ofLayout(inputs)
        .filter(each -> each.in(inputs) instanceof PointerTarget.Into)
        .filter(each -> inputs.layout().own(inputs.object(each.object()), each.slot()).size() > 1)
        .toList();
  }

  /** All pointers that alias another input although the user does not say that they may. */
  public static List<InputPointer> aliasing(InputVector inputs, ShapeOptions options) {
    return undeclared(inputs, options).map(Sharing::pointer).toList();
  }

  /**
   * Whether a run may have reached an input under another name. Inputs are named after the pointers
   * that they were laid out for; if {@code p} aliases {@code q}, an access to {@code p->next} is
   * reported as one to {@code q->next}.
   *
   * @param subject the name of an object, or the path of a pointer
   */
  public static boolean reachedByAlias(String subject, InputVector inputs, ShapeOptions options) {
    Set<Integer> aliased =
        undeclared(inputs, options).map(each -> each.into().object()).collect(Collectors.toSet());
    return inputs.layout().objects().stream()
        .filter(
            object ->
                object.name().equals(subject)
                    || object.slots().stream().anyMatch(slot -> slot.path().equals(subject)))
        .anyMatch(object -> isInOrBelow(aliased, object, inputs));
  }

  private static boolean isInOrBelow(Set<Integer> ids, InputObject object, InputVector inputs) {
    return ids.contains(object.id())
        || object.origin() instanceof InputObject.Pointee pointee
            && isInOrBelow(ids, inputs.object(pointee.owner()), inputs);
  }

  private static Stream<Sharing> undeclared(InputVector inputs, ShapeOptions options) {
    return sharing(inputs)
        .filter(each -> options.aliases().isEmpty() || !declared(each, inputs, options));
  }

  private static boolean declared(Sharing sharing, InputVector inputs, ShapeOptions options) {
    InputObject object = inputs.object(sharing.into().object());
    String path = sharing.pointer().slot().path();
    String name = object.name();
    return Aliases.mayShare(options, path, name.startsWith("*") ? name.substring(1) : name);
  }

  /** A pointer of the inputs that leads into an object that is not its own. */
  static Optional<String> shared(InputVector inputs) {
    for (InputObject object : inputs.layout().objects()) {
      for (PointerSlot slot : object.slots()) {
        if (slot.in(inputs.values().get(object.id())) instanceof PointerTarget.Into into
            && shares(inputs.layout(), object, slot, into)) {
          return Optional.of(slot.path());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean shares(
      InputLayout layout, InputObject owner, PointerSlot slot, PointerTarget.Into into) {
    return into.object() < layout.objects().size()
        && !leadsFirst(slot, into)
        && !isOwn(layout, owner, slot, into);
  }

  /** Whether it is the place in one of the pointer's own objects that was laid out for it. */
  private static boolean isOwn(
      InputLayout layout, InputObject owner, PointerSlot slot, PointerTarget.Into into) {
    return layout.own(owner, slot).contains(into.object())
        && slot.choices().stream()
            .filter(c -> c instanceof PointerTarget.Into to && to.object() == into.object())
            .findFirst()
            .equals(Optional.of(into));
  }

  /** Whether a pointer that leads anywhere leads there first, or it leads to no listed object. */
  private static boolean leadsFirst(PointerSlot slot, PointerTarget.Into into) {
    for (PointerTarget choice : slot.choices()) {
      if (choice instanceof PointerTarget.Into first) {
        return first.equals(into);
      }
    }
    return true;
  }

  private record Sharing(InputPointer pointer, PointerTarget.Into into) {}

  private static Stream<Sharing> sharing(InputVector inputs) {
    return ofLayout(inputs)
        .mapMulti(
            (each, found) -> {
              if (each.in(inputs) instanceof PointerTarget.Into into
                  && shares(inputs.layout(), inputs.object(each.object()), each.slot(), into)) {
                found.accept(new Sharing(each, into));
              }
            });
  }

  private static Stream<InputPointer> ofLayout(InputVector inputs) {
    return InputPointer.of(inputs)
        .takeWhile(each -> each.object() < inputs.layout().objects().size());
  }
}
