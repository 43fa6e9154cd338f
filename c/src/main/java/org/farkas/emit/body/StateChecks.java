package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.stubs.Stub;
import org.farkas.emit.stubs.StubRecord;
import org.farkas.emit.stubs.Stubs;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ChangeChecks;
import org.farkas.emit.values.Comparisons;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.Watches;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the objects and stub calls that a test's run leaves. The suite of a module asserts only
 * what has changed, and checks the rest at once.
 */
@NullMarked
final class StateChecks {
  private final EmissionRequest request;
  private final EmissionTest test;
  private final TestObjects objects;
  private final Addresses addresses;
  private final Names names;
  private final CodeText out;
  private final Set<Integer> watched = new HashSet<>();

  StateChecks(
      EmissionRequest request,
      EmissionTest test,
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
  }

  /** The statements before the call that watch the objects that the test has set. */
  List<String> watch(Watches watches) {
    List<String> statements = new ArrayList<>();
    for (int id = 0; request.ofModule() && id < test.inputs().objectCount(); id++) {
      boolean set = !(test.inputs().object(id).origin() instanceof InputObject.InitialVariable);
      Place place = objects.places().get(id);
      if (place != null && set && compared(id).isPresent()) {
        Optional<String> statement = watches.statement(place);
        if (statement.isPresent()) {
          statements.add(statement.get());
          watched.add(id);
        }
      }
    }
    return statements;
  }

  void write(Stubs stubs) {
    for (int id = 0; id < test.inputs().objectCount(); id++) {
      object(id);
    }
    int allCalls = 0;
    for (Stub stub : stubs.all()) {
      int calls = callsIn(test, stub);
      allCalls += calls;
      if (request.ofModule()
          ? calls > 0
          : request.tests().stream().anyMatch(each -> callsIn(each, stub) > 0)) {
        out.line(OwnNames.mark("expect_int(%s, %d);").formatted(stub.calls(), calls));
        new StubRecord(stub)
            .compare(
                test.callsOf(stub.irName()),
                value -> comparisons(value, SkippedBytes.NONE.ofReturned()),
                out);
      }
    }
    if (request.ofModule() && !stubs.all().isEmpty()) {
      out.line(OwnNames.markAll("expect_int(farkas_stub_calls(), %d);").formatted(allCalls));
    }
    if (!watched.isEmpty()) {
      out.line(OwnNames.mark("expect_rest_unchanged();"));
    }
  }

  private static int callsIn(EmissionTest test, Stub stub) {
    return test.run().stubCalls().getOrDefault(stub.irName(), 0);
  }

  private void object(int id) {
    Place place = objects.places().get(id);
    Optional<ObjectValue> after = compared(id);
    if (place == null || after.isEmpty()) {
      return;
    }
    SkippedBytes.Mask skipped =
        test.inputs()
            .object(id)
            .variable()
            .filter(_ -> id >= test.run().after().size())
            .map(test.skipped()::ofVariable)
            .orElse(test.skipped().ofObject(id));
    Comparisons comparisons = comparisons(after.get(), skipped);
    if (watched.contains(id)) {
      ChangeChecks.write(
          place, test.inputs().values().get(id), after.get(), skipped, comparisons, out);
    } else {
      comparisons.object(place);
    }
  }

  /** An object's value after the run; empty if there is nothing to check of it. */
  private Optional<ObjectValue> compared(int id) {
    InputObject object = test.inputs().object(id);
    Map<String, ObjectValue> variables = test.run().variables();
    Optional<ObjectValue> after =
        id < test.run().after().size()
            ? Optional.of(test.run().after().get(id))
            : object.variable().map(variables::get);
    return after.filter(
        value ->
            value.sizeBytes() > 0
                && !TestObjects.ofTheLibrary(object)
                && worthChecking(object, value.equals(test.inputs().values().get(id))));
  }

  private boolean worthChecking(InputObject object, boolean unchanged) {
    return switch (object.origin()) {
      case InputObject.Pointee _ ->
          !unchanged
              || objects.ownerSlot(object).filter(slot -> slot.type().pointeeConst()).isEmpty();
      case InputObject.Global global -> !unchanged || !global.foreignConstant();
      case InputObject.InitialVariable _, InputObject.Fixed _ -> true;
      case InputObject.Parameter _,
          InputObject.StandardInput _,
          InputObject.EnvironmentVariable _,
          InputObject.StubResult _,
          InputObject.StubOutput _ ->
          false;
    };
  }

  private Comparisons comparisons(ObjectValue value, SkippedBytes.Mask skipped) {
    return new Comparisons(addresses, names, out, value, skipped);
  }
}
