package org.farkas.emit.body;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.emit.request.AccessHooks;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.stubs.CallChecks;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.stubs.Stubs;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ChangeChecks;
import org.farkas.emit.values.Comparisons;
import org.farkas.emit.values.FlexibleArrays;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.PointeeChecks;
import org.farkas.emit.values.Watches;
import org.farkas.exec.observe.Accesses;
import org.farkas.exec.observe.Observation;
import org.farkas.exec.stubs.ErrorNames;
import org.farkas.plan.Check;
import org.farkas.plan.ObservedValue;
import org.farkas.plan.TestPlan;
import org.farkas.source.CType;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the checks of a test's objects, output and stub calls. A test asserts only what has
 * changed, and checks the rest at once.
 */
@NullMarked
final class StateChecks {
  /** Of a larger object that cannot be watched, a test checks only the changed parts. */
  private static final int MAX_WHOLE_BYTES = 256;

  private final EmissionRequest request;
  private final EmissionTest test;
  private final TestObjects objects;
  private final Addresses addresses;
  private final Names names;
  private final CodeText out;
  private final TestPlan plan;
  private final Map<Integer, ObservedValue> states;
  private final PointeeChecks pointees;
  private final Optional<CallChanges> changes;
  private final Set<Integer> watched = new HashSet<>();

  StateChecks(
      EmissionRequest request,
      EmissionTest test,
      TestPlan plan,
      TestObjects objects,
      Addresses addresses,
      Names names,
      CodeText out) {
    this.request = request;
    this.test = test;
    this.objects = objects;
    this.addresses = addresses;
    this.names = names;
    this.out = out;
    this.plan = plan;
    this.states = new HashMap<>(plan.states());
    writes().forEach(it -> states.remove(it.object()));
    states.keySet().removeIf(id -> isAside(id) || isNeverWritten(id));
    this.changes =
        test.skipped()
            .observed()
            .filter(
                it ->
                    !AccessHooks.changesReads(test.inputs())
                        && !it.afterSetUp().isEmpty()
                        && it.afterSetUp().keySet().containsAll(states.keySet()))
            .map(
                it ->
                    new CallChanges(
                        it,
                        test.inputs().objectCount(),
                        !(request.functionInfo(test).type().result() instanceof CType.Void)
                            || plan.checks(Check.Command.class).findAny().isPresent()));
    changes.ifPresent(it -> states.keySet().removeIf(id -> isHandle(id) && it.of(id).isEmpty()));
    this.pointees =
        new PointeeChecks(
            changes
                .map(CallChanges::objects)
                .or(() -> test.skipped().observed().map(Observation.End::objects))
                .orElse(Map.of()),
            request.includePath(),
            answers().stream().flatMap(it -> it.member().stream()).collect(Collectors.toSet()));
  }

  private List<Observation.Answer> answers() {
    return test.skipped().observed().map(it -> it.handles().answers()).orElse(List.of());
  }

  /** Checks what the module's own getters say of the objects that it has allocated. */
  void observers(String result) {
    for (Observation.Answer each : answers()) {
      new Comparisons(
              addresses,
              names,
              out,
              each.value(),
              SkippedBytes.NONE.ofReturned(),
              objects.spellings().ofResult(each.getter()),
              PointeeChecks.NONE)
          .value(
              each.getter().type().result(),
              "%s(%s)".formatted(each.getter().name(), handle(each.object(), result)));
    }
  }

  private String handle(Optional<Integer> object, String result) {
    return object
        .map(objects.places()::get)
        .map(it -> it.element() instanceof CType.Pointer ? it.elementAt(0) : it.addressOf(0))
        .orElse(result);
  }

  /** The statements before the call that watch the objects that the test has set. */
  List<String> watch(Watches watches) {
    List<String> statements = new ArrayList<>();
    for (int id = 0; id < test.inputs().objectCount(); id++) {
      boolean set =
          changes.isPresent()
              || !(test.inputs().object(id).origin() instanceof InputObject.InitialVariable);
      Place place = objects.places().get(id);
      if (place != null && set && !freed(id) && !isHandle(id) && states.containsKey(id)) {
        Optional<String> statement = watches.statement(place);
        if (statement.isPresent()) {
          statements.add(statement.get());
          watched.add(id);
        }
      }
    }
    return statements;
  }

  /** Whether the objects are watched only after the calls of the set-up. */
  boolean skipsSetUp() {
    return changes.isPresent();
  }

  /** Whether it is the variable for the pointer that a constructor gives. */
  private boolean isHandle(int id) {
    InputObject object = test.inputs().object(id);
    return object.isBlank() && object.elementType() instanceof CType.Pointer;
  }

  /** The statement that starts to capture standard output, if the test checks it. */
  Optional<String> capture() {
    return printed().map(_ -> OwnNames.mark("farkas_capture_output();"));
  }

  /** The first check after the call: a failure of another one may print a message. */
  void output() {
    printed()
        .map(text -> CharacterText.strings(text.getBytes(StandardCharsets.ISO_8859_1)))
        .map(pieces -> List.of(Comparisons.joined(pieces, out)))
        .ifPresent(text -> out.call(OwnNames.mark("expect_output"), text, ";"));
  }

  private Optional<String> printed() {
    return plan.checks(Check.Output.class)
        .findFirst()
        .map(Check.Output::text)
        .filter(
            text ->
                !PointeeChecks.namesSource(
                    text.getBytes(StandardCharsets.ISO_8859_1), request.includePath()));
  }

  void write(Stubs stubs) {
    for (int id = 0; id < test.inputs().objectCount(); id++) {
      object(id);
    }
    new CallChecks(request, test, addresses, objects.spellings(), names, out).write(stubs, plan);
    if (!watched.isEmpty()) {
      out.line(OwnNames.mark("expect_rest_unchanged();"));
    }
  }

  /**
   * Frees the blocks that the source has allocated, and checks that there are no more than before.
   */
  void freeBlocks(String result) {
    Optional<Integer> left =
        plan.checks(Check.LiveBlocks.class).findFirst().map(Check.LiveBlocks::most);
    for (Observation.Destruction each :
        test.skipped().observed().map(it -> it.handles().destructions()).orElse(List.of())) {

      out.line("%s(%s);".formatted(each.function(), handle(each.object(), result)));
      left = left.map(_ -> each.liveBlocks());
    }
    if (left.isPresent() && ReplacedFunctions.of(request).tracksBlocks()) {
      out.line(
          OwnNames.markAll(
              left.get() == 0
                  ? "expect_int(farkas_free_blocks(), 0);"
                  : "expect_true(farkas_free_blocks() <= %d);".formatted(left.get())));
    }
  }

  /** The writes to registers that the test checks in order, in place of their last values. */
  List<Accesses.Write> writes() {
    return plan.checks(Check.Writes.class)
        .flatMap(it -> it.expected().stream())
        .filter(it -> objects.places().containsKey(it.object()))
        .toList();
  }

  void errorNumber() {
    plan.checks(Check.ErrorNumber.class)
        .filter(_ -> request.words().all().contains("errno"))
        .forEach(
            it ->
                out.line(
                    OwnNames.mark("expect_int(errno, %s);")
                        .formatted(
                            TestTables.cell("expected_errno", ErrorNames.of(it.expected())))));
  }

  /** A variable that keeps its initial value in all tests of the function. */
  private boolean isNeverWritten(int id) {
    Optional<String> name = test.inputs().object(id).variable();
    return test.inputs().object(id).origin() instanceof InputObject.InitialVariable
        && test.inputs().stubCalls().stream().allMatch(it -> Effect.named(it.function()).isEmpty())
        && request.testsOfSameUnit(test).stream()
            .allMatch(
                each ->
                    each.skipped().observed().isPresent()
                        && each.accesses().written().keySet().stream()
                            .noneMatch(it -> each.inputs().object(it).variable().equals(name)));
  }

  /** An unchanged object that the function only reads, or that lies unused behind other objects. */
  private boolean isAside(int id) {
    InputObject object = test.inputs().object(id);
    return test.skipped().observed().isPresent()
        && object.origin() instanceof InputObject.Pointee(int owner, long _)
        && !test.accesses().written().containsKey(id)
        && Arrays.equals(
            test.inputs().values().get(id).bytes(),
            Objects.requireNonNull(states.get(id)).value().bytes())
        && ((test.accesses().of(id).findAny().isEmpty()
                && !(test.inputs().object(owner).origin() instanceof InputObject.Parameter))
            || request.testsOfSameUnit(test).stream()
                .noneMatch(
                    each ->
                        each.accesses().written().keySet().stream()
                            .anyMatch(
                                it ->
                                    each.inputs()
                                        .object(it)
                                        .elementType()
                                        .equals(object.elementType()))));
  }

  /** Whether the source has freed an object of the test, and the test can see that. */
  private boolean freed(int id) {
    return plan.checks().contains(new Check.Freed(id))
        && ReplacedFunctions.of(request).tracksBlocks();
  }

  private void object(int id) {
    Place place = objects.places().get(id);
    ObservedValue after = states.get(id);
    if (place != null && freed(id)) {
      out.line(OwnNames.mark("expect_freed(") + place.name() + ");");
      return;
    }
    if (place == null || after == null) {
      return;
    }
    Comparisons comparisons = comparisons(out, after, place.spelling());
    boolean tooLarge =
        after.value().sizeBytes() > MAX_WHOLE_BYTES
            && !FlexibleArrays.in(place.element())
            && (changes.isPresent()
                || !(test.inputs().object(id).origin() instanceof InputObject.InitialVariable));
    if (watched.contains(id) || tooLarge) {
      ChangeChecks.write(
          place,
          changes
              .map(it -> it.of(id))
              .orElseGet(() -> CallChanges.between(test.inputs().values().get(id), after.value())),
          SkippedBytes.Mask.of(after),
          comparisons,
          test.accesses().written().getOrDefault(id, Set.of()),
          out);
    } else {
      comparisons.object(place);
    }
  }

  Comparisons comparisons(CodeText text, ObservedValue expected, ValueSpelling spelling) {
    return new Comparisons(
        addresses,
        names,
        text,
        expected.value(),
        SkippedBytes.Mask.of(expected),
        spelling,
        pointees);
  }
}
