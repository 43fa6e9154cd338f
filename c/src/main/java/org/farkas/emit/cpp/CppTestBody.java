package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.CppObstacles;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** The statements of one test: the calls that its inputs select, and what they yielded. */
@NullMarked
public final class CppTestBody {
  private final EmissionTest test;
  private final FunctionInfo function;
  private final CppEntry entry;
  private final CppObjects objects;
  private final boolean openEnd;
  private final List<String> lines = new ArrayList<>();
  private final Set<String> doubles = new LinkedHashSet<>();

  /**
   * Writes the test.
   *
   * @param stubs those that the program may call
   */
  public CppTestBody(EmissionTest test, SourceModel source, List<CppStub> stubs) {
    this.test = test;
    this.function = source.function(test.inputs().layout().function()).orElseThrow();
    this.entry = function.cpp().flatMap(CppFunction::entry).orElseThrow();
    this.objects = new CppObjects(test.inputs(), source);
    this.openEnd = source.compilerChoices().openEnds().contains(function.name());
    if (test.run().returned().isPresent() && test.finding().isEmpty()) {
      write(test.run().returned().get(), stubs);
    }
  }

  public EmissionTest test() {
    return test;
  }

  FunctionInfo function() {
    return function;
  }

  /** The parameter list of the unit, if that is a {@code main} that may return 0 implicitly. */
  Optional<String> parametersOfOpenMain() {
    return Optional.of(entry.unit())
        .filter(_ -> openEnd)
        .map(
            main ->
                main.arguments().stream()
                    .map(each -> ((CppArgument.Value) each).type())
                    .collect(Collectors.joining(", ", "(", ")")));
  }

  /** The fakes and callbacks that it needs. */
  Set<String> doubles() {
    return doubles;
  }

  /** The {@link SuiteParts definitions} that it needs. */
  public Set<String> needs() {
    Set<String> parts = new HashSet<>(SuiteParts.usedBy(test));
    doubles.forEach(name -> parts.add(SuiteParts.fake(name)));
    return parts;
  }

  /** Why the test cannot be part of a suite, if that is so. */
  public Optional<String> obstacle() {
    if (test.finding().isPresent()) {
      return Optional.of(
          "it meets a fault or an unsupported construct; run it with 'farkas replay'");
    }
    return CppObstacles.of(test.inputs(), test.run())
        .map(reason -> reason + "; run it with 'farkas replay'")
        .or(
            () ->
                objects.complete()
                    ? Optional.empty()
                    : Optional.of("it needs a pointer that a test cannot spell"));
  }

  List<String> lines() {
    return Stream.of(
            ConsoleText.standardInput(test), ConsoleText.setUp(test), objects.setUp(), lines)
        .flatMap(List::stream)
        .toList();
  }

  private void write(ObjectValue returned, List<CppStub> stubs) {
    CppCalls calls =
        new CppCalls(
            entry,
            objects,
            number(CppEntry.STEP, returned),
            (int) number(CppEntry.THROWN, returned),
            (call, text) -> preparing(call, text, returned));
    CppCall unit = entry.unit();
    calls.buildArguments(unit);
    String call = calls.ended() ? "" : calls.text(unit);
    if (!calls.ended() && !calls.throwsIn(unit, call)) {
      calls.lines().addAll(compared(call, returned));
      for (CppArgument.Instance each : entry.instances()) {
        calls
            .variable(each)
            .ifPresent(name -> calls.lines().addAll(compared(each.views(), name, returned)));
      }
    }
    List<String> after = objects.changes(test);
    CppPlans plans = new CppPlans(test, objects, stubs);
    after.addAll(plans.checks());
    lines.addAll(plans.plans());
    // The destructors have run when the run's values are taken.
    if (after.isEmpty()
        || entry.instances().stream().allMatch(it -> calls.variable(it).isEmpty())) {
      lines.addAll(calls.lines());
    } else {
      lines.add("{");
      calls.lines().forEach(each -> lines.add("  " + each));
      lines.add("}");
    }
    lines.addAll(after);
    doubles.addAll(calls.doubles());
    doubles.addAll(plans.owners());
  }

  private String preparing(CppCall call, String text, ObjectValue returned) {
    CppEntry.View result = entry.earlier().get(call.id());
    return compared(result == null ? List.of() : List.of(result), text, returned).stream()
        .findFirst()
        .orElse((call.form() == CppCall.Form.METHOD ? "(void)" : "") + text + ";");
  }

  /** The call of the unit, and the checks of its result. */
  private List<String> compared(String call, ObjectValue returned) {
    List<CppEntry.View> views = entry.result();
    boolean scalar =
        views.size() == 1 && !(member(views.getFirst().member()).type() instanceof CType.Record);
    List<String> checks = compared(views, scalar ? call : CppObjects.RESULT, returned);
    if (checks.isEmpty()) {
      return List.of("(void)%s;".formatted(call));
    }
    return scalar
        ? checks
        : Stream.concat(
                Stream.of("auto &&%s = %s;".formatted(CppObjects.RESULT, call)), checks.stream())
            .toList();
  }

  private List<String> compared(List<CppEntry.View> views, String value, ObjectValue returned) {
    List<String> checks = new ArrayList<>();
    Set<String> unknown = new HashSet<>();
    for (CppEntry.View view : views) {
      CType.Field field = member(view.member());
      if (!view.guard().isEmpty()
          && (unknown.contains(view.guard()) || number(view.guard(), returned) <= view.index())) {
        continue;
      }
      List<CppValues.Leaf> all = CppValues.leaves(view.of(value), field.type(), field.offsetBits());
      List<CppValues.Leaf> known =
          all.stream().filter(each -> !each.skipped(test.skipped().ofReturned())).toList();
      if (known.size() < all.size()) {
        unknown.add(view.member());
      }
      if (field.type() instanceof CType.Array && known.size() == all.size()) {
        checks.add(text(view.of(value), field, number(view.guard(), returned), returned));
      } else if (!(field.type() instanceof CType.Array)) {
        // Later checks would read what does not exist if a size is wrong.
        boolean guards = views.stream().anyMatch(each -> each.guard().equals(view.member()));
        known.stream()
            .map(each -> objects.expectation(each, returned))
            .map(each -> guards ? each.replaceFirst("^EXPECT_", "ASSERT_") : each)
            .forEach(checks::add);
      }
    }
    return checks;
  }

  private static String text(String value, CType.Field field, long size, ObjectValue returned) {
    int start = (int) (field.offsetBits() / Byte.SIZE);
    int length = (int) Math.min(size, field.type().sizeBytes());
    String expected = CppValues.text(Arrays.copyOfRange(returned.bytes(), start, start + length));
    return "EXPECT_EQ(%s, %s);"
        .formatted(
            length < size ? "%s.substr(0, %d)".formatted(value, length) : value,
            expected.contains("\\000")
                ? "std::string(%s, %d)".formatted(expected, length)
                : expected);
  }

  private long number(String member, ObjectValue returned) {
    CType.Field field = member(member);
    return returned.bits(field.offsetBits(), (int) field.type().sizeBytes() * Byte.SIZE);
  }

  private CType.Field member(String name) {
    return ((CType.Record) function.type().result())
        .fields().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }
}
