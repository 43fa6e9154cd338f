package org.farkas.app.project.findings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Value;
import org.farkas.search.Finding;
import org.farkas.source.PreparedEntry;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one finding for each cause. Faults of a kind have the same cause if they are on one line,
 * if one function overruns one argument, or if the same constructors leave the same member without
 * a usable pointer.
 */
@NullMarked
public record Causes(Module module) {
  private static final Set<String> OF_POINTERS =
      Stream.of(
              UndefinedKind.NULL_DEREFERENCE,
              UndefinedKind.INVALID_POINTER,
              UndefinedKind.INDETERMINATE_VALUE)
          .map(UndefinedKind::label)
          .collect(Collectors.toSet());

  /**
   * Returns the first finding of each cause.
   *
   * @param findings the likeliest first
   */
  public List<Finding> first(List<Finding> findings) {
    return findings.stream()
        .collect(Collectors.groupingBy(this::of, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(Causes::joined)
        .toList();
  }

  private static Finding joined(List<Finding> all) {
    Finding first = all.getFirst();
    String others =
        all.stream()
            .map(it -> it.where().line())
            .distinct()
            .skip(1)
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return others.isEmpty()
        ? first
        : new Finding(
            first.kind(),
            first.where(),
            "%s (the same cause on line %s)".formatted(first.message(), others),
            first.inputs(),
            first.run());
  }

  private List<Object> of(Finding finding) {
    Object cause =
        finding
            .inputs()
            .kind()
            .prepared()
            .map(PreparedEntry::constructors)
            .filter(it -> !it.isEmpty() && OF_POINTERS.contains(finding.kind()))
            .<Object>flatMap(
                constructors ->
                    module.functions().values().stream()
                        .flatMap(it -> member(it, finding.where()))
                        .findFirst()
                        .map(offset -> List.of(constructors, offset)))
            .or(() -> ignoredLength(finding))
            .orElse(finding.where().line());
    return List.of(finding.kind(), finding.where().file(), cause);
  }

  /** The unit and the buffers that end where their lengths say, if it accesses beyond an object. */
  private static Optional<Object> ignoredLength(Finding finding) {
    List<String> exact =
        finding.inputs().layout().objects().stream()
            .filter(
                it ->
                    it.origin() instanceof InputObject.Pointee
                        && it.elementType().isByte()
                        && !it.guessedCount())
            .map(InputObject::name)
            .toList();
    return exact.size() == 1 && finding.kind().equals(UndefinedKind.OUT_OF_BOUNDS.label())
        ? Optional.of(List.of(finding.inputs().kind().unit(), exact))
        : Optional.empty();
  }

  /** The offset, behind a parameter, of the pointer that the code at a place uses. */
  private static Stream<Long> member(Function function, SourceSpan where) {
    return function
        .instructions()
        .filter(it -> it.where().equals(where))
        .flatMap(
            it ->
                switch (it) {
                  case Instruction.Load load -> Stream.of(load.address());
                  case Instruction.Store store -> Stream.of(store.address());
                  case Instruction.Call call -> Stream.of(call.callee());
                  default -> Stream.empty();
                })
        .flatMap(
            pointer -> {
              Instruction source = definition(function, pointer);
              while (source instanceof Instruction.PointerAdd add) {
                source = definition(function, add.base());
              }
              if (!(source instanceof Instruction.Load load)) {
                return Stream.empty();
              }
              return definition(function, load.address()) instanceof Instruction.PointerAdd add
                      && function.parameters().contains(add.base())
                  ? Stream.of(add.constantBytes())
                  : Stream.of(0L).filter(_ -> function.parameters().contains(load.address()));
            });
  }

  private static @Nullable Instruction definition(Function function, Value value) {
    return value instanceof Value.Register it ? function.definitions().get(it.index()) : null;
  }
}
