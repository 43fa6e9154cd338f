package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The statements of one test: the calls that its inputs select, and what they yielded. */
@NullMarked
public final class CppTestBody {
  private final EmissionTest test;
  private final CppEntry entry;
  private final CType.Record outcome;
  private final CppObjects objects;
  private final List<String> lines = new ArrayList<>();

  public CppTestBody(EmissionTest test, SourceModel source) {
    FunctionInfo function = source.function(test.inputs().layout().function()).orElseThrow();
    this.test = test;
    this.entry = function.cpp().flatMap(CppFunction::entry).orElseThrow();
    this.outcome = (CType.Record) function.type().result();
    this.objects = new CppObjects(test.inputs(), source);
    if (test.run().returned().isPresent()) {
      write(test.run().returned().get());
    }
  }

  public EmissionTest test() {
    return test;
  }

  /** Why the test cannot be part of a suite, if that is so. */
  public Optional<String> obstacle() {
    if (test.finding().isPresent()) {
      return Optional.of(
          "it meets a fault or an unsupported construct; run it with 'farkas replay'");
    }
    if (test.run().returned().isEmpty()) {
      return Optional.of("the function does not return; run it with 'farkas replay'");
    }
    if (!test.inputs().failingAllocations().isEmpty()) {
      return Optional.of("it needs an allocation to fail; run it with 'farkas replay'");
    }
    return objects.complete()
        ? Optional.empty()
        : Optional.of("it needs a pointer that a test cannot spell");
  }

  List<String> lines() {
    return Stream.of(ConsoleText.setUp(test), objects.setUp(), lines)
        .flatMap(List::stream)
        .toList();
  }

  private void write(ObjectValue returned) {
    long last = returned.bits(member(CppEntry.STEP).offsetBits(), Integer.SIZE);
    int thrown = (int) returned.bits(member(CppEntry.THROWN).offsetBits(), Integer.SIZE);
    boolean built = entry.steps().getFirst().kind() == CppEntry.Kind.CONSTRUCT;
    for (int index = 0; index <= last; index++) {
      CppEntry.Step step = entry.steps().get(index);
      Optional<CppEntry.Call> call = step.chosen(objects.selector(step.selector()));
      if (call.isPresent()) {
        write(step.kind(), call.get(), index == last ? thrown : 0, returned);
      }
    }
    if (built && thrown == 0 && lines.size() == 1) {
      lines.add("(void)%s;".formatted(CppEntry.OBJECT));
    }
    List<String> changes = objects.changes(test);
    if (built && !changes.isEmpty()) { // the destructor has run when the run's values are taken
      lines.replaceAll(line -> "  " + line);
      lines.addFirst("{");
      lines.add("}");
    }
    lines.addAll(changes);
  }

  private void write(CppEntry.Kind kind, CppEntry.Call call, int thrown, ObjectValue returned) {
    String text =
        call.text(
            call.arguments().stream()
                .map(each -> objects.argument(each, call.overloaded()))
                .toList());
    if (kind == CppEntry.Kind.CONSTRUCT) {
      String arguments = call.arguments().isEmpty() ? "{}" : text;
      if (thrown == 0) {
        lines.add("%s %s%s;".formatted(entry.objectType(), CppEntry.OBJECT, arguments));
        return;
      }
      text = entry.objectType() + arguments;
    }
    if (thrown > entry.exceptions().size()) {
      lines.add("EXPECT_ANY_THROW((void)%s);".formatted(text));
    } else if (thrown > 0) {
      lines.add("EXPECT_THROW((void)%s, %s);".formatted(text, entry.exceptions().get(thrown - 1)));
    } else if (call.views().isEmpty()) {
      compare(call, text, returned);
    } else {
      lines.add("const auto result = %s;".formatted(text));
      call.views().forEach(each -> compare(each, returned));
    }
  }

  private void compare(CppEntry.View view, ObjectValue returned) {
    CType.Field field = member(view.member());
    List<CppValues.Leaf> leaves =
        CppValues.leaves("result" + view.accessor(), field.type(), field.offsetBits());
    if (leaves.stream().anyMatch(each -> each.skipped(test.skipped().ofReturned()))) {
      return;
    }
    if (field.type() instanceof CType.Array array) {
      int start = (int) leaves.getFirst().offsetBytes();
      byte[] bytes = Arrays.copyOfRange(returned.bytes(), start, start + (int) array.count());
      String expected = CppValues.text(new ObjectValue(bytes, new TreeMap<>()), 0);
      lines.add(
          "EXPECT_EQ(std::string(result.substr(0, %d).c_str()), %s);"
              .formatted(array.count(), expected));
    } else {
      lines.add(CppValues.expectation(leaves.getFirst(), returned));
    }
  }

  private void compare(CppEntry.Call call, String text, ObjectValue returned) {
    List<CppValues.Leaf> leaves = List.of();
    boolean structure = false;
    if (!call.result().isEmpty()) {
      CType.Field field = member(call.result());
      structure = field.type() instanceof CType.Record;
      leaves =
          CppValues.leaves(structure ? call.result() : text, field.type(), field.offsetBits())
              .stream()
              .filter(each -> !each.skipped(test.skipped().ofReturned()))
              .toList();
    }
    if (leaves.isEmpty()) {
      lines.add("(void)%s;".formatted(text));
    } else if (structure) {
      lines.add("const auto %s = %s;".formatted(call.result(), text));
    }
    leaves.forEach(each -> lines.add(objects.expectation(each, returned)));
  }

  private CType.Field member(String name) {
    return outcome.fields().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
