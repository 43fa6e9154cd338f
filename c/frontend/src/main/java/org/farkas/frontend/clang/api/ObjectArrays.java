package org.farkas.frontend.clang.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** A pointer to objects and their count, which a test fills from one vector. */
@NullMarked
record ObjectArrays(ValueReader values) {
  private static final int MAX_ELEMENTS = 5;

  /**
   * The call as it is, and with a vector for each such pair. If the name of the pointer shows that
   * it is an array, a single object gets the count 1. Any other count would be a misuse.
   */
  Stream<Call> forms(Call call) {
    Call single = call;
    Call listed = call;
    for (int i = call.parameters().size() - 2; i >= 0; i--) {
      Value pointer = call.parameters().get(i);
      Value count = call.parameters().get(i + 1);
      if (pointer.passing() == Passing.POINTER
          && values.record(pointer.spelling()).sizeBytes() > 0
          && isCount(count)) {
        String cast = "(" + count.spelling() + ")";
        listed = listed.spreading(i, vectorFor(pointer), "$0.data()", cast + "$0.size()");
        if (pointer.name().matches("(?i).*([^s]s|arr(ay)?)")) {
          single = single.spreading(i, pointer, "$0", cast + "1");
        }
      }
    }
    return Stream.of(single, listed).distinct();
  }

  private Value vectorFor(Value pointer) {
    values.arrayElements.add(pointer.spelling());
    return values.object(
        pointer.name(),
        vectorOf(pointer.spelling()),
        pointer.isConstant() ? Passing.COPY : Passing.REFERENCE,
        pointer.isConstant());
  }

  private static boolean isCount(Value value) {
    return value.passing() == Passing.PLAIN
        && value.type() instanceof CType.Int it
        && !it.isBool()
        && value.name().matches("n|n[A-Z_]\\w+|n[a-z]+s|(?i:.*(count|size|num|len).*)");
  }

  private static String vectorOf(String element) {
    return "std::vector<" + element + ">";
  }

  /**
   * Adds the vectors that calls have asked for. None grows, because a callee may keep its pointer.
   * A vector that the headers name has its calls already.
   */
  void addVectors(List<Call> calls, Map<String, CppInterface.Type> classes) {
    for (String element : values.arrayElements) {
      String name = vectorOf(element);
      if (classes.putIfAbsent(
              name, new CppInterface.Type(values.record(name), List.of(), false, "", Set.of(), ""))
          != null) {
        continue;
      }
      Value item = values.object("", element, Passing.COPY, true);
      for (int count = 1; count <= MAX_ELEMENTS; count++) {
        calls.add(
            Call.setUp(
                "std::vector",
                CallForm.Plain.BRACES,
                values.object("", name, Passing.CONSTRUCTION, false),
                IntStream.rangeClosed(1, count)
                    .mapToObj(i -> item.named("value" + i))
                    .toArray(Value[]::new)));
      }
      for (String part : List.of("front", "back")) {
        calls.add(
            Call.helper(
                "std::vector::" + part,
                new CallForm.Method(part),
                item.passed(Passing.REFERENCE),
                values.object(Call.RECEIVER, name, Passing.REFERENCE, true)));
      }
    }
  }
}
