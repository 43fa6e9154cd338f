package org.farkas.strategy.strengthen;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.search.Corpus;
import org.farkas.search.entry.BufferArguments;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the arguments of a test the literals that the project itself passes, where they do as well.
 */
@NullMarked
final class CallerValues {
  private static final int MAX_TRIALS = 8;
  private static final int MEMBERS_OF_BUFFER = 3;

  private CallerValues() {}

  /** A call, with the id of the input object of each argument; negative if it has none. */
  private record Call(FunctionInfo function, List<Integer> objects) {}

  /** The inputs in which no length is greater than its buffer, as far as the condition allows. */
  static InputVector withWholeBuffers(
      InputVector inputs, SourceModel source, Predicate<InputVector> holds) {
    InputVector best = inputs;
    for (Call call : calls(inputs, source).toList()) {
      // The parameters of a C++ function are those of its entry.
      List<Integer> ids =
          call.function().cpp().isEmpty()
              ? call.objects()
              : IntStream.range(0, call.function().parameters().size())
                  .mapToObj(i -> call.objects().contains(i) ? i : -1)
                  .toList();
      for (BufferArguments pair : BufferArguments.of(call.function(), ids)) {
        best = pair.agreeing(best).stream().filter(holds).findFirst().orElse(best);
      }
    }
    for (InputPointer pointer : InputPointer.of(inputs).toList()) {
      best = asLongAsSaid(best, pointer).filter(holds).orElse(best);
    }
    return best;
  }

  /** The inputs with a longer buffer, if a member between its pointer and the next says so. */
  private static Optional<InputVector> asLongAsSaid(InputVector inputs, InputPointer pointer) {
    if (!(pointer.in(inputs) instanceof PointerTarget.Into(int id, long _))
        || !UsedInputs.isResizable(inputs.object(id))) {
      return Optional.empty();
    }
    InputObject owner = inputs.object(pointer.object());
    long start = pointer.slot().offsetBytes();
    long end =
        owner.slots().stream()
            .mapToLong(PointerSlot::offsetBytes)
            .filter(it -> it > start)
            .min()
            .orElse(owner.sizeBytes());
    return InputCell.of(owner)
        .filter(
            it ->
                it.cell().bitOffset() > start * Byte.SIZE
                    && it.cell().bitOffset() < end * Byte.SIZE)
        .limit(MEMBERS_OF_BUFFER)
        .filter(it -> it.cell().bitWidth() <= Long.SIZE && it.length())
        .map(it -> it.integer(inputs))
        .filter(it -> it > inputs.object(id).count() && it <= BufferArguments.MAX_GROWN)
        .max(Comparator.naturalOrder())
        .map(it -> inputs.resized(id, it));
  }

  /** The input object that is an argument of a function. */
  private record Argument(FunctionInfo function, int position, int count, int object) {}

  static InputVector in(
      InputVector inputs, SourceModel source, Corpus corpus, Predicate<InputVector> holds) {
    InputVector best = inputs;
    Set<Object> taken = new HashSet<>();
    for (Argument each :
        calls(inputs, source)
            .flatMap(it -> arguments(it.function(), it.objects()))
            .filter(it -> it.object() >= 0)
            .toList()) {
      InputVector before = best;
      best =
          corpus
              .literals()
              .of(
                  each.function().qualifiedName().replaceAll(".*::", ""),
                  each.count(),
                  each.position())
              .stream()
              .filter(it -> !taken.contains(it))
              .limit(MAX_TRIALS)
              .flatMap(
                  literal ->
                      with(before, each.object(), literal)
                          .filter(it -> holds.test(it) && taken.add(literal))
                          .stream())
              .findFirst()
              .orElse(before);
    }
    return best;
  }

  private static Stream<Call> calls(InputVector inputs, SourceModel source) {
    FunctionInfo unit = source.function(inputs.kind().unit()).orElseThrow();
    Optional<Preparation> preparation = Preparation.named(inputs.layout().function(), source);
    if (preparation.isPresent()) {
      return Stream.concat(
              Stream.of(preparation.get().last()),
              preparation.get().steps().stream()
                  .flatMap(it -> PreparedInputs.callOf(inputs, it).stream()))
          .map(call -> new Call(call.function(), call.inputIndices()));
    }
    return Stream.of(
        new Call(
            unit,
            unit.entry()
                .map(CppEntry::unit)
                .map(
                    call ->
                        call.arguments().stream()
                            .skip(call.hasReceiver() ? 1 : 0)
                            .map(
                                it ->
                                    it instanceof CppArgument.Value value
                                        ? value.parameter()
                                        : it instanceof CppArgument.Text text
                                            ? text.parameter()
                                            : -1)
                            .toList())
                .orElseGet(() -> IntStream.range(0, unit.parameters().size()).boxed().toList())));
  }

  private static Stream<Argument> arguments(FunctionInfo function, List<Integer> objects) {
    return IntStream.range(0, objects.size())
        .mapToObj(i -> new Argument(function, i, objects.size(), objects.get(i)));
  }

  private static Optional<InputVector> with(InputVector inputs, int id, Object literal) {
    InputObject argument = inputs.object(id);
    if (literal instanceof Double number && argument.elementType().isNumber()) {
      return InputCell.of(argument)
          .filter(it -> it.cell().bitWidth() <= Long.SIZE && it.enumerators().isEmpty())
          .findFirst()
          .flatMap(
              cell ->
                  Optional.of(cell.with(inputs, cell.encode(number)))
                      .filter(it -> cell.floating() || cell.real(it) == number));
    }
    if (literal instanceof String text
        && inputs.values().get(id).targetAt(0)
            instanceof PointerTarget.Into(int object, long offset)
        && offset == 0) {
      InputObject buffer = inputs.object(object);
      byte[] bytes = (text + "\0").getBytes(StandardCharsets.ISO_8859_1);
      return buffer.guessedCount() && buffer.elementType().isByte()
          ? Optional.of(
              inputs.with(
                  buffer.withCount(bytes.length, List.of()),
                  new ObjectValue(bytes, new TreeMap<>())))
          : Optional.empty();
    }
    return Optional.empty();
  }
}
