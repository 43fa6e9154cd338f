package org.farkas.search.shrink;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.reduce.Reducer;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.Played;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** Removes the played effects and overridden calls that a test does not need. */
@NullMarked
public final class FewerEffects {
  private final Predicate<InputVector> holds;
  private InputVector best;

  private FewerEffects(InputVector inputs, Predicate<InputVector> holds) {
    this.best = inputs;
    this.holds = holds;
  }

  public static InputVector of(
      InputVector inputs, SourceModel source, Predicate<InputVector> holds) {
    FewerEffects search = new FewerEffects(inputs, holds);
    List<String> names =
        inputs.stubCalls().stream()
            .filter(it -> Played.plays(it, source))
            .map(StubCall::function)
            .distinct()
            .toList();
    if (names.isEmpty()) {
      return inputs;
    }
    Reducer.inHalves(
        names, some -> search.attempt(search.without(it -> some.contains(it.function()))));
    names.forEach(search::shorten);
    return search.best.equals(inputs) ? inputs : UnplannedObjects.removed(search.best);
  }

  private void shorten(String name) {
    Optional<Effect> effect = Effect.named(name);
    boolean isList = effect.filter(it -> it.kind() != Effect.Kind.READ).isEmpty();
    List<StubCall> calls =
        best.stubCalls().stream().filter(it -> it.function().equals(name)).toList();
    for (StubCall call : calls.reversed()) {
      if (effect
          .filter(Effect::isOfObject)
          .flatMap(it -> asInitialValue(it, call))
          .filter(this::attempt)
          .isPresent()) {
        return;
      }
    }
    for (StubCall call : calls.reversed()) {
      attempt(isList ? withoutRow(call) : without(call::equals));
    }
  }

  private Optional<InputVector> asInitialValue(Effect effect, StubCall call) {
    int bits = effect.bytes() * Byte.SIZE;
    long value = best.values().get(call.result().orElseThrow()).bits(0, bits);
    return effect
        .object(best.layout())
        .filter(it -> !it.isBlank() && !(it.origin() instanceof InputObject.InitialVariable))
        .map(
            it ->
                without(each -> each.function().equals(call.function()))
                    .withValue(
                        it.id(),
                        best.values()
                            .get(it.id())
                            .withBits((long) effect.offset() * Byte.SIZE, bits, value)));
  }

  /** The later rows move up. */
  private InputVector withoutRow(StubCall row) {
    return best.withStubCalls(
        without(row::equals).stubCalls().stream()
            .map(
                it ->
                    it.function().equals(row.function()) && it.call() > row.call()
                        ? new StubCall(it.function(), it.call() - 1, it.result(), it.outputs())
                        : it)
            .toList());
  }

  private InputVector without(Predicate<StubCall> removed) {
    return best.withStubCalls(best.stubCalls().stream().filter(removed.negate()).toList());
  }

  private boolean attempt(InputVector other) {
    boolean good = holds.test(other);
    best = good ? other : best;
    return good;
  }
}
