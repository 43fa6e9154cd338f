package org.farkas.app.delivery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.InputSpellings;
import org.farkas.search.Candidate;
import org.farkas.search.shrink.EntryParameters;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.calls.PreparedInputs;
import org.jspecify.annotations.NullMarked;

/** Puts the inputs of a test into words, for its name. */
@NullMarked
record InputFacts(SourceModel source, Candidate test, InputSpellings spellings) {
  /** Larger objects are buffers and tables, whose single elements say little. */
  private static final int MAX_OBJECT_BYTES = 2_048;

  private static final int MAX_ELEMENTS = 16;

  /** Objects beyond these many facts lie deep behind pointers. */
  private static final int ENOUGH_FACTS = 200;

  /** Longer numbers say nothing in a name. */
  private static final Pattern TELLING =
      Pattern.compile("-?\\d{1,5}(\\.\\d{1,2})?f?|-?[A-Za-z'].*");

  List<String> inputs() {
    List<String> facts = new ArrayList<>();
    for (InputObject object : smallObjects().sorted(Comparator.comparingInt(this::rank)).toList()) {
      if (facts.size() >= ENOUGH_FACTS) {
        break;
      }
      ObjectValue value = test.inputs().values().get(object.id());
      ValueSpelling spelling = spellings.of(object.id());
      List<ScalarCell> cells = ScalarCell.of(object);
      for (ScalarCell cell :
          object.elementType().isNumber()
              ? cells.subList(0, Math.min(cells.size(), MAX_ELEMENTS))
              : cells) {
        spelled(cell.type(), value, cell.bitOffset(), cell.bitWidth(), spelling)
            .ifPresent(it -> facts.add(label(object, cell) + " == " + it));
      }
      for (PointerSlot slot : object.slots()) {
        boolean none = slot.in(value) instanceof PointerTarget.Null;
        facts.add(label(slot.path()) + (none ? " == NULL" : " != NULL"));
      }
    }
    facts.removeIf(fact -> fact.contains("__"));
    return facts;
  }

  /** The last result of a stub is the likeliest cause, and what the call overwrites the least. */
  private int rank(InputObject object) {
    List<StubCall> calls = test.inputs().stubCalls();
    List<ObjectValue> after = test.run().after();
    if (!calls.isEmpty() && calls.getLast().result().equals(Optional.of(object.id()))) {
      return 0;
    }
    boolean changed =
        object.id() < after.size()
            && !Arrays.equals(
                after.get(object.id()).bytes(), test.inputs().values().get(object.id()).bytes());
    return changed ? 2 : 1;
  }

  static Optional<String> spelled(
      CType type, ObjectValue value, long bitOffset, int bitWidth, ValueSpelling spelling) {
    boolean scalar =
        type.isInteger() || (type instanceof CType.Floating it && ScalarCell.varies(it));
    return Optional.of(type)
        .filter(_ -> scalar)
        .map(_ -> spelling.scalar(type, value, bitOffset, bitWidth))
        .filter(text -> TELLING.matcher(text).matches() && !text.contains("("));
  }

  Optional<String> spelled(ScalarCell cell, ObjectValue value, InputObject object) {
    return spelled(
        cell.type(), value, cell.bitOffset(), cell.bitWidth(), spellings.of(object.id()));
  }

  Stream<InputObject> smallObjects() {
    return IntStream.range(0, test.inputs().objectCount())
        .boxed()
        .filter(Predicate.not(PreparedInputs.unused(test.inputs())::contains))
        .map(test.inputs()::object)
        .filter(new EntryParameters(source, test.inputs())::isArgument)
        .filter(object -> object.sizeBytes() <= MAX_OBJECT_BYTES && !object.holdsInput());
  }

  /** What a stub writes is known by its parameter, as in the conditions that test it. */
  private String label(InputObject object, ScalarCell cell) {
    if (object.origin() instanceof InputObject.StubOutput output
        && output.parameter() >= 0
        && cell.path().equals(object.name())) {
      return source.function(output.function()).stream()
          .flatMap(stub -> stub.parameters().stream().skip(output.parameter()).limit(1))
          .map(FunctionInfo.Parameter::name)
          .filter(name -> !name.isEmpty())
          .findFirst()
          .orElse(object.name());
    }
    return label(cell.path());
  }

  String label(String path) {
    return PreparedInputs.label(test.inputs(), CallSequence.spoken(path));
  }
}
