package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.ExpectedArgument.Kind;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.cpp.values.RecordedArgument;
import org.farkas.emit.request.EmissionTest;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.language.Language;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/**
 * The checks of how one test calls one stub. The recording has the arguments; the machine knows how
 * much can be read through a pointer.
 *
 * @param name the stub's variable
 */
@NullMarked
record StubChecks(
    CppStub stub, String name, EmissionTest test, CppObjects objects, CppValues values) {
  private static final int MOST_QUERIES = 4;
  private static final int MOST_ELEMENTS = 32;
  private static final int MOST_READ_CALLS = 16;
  private static final int MOST_CHARACTERS = 400;

  /** The statements that make the stub record what its pointers point to. */
  List<String> reads() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < stub.passed().size(); i++) {
      int index = i;
      List<String> sizes =
          test.callsOf(stub.symbol()).stream()
              .limit(MOST_READ_CALLS)
              .map(call -> Integer.toString(readable(call, index)))
              .toList();
      if (!sizes.stream().allMatch("0"::equals)) {
        lines.add(
            "%s.reads(%d, {%s});".formatted(name, stub.recordedIndex(i), String.join(", ", sizes)));
      }
    }
    return lines;
  }

  /** Whether all characters that it records end with a NUL. */
  boolean readsOnlyTerminatedTexts() {
    for (ObservedCall call : test.callsOf(stub.symbol())) {
      for (int i = 0; i < stub.passed().size(); i++) {
        ObservedCall.Contents contents = call.pointees().get(i);
        if (contents != null
            && stub.passed().get(i).type() instanceof CType.Pointer pointer
            && pointer.pointee() instanceof CType.Int it
            && it.spelling().equals("char")
            && readable(call, i) > 0
            && contents.stringLength(0).isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  /** The number of elements that an argument certainly points to, and that mean something. */
  private int readable(ObservedCall call, int index) {
    ObservedCall.Contents contents = call.pointees().get(index);
    if (contents == null
        || stub.passed().get(index).reference()
        || !(stub.passed().get(index).type() instanceof CType.Pointer pointer)
        || !(pointer.pointee() instanceof CType.Int || pointer.pointee() instanceof CType.Void)) {
      return 0;
    }
    int known = contents.knownBytes(0) / (int) Math.max(1, pointer.pointee().sizeBytes());
    // A buffer that the stub may write to holds data only if the source has put some there.
    if (!pointer.pointeeConst()
        && IntStream.range(0, contents.knownBytes(0))
            .allMatch(i -> contents.value().byteAt(i) == 0)) {
      return 0;
    }
    boolean text = pointer.pointee() instanceof CType.Int it && it.spelling().equals("char");
    Optional<Integer> length = contents.stringLength(0).filter(_ -> text).map(it -> it + 1);
    return length.orElseGet(
        () ->
            (int)
                Math.min(
                    Math.min(known, MOST_ELEMENTS), count(call, index + 1).orElse(Long.MAX_VALUE)));
  }

  /** The value of an argument that may be the length of the buffer before it. */
  private Optional<Long> count(ObservedCall call, int index) {
    return Optional.ofNullable(call.values().get(index))
        .filter(
            it -> it.unknown().isEmpty() && stub.passed().get(index).type() instanceof CType.Int)
        .map(it -> it.value().bits(0, it.value().sizeBytes() * Byte.SIZE))
        .filter(it -> it >= 0);
  }

  /** The number of calls, and the arguments of each of the first ones. */
  List<String> ofCommand(CppRecording recording, int calls) {
    String count = "EXPECT_EQ(%s.calls(), %du);".formatted(name, calls);
    List<List<ExpectedArgument>> arguments = arguments(recording);
    if (arguments.stream().flatMap(List::stream).allMatch(ExpectedArgument::isAny)) {
      return List.of(count);
    }
    List<String> lists =
        arguments.stream().map(each -> "{" + String.join(", ", named(each)) + "}").toList();
    if (arguments.size() < calls) {
      return List.of(count, check("EXPECT_FIRST_CALLS", lists));
    }
    return List.of(
        calls == 1
            ? check("EXPECT_CALLED_ONCE", named(arguments.getFirst()))
            : check("EXPECT_CALLS", lists));
  }

  /** The members of an object stand among the arguments, so they get their names. */
  private List<String> named(List<ExpectedArgument> arguments) {
    List<String> codes = ExpectedArgument.codes(arguments);
    List<CppStub.Part> parts = stub.recorded();
    return IntStream.range(0, codes.size())
        .mapToObj(
            i ->
                (parts.get(i).member().isEmpty() ? "" : "/*" + parts.get(i).member() + "=*/")
                    + codes.get(i))
        .toList();
  }

  private String check(String macro, List<String> expected) {
    return CppValues.wrapped("%s(%s, ".formatted(macro, name), expected, ");");
  }

  /** Whether it compares a text or a sequence, which the stub may have to {@link #reads read}. */
  boolean comparesElements(CppRecording recording) {
    return arguments(recording).stream()
        .flatMap(List::stream)
        .anyMatch(it -> it.kind() == Kind.TEXT || it.kind() == Kind.ELEMENTS);
  }

  /** The arguments that some call has had, in any order and however often. */
  List<String> ofQuery(CppRecording recording) {
    return arguments(recording).stream()
        .filter(each -> !each.stream().allMatch(ExpectedArgument::isAny))
        .distinct()
        .limit(MOST_QUERIES)
        .map(each -> check("EXPECT_CALLED_WITH", named(each)))
        .toList();
  }

  /** For each of the first calls, what each recorded part is expected to be. */
  List<List<ExpectedArgument>> arguments(CppRecording recording) {
    List<CppStub.Part> parts = stub.recorded();
    int earlier = recording.earlierCalls(stub.symbol());
    int calls =
        Math.min(
            recording.calls(stub.symbol()).orElse(0), AssertedCalls.checkedCalls(Language.CPP));
    return IntStream.range(earlier, earlier + calls)
        .mapToObj(
            call ->
                IntStream.range(0, parts.size())
                    .mapToObj(
                        i ->
                            recording
                                .argument(stub.symbol(), call, i, it -> compared(it, i, call))
                                .flatMap(it -> expected(it, parts.get(i), call))
                                .orElse(ExpectedArgument.ANY))
                    .toList())
        .toList();
  }

  /** Of a buffer, the stub keeps what it {@link #reads}. */
  private RecordedArgument compared(RecordedArgument argument, int part, int call) {
    for (int i = 0;
        argument.kind() == RecordedArgument.Kind.BUFFER && i < stub.passed().size();
        i++) {
      if (stub.recordedIndex(i) == part
          && stub.passed().get(i).type() instanceof CType.Pointer pointer) {
        List<ObservedCall> calls = test.callsOf(stub.symbol());
        return argument.elements(
            pointer.pointee(),
            call < Math.min(calls.size(), MOST_READ_CALLS) ? readable(calls.get(call), i) : 0);
      }
    }
    return argument;
  }

  private Optional<ExpectedArgument> expected(
      RecordedArgument argument, CppStub.Part part, int call) {
    return switch (argument.kind()) {
      case INTEGER, REAL ->
          part.number()
              .flatMap(type -> number(argument, part, type))
              .map(it -> new ExpectedArgument(Kind.NUMBER, it));
      case CHARACTERS ->
          ifShort(Kind.TEXT, CppValues.text(argument.bytes()))
              .filter(_ -> !argument.namesSourceFile());
      case INTEGERS ->
          Optional.of(argument.numbers())
              .filter(all -> !all.isEmpty() && !all.contains(Long.MIN_VALUE))
              .flatMap(
                  all ->
                      ifShort(
                          Kind.ELEMENTS,
                          all.stream()
                              .map(String::valueOf)
                              .collect(Collectors.joining(", ", "{", "}"))));
      case NULL -> Optional.of(new ExpectedArgument(Kind.NULL, "nullptr"));
      case BUFFER, ADDRESS -> address(part, call).map(it -> new ExpectedArgument(Kind.ADDRESS, it));
    };
  }

  private static Optional<ExpectedArgument> ifShort(Kind kind, String code) {
    return Optional.of(new ExpectedArgument(kind, code))
        .filter(_ -> code.length() < MOST_CHARACTERS);
  }

  private Optional<String> number(RecordedArgument argument, CppStub.Part part, CType type) {
    int width = (int) type.sizeBytes() * Byte.SIZE;
    long bits = argument.numbers().getFirst();
    if (argument.kind() == RecordedArgument.Kind.REAL) {
      double real = Double.longBitsToDouble(bits);
      if (Double.isNaN(real)) {
        return Optional.empty();
      }
      bits = width == Float.SIZE ? Float.floatToIntBits((float) real) : bits;
    }
    ObjectValue value = ObjectValue.zero(type.sizeBytes()).withBits(0, width, bits);
    ValueSlot slot =
        part.access() == CppStub.Access.VALUE
            ? ValueSlot.argument(stub.qualifiedName(), part.position())
            : ValueSlot.NONE;
    return Optional.of(
        values.literal(new CppValues.Leaf(CppValues.UNNAMED, type, 0, width, slot), value));
  }

  /** A pointer into one of the test's objects. */
  private Optional<String> address(CppStub.Part part, int call) {
    for (int i = 0; i < stub.passed().size(); i++) {
      CppStub.Passed passed = stub.passed().get(i);
      int index = i;
      if (passed.position() == part.position()) {
        CppValues.Leaf leaf =
            new CppValues.Leaf(CppValues.UNNAMED, passed.type(), 0, 0, ValueSlot.NONE);
        return test.callsOf(stub.symbol()).stream()
            .skip(call)
            .findFirst()
            .map(each -> each.values().get(index))
            .map(ObservedCall.Contents::value)
            .filter(
                it ->
                    CppObjects.target(leaf, it) instanceof PointerTarget.Into into
                        && objects.isDeclared(into.object()))
            .flatMap(it -> objects.address(leaf, it))
            .map(it -> it.matches("[\\w:]+") ? "&%s[0]".formatted(it) : it);
      }
    }
    return Optional.empty();
  }
}
