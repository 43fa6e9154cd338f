package org.farkas.emit.body;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.farkas.emit.syntax.ValueSpelling;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ChangeChecks;
import org.farkas.emit.values.Comparisons;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.PointeeChecks;
import org.farkas.emit.values.Watches;
import org.farkas.exec.observe.Observation;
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
  private final PointeeChecks pointees;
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
    this.pointees =
        new PointeeChecks(
            test.skipped().observed().map(Observation.End::objects).orElse(Map.of()),
            request.includePath());
  }

  /** The statements before the call that watch the objects that the test has set. */
  List<String> watch(Watches watches) {
    List<String> statements = new ArrayList<>();
    for (int id = 0; request.ofModule() && id < test.inputs().objectCount(); id++) {
      boolean set = !(test.inputs().object(id).origin() instanceof InputObject.InitialVariable);
      Place place = objects.places().get(id);
      if (place != null && set && !freed(id) && compared(id).isPresent()) {
        Optional<String> statement = watches.statement(place);
        if (statement.isPresent()) {
          statements.add(statement.get());
          watched.add(id);
        }
      }
    }
    return statements;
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
    return test.skipped()
        .observed()
        .flatMap(Observation.End::printed)
        .filter(text -> !text.isEmpty())
        .filter(
            text ->
                !PointeeChecks.namesSource(
                    text.getBytes(StandardCharsets.ISO_8859_1), request.includePath()));
  }

  void write(Stubs stubs) {
    for (int id = 0; id < test.inputs().objectCount(); id++) {
      object(id);
    }
    new CallChecks(request, test, addresses, objects.spellings(), names, out).write(stubs);
    if (!watched.isEmpty()) {
      out.line(OwnNames.mark("expect_rest_unchanged();"));
    }
  }

  /**
   * Frees the blocks that the source has allocated, and checks that there are no more than before.
   */
  void freeBlocks() {
    Optional<Integer> left =
        test.skipped()
            .observed()
            .filter(end -> end.allocations() > 0)
            .map(Observation.End::liveBlocks);
    if (left.isPresent() && ReplacedFunctions.of(request).tracksBlocks()) {
      out.line(
          OwnNames.markAll(
              left.get() == 0
                  ? "expect_int(farkas_free_blocks(), 0);"
                  : "expect_true(farkas_free_blocks() <= %d);".formatted(left.get())));
    }
  }

  /** Whether the source has freed an object of the test, and the test can see that. */
  private boolean freed(int id) {
    return test.skipped().observed().filter(end -> end.freed().contains(id)).isPresent()
        && test.inputs().object(id).origin() instanceof InputObject.Pointee
        && !TestObjects.isStream(test.inputs().object(id))
        && ReplacedFunctions.of(request).tracksBlocks();
  }

  private void object(int id) {
    Place place = objects.places().get(id);
    Optional<ObjectValue> after = compared(id);
    if (place != null && freed(id)) {
      out.line(OwnNames.mark("expect_freed(") + place.name() + ");");
      return;
    }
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
    Comparisons comparisons = comparisons(out, after.get(), skipped, place.spelling());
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

  Comparisons comparisons(
      CodeText text, ObjectValue value, SkippedBytes.Mask skipped, ValueSpelling spelling) {
    return new Comparisons(addresses, names, text, value, skipped, spelling, pointees);
  }
}
