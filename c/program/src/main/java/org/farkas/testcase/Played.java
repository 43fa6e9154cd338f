package org.farkas.testcase;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * The surroundings that a search lets its tests play. Such a search gives no proofs.
 *
 * @param stubs those that may have {@link Effect}s, and the weak functions that may be overridden
 * @param reads whether volatile objects may change between reads
 * @param stable the variables that do not, by their names
 * @param sentinels numbers that input pointers may be
 */
@NullMarked
public record Played(Set<String> stubs, boolean reads, Set<String> stable, List<Long> sentinels) {
  public static final Played NONE = new Played(Set.of(), false, Set.of(), List.of());

  public Played onlyReads() {
    return new Played(Set.of(), reads, stable, List.of());
  }

  public boolean any() {
    return reads || !stubs.isEmpty() || !sentinels.isEmpty();
  }

  /** Whether a function is weak, and so a stub for its callers. An unplanned call runs its body. */
  public static boolean isWeak(String function, SourceModel source) {
    return source.weakDefinitions().names().contains(function)
        && !function.equals("main")
        && source
            .function(function)
            .filter(
                it ->
                    it.defined()
                        && it.cpp().isEmpty()
                        && !it.inline()
                        && !it.addressTaken()
                        && Effect.passesWords(it.type(), source))
            .isPresent();
  }

  /** Whether only such a search makes these inputs. */
  public static boolean isIn(InputVector inputs, SourceModel source) {
    return inputs.stubCalls().stream().anyMatch(it -> plays(it, source))
        || inputs.layout().objects().stream()
            .anyMatch(
                object ->
                    object.slots().stream()
                        .anyMatch(
                            slot ->
                                slot.in(inputs.values().get(object.id()))
                                        instanceof PointerTarget.Raw raw
                                    && slot.choices().contains(raw)));
  }

  public static boolean plays(StubCall call, SourceModel source) {
    return Effect.named(call.function()).isPresent() || isWeak(call.function(), source);
  }

  public InputLayout withSentinels(InputLayout layout) {
    return sentinels.isEmpty()
        ? layout
        : layout.with(
            layout.function(), layout.objects().stream().map(this::withSentinels).toList());
  }

  private InputObject withSentinels(InputObject object) {
    return object.withCount(
        object.count(),
        object.slots().stream()
            .map(
                slot ->
                    slot.choices().contains(new PointerTarget.Null())
                            && !slot.mayBeNumber()
                            && !(object.origin() instanceof InputObject.EnvironmentVariable)
                        ? slot.withChoices(
                            Stream.concat(
                                    slot.choices().stream(),
                                    sentinels.stream().map(PointerTarget.Raw::new))
                                .toList())
                        : slot)
            .toList());
  }
}
